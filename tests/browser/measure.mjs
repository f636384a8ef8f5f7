// Measures how smoothly the page works with 1,000 Pods on a processor that is slowed down four times, and what a stuck rollout costs while
// nothing happens. Prints a JSON object for each measurement. `cargo xtask bench` runs it.
import assert from "node:assert/strict";

import { newContext, openPage, setUp, stuckExperiment } from "./harness.mjs";

/** How long the page is observed after each part, in milliseconds. */
const REST_MS = 1_500;
const PODS = 1_000;
const SLOWDOWN = 4;
const STUCK_SECONDS = 10;
const [begin, undo] = [[], []];
const site = setUp({ before: (start) => begin.push(start), after: (stop) => undo.push(stop) });
const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${PODS}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: "nginx:1.7.9"}]}
`;

/** Opens the page in a new process, which has compiled nothing yet. */
async function openAlone(options) {
  const noTest = { after: () => {} };
  return openPage(noTest, site, { width: 1440, height: 900, context: await newContext(noTest, site), ...options });
}

/** Returns the durations of the main thread's tasks while `doing` runs, in milliseconds. */
async function tasksOf(page, doing) {
  const devtools = await page.context().newCDPSession(page);
  const events = [];
  devtools.on("Tracing.dataCollected", ({ value }) => events.push(...value));
  const over = new Promise((done) => devtools.on("Tracing.tracingComplete", done));
  await devtools.send("Tracing.start", { traceConfig: { includedCategories: ["toplevel", "devtools.timeline"] } });
  await doing();
  await page.waitForTimeout(REST_MS);
  await devtools.send("Tracing.end");
  await over;
  await devtools.detach();
  // The main thread is the one with animation frames.
  const { pid, tid } = events.find(({ name }) => name === "FireAnimationFrame") ?? {};
  const isTask = (event) => event.pid === pid && event.tid === tid && event.name === "ThreadControllerImpl::RunTask";
  return events.filter(isTask).map(({ dur = 0 }) => dur / 1_000);
}

/** Runs a part and prints the durations of its tasks. */
async function part(page, name, doing) {
  const tasks = await tasksOf(page, doing);
  assert.ok(tasks.length > 0, "the trace holds no task of the page");
  console.log(JSON.stringify({ part: name, tasks }));
}

/** Plays until nothing more happens. */
async function play(page) {
  // Playwright uses the main thread, too. So it neither searches by role nor polls often.
  await page.locator(".btn.play").press("Enter");
  const isOver = () => document.querySelector(".notice")?.textContent.includes("Nothing more ");
  await page.waitForFunction(isOver, undefined, { timeout: 120_000, polling: 100 });
}

/** Fails unless the stage shows all Pods of a version as available. */
async function expectPods(page, version) {
  const drawn = page.getByRole("listbox", { name: `Pods of ${version}` }).locator('[data-state="available"]');
  const counts = await drawn.evaluateAll((all) => all.map((one) => Number(one.getAttribute("data-count") ?? 1)));
  assert.equal(counts.reduce((sum, count) => sum + count, 0), PODS, `the stage does not show ${PODS} available Pods of ${version}`);
}

/** Drags the handle of the timeline from its end to its middle. */
async function drag(page) {
  const { x, y, width } = await page.locator(".slider").boundingBox();
  await page.mouse.move(x + width * 0.95, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.5, y + 20, { steps: 20 });
  await page.mouse.up();
}

/** Returns the processor time in seconds that the page's process has used. */
async function usage(devtools) {
  const { processInfo } = await devtools.send("SystemInfo.getProcessInfo");
  return Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ cpuTime }) => cpuTime));
}

/** Plays a rollout that has been stuck for more than ten minutes, and prints the share of a core that it uses. */
async function playStuck() {
  const page = await openAlone({ saved: stuckExperiment(640), panels: ["why"] });
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const devtools = await site.browser.newBrowserCDPSession();
  await page.getByRole("button", { name: "Play" }).click();
  await page.waitForTimeout(REST_MS);
  const before = await usage(devtools);
  await page.waitForTimeout(STUCK_SECONDS * 1_000);
  console.log(JSON.stringify({ shareWhileStuck: ((await usage(devtools)) - before) / STUCK_SECONDS }));
}

/** Rolls out a large Deployment and moves through its history. */
async function playMany() {
  const page = await openAlone();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.locator("select.speed").first().selectOption("7");
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  await part(page, "typing", async () => {
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(MANIFEST);
  });
  await part(page, "apply", () => page.locator(".manifest .btn", { hasText: "Apply" }).click());
  await part(page, "play: create", () => play(page));
  await expectPods(page, "1.7.9");
  await part(page, "set image", async () => {
    const line = page.locator(".terminal input");
    await line.fill("kubectl set image deployment/web nginx=nginx:1.9.1");
    await line.press("Enter");
  });
  await part(page, "play: update", () => play(page));
  await expectPods(page, "1.9.1");
  const key = (name) => () => page.locator(".slider").press(name);
  await part(page, "Home", key("Home"));
  await part(page, "End", key("End"));
  await part(page, "back", key("ArrowLeft"));
  await part(page, "drag", () => drag(page));
  await part(page, "forward", key("ArrowRight"));
  await part(page, "next event", () => page.locator('.transport [aria-label="Next event"]').click());
  // The next page then has the only process.
  await page.context().close();
}

for (const start of begin) await start();
try {
  await playMany();
  await playStuck();
} finally {
  for (const stop of undo) await stop();
}
