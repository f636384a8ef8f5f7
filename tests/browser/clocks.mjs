// The page cuts its work into slices by the clock, so fast and slow devices run different code. These clocks imitate both on any machine.

/** The milliseconds that pass between two readings of a clock. */
export const DEVICES = { fast: 0, slow: 2 };

/** Runs in the page, and makes its clocks advance by `tick` milliseconds whenever they are read, and not otherwise. */
export function setClocks(tick) {
  for (const clock of [performance, Date]) {
    let time = clock.now();
    clock.now = () => (time += tick);
  }
}
