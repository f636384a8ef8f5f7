// Measures the engine in Chromium: `node tests/browser/engine.mjs FOLDER PODS...`. The folder holds the bindings of `crates/bench`.
// Prints the same JSON objects as its program. `cargo xtask bench` runs both.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { setUp } from "./harness.mjs";

const [folder, ...sizes] = process.argv.slice(2);
/** As in the native program. */
const REPETITIONS = { podsInAll: 20_000, podsPerBatch: 100 };
const [begin, undo] = [[], []];
const site = setUp({ before: (start) => begin.push(start), after: (stop) => undo.push(stop) });

/** Runs in the page. */
async function measure({ sizes, podsInAll, podsPerBatch }) {
  const module = await import("./rollscope_bench.js");
  await module.default({ module_or_path: "./rollscope_bench_bg.wasm" });
  const time = (work) => {
    const start = performance.now();
    work();
    return performance.now() - start;
  };
  const history = new module.History();
  const results = [{ goTo: Array.from({ length: 1_000 }, (_, number) => time(() => history.goTo(number))) }];
  history.free();
  for (const pods of sizes) {
    for (const [index, ready] of module.readinessNames().entries()) {
      const batch = Math.ceil(podsPerBatch / pods);
      const runBatch = () => Array.from({ length: batch }, () => module.rollOut(pods, index));
      const times = Array.from({ length: Math.ceil(podsInAll / (pods * batch)) }, () => time(runBatch));
      results.push({ pods, ready, milliseconds: Math.min(...times) / batch });
    }
  }
  return results;
}

writeFileSync(join(folder, "index.html"), "<!doctype html><title>Benchmark</title>");
process.env.ROLLSCOPE_DIST = folder;
for (const start of begin) await start();
try {
  const page = await site.browser.newPage();
  await page.goto(site.url);
  for (const result of await page.evaluate(measure, { sizes: sizes.map(Number), ...REPETITIONS })) console.log(JSON.stringify(result));
} finally {
  for (const stop of undo) await stop();
}
