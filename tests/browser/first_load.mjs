// Measures when a first visit over a slow network shows the picture in index.html, and when the page takes over. Prints the medians as JSON.
// `cargo xtask bench` runs it.
import { newContext, setUp } from "./harness.mjs";
import { serveFolder } from "./server.mjs";

const NETWORK = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };
const VISITS = 5;
const [begin, undo] = [[], []];
const site = setUp({ before: (start) => begin.push(start), after: (stop) => undo.push(stop) });

async function visit(url) {
  const context = await newContext({ after: () => {} }, site);
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await page.goto(url, { waitUntil: "commit" });
  const timesWhenDrawn = () => {
    const [paint] = performance.getEntriesByName("first-contentful-paint");
    return paint && document.querySelector(".lane .pod") && { pictureMs: paint.startTime, pageMs: performance.now() };
  };
  const times = await (await page.waitForFunction(timesWhenDrawn)).jsonValue();
  await context.close();
  return times;
}

for (const start of begin) await start();
const server = await serveFolder(process.env.ROLLSCOPE_DIST, { usesBrotli: true });
try {
  const visits = [];
  while (visits.length < VISITS) visits.push(await visit(server.url));
  const median = (key) => visits.map((times) => times[key]).sort((a, b) => a - b)[VISITS >> 1];
  console.log(JSON.stringify({ pictureMs: median("pictureMs"), pageMs: median("pageMs") }));
} finally {
  await server.close();
  for (const stop of undo) await stop();
}
