// While the Wasm module loads, index.html shows the heading, a picture of the first screen, and the progress.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { after, before, test } from "node:test";

import { DESKTOP, PHONE, axe, setUp, stuckExperiment } from "./harness.mjs";

const site = setUp({ before, after });
/** A picture's Pods may be so many pixels away from those of the page. */
const TOLERANCE = 4;

/** Serves the page, but only the first half of its module until `finish` is called. */
async function slowHost(t) {
  let finish;
  const finished = new Promise((done) => (finish = done));
  const server = createServer(async (request, response) => {
    const original = await fetch(new URL(request.url.slice(1), site.url));
    const body = Buffer.from(await original.arrayBuffer());
    const half = body.length >> 1;
    response.writeHead(original.status, Object.fromEntries(original.headers)).write(body.subarray(0, half));
    if (request.url.endsWith(".wasm")) await finished;
    response.end(body.subarray(half));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  t.after(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${server.address().port}/`, finish };
}

/** Opens the page with these entries in localStorage, and waits until half of the module has arrived. Other options are Playwright's. */
async function openHalfWay(t, { path = "", stored = {}, ...options } = {}) {
  const { url, finish } = await slowHost(t);
  const context = await site.browser.newContext({ viewport: DESKTOP, serviceWorkers: "block", ...options });
  t.after(() => context.close());
  await context.addInitScript((entries) => void Object.assign(localStorage, entries), stored);
  const page = await context.newPage();
  await page.goto(url + path, { waitUntil: "commit" });
  await page.waitForFunction(() => document.querySelector("progress")?.value.toFixed(2) === "0.50");
  return { page, finish };
}

/** Returns the text and place of both headings. */
const headings = (page) =>
  page.locator("h1, .welcome").evaluateAll((all) => all.map((heading) => [heading.innerText, heading.getBoundingClientRect().toJSON()]));

/** Returns the middle of each Pod in the visible picture, or in the page. The drawings of a legend have a transform. */
const pods = (page) =>
  page.evaluate(() => {
    const isShown = (svg) => svg.clientHeight > 0 && svg.parentElement.clientHeight > 0;
    const picture = [...document.querySelectorAll(".still svg")].find(isShown);
    const drawings = picture?.querySelectorAll(":scope > g use:not([transform])") ?? document.querySelectorAll(".pods .pod");
    return [...drawings].map((pod) => pod.getBoundingClientRect()).map(({ x, y, width, height }) => [x + width / 2, y + height / 2]);
  });

for (const [viewport, locale] of [[{ width: 1280, height: 720 }, "en"], [PHONE, "en"], [DESKTOP, "en"], [DESKTOP, "zh-CN"]]) {
  test(`the page takes over without moving the headings or the Pods, at ${viewport.width}x${viewport.height} in ${locale}`, async (t) => {
    const { page, finish } = await openHalfWay(t, { viewport, locale });
    const [stillHeadings, stillPods] = [await headings(page), await pods(page)];
    finish();
    await page.locator(".pods .pod").first().waitFor();
    assert.deepEqual(await headings(page), stillHeadings);
    const livePods = await pods(page);
    assert.deepEqual([stillPods.length, livePods.length], [28, 28]);
    const moves = livePods.map(([x, y], index) => Math.hypot(x - stillPods[index][0], y - stillPods[index][1]));
    assert.ok(Math.max(...moves) <= TOLERANCE, `the Pods move by ${moves.map(Math.round)} px: see crates/figure/src/still.rs`);
    assert.equal(await page.locator(".still, progress").count(), 0);
  });
}

test("the picture follows the theme of the system, or the one that the user chose", async (t) => {
  const chosen = { "rollscope.settings": JSON.stringify({ theme: "dark" }) };
  const [dark, light] = ["rgb(23, 24, 26)", "rgb(238, 236, 231)"];
  for (const [options, ink] of [[{}, dark], [{ colorScheme: "dark" }, light], [{ stored: chosen }, light]]) {
    const { page } = await openHalfWay(t, options);
    assert.equal(await page.locator(".still svg").first().evaluate((svg) => getComputedStyle(svg).color), ink);
    assert.deepEqual(await axe(page), []);
  }
});

for (const [what, options] of Object.entries({
  "a link": { path: "#scenario/recreate" },
  "a lesson": { path: "#lesson/why-seven" },
  "a stored experiment": { stored: { "rollscope.experiment.test": stuckExperiment(30) } },
  "open panels": { stored: { "rollscope.settings": JSON.stringify({ panels: ["manifest"] }) } },
})) {
  test(`with ${what}, there is progress but no picture`, async (t) => {
    const { page } = await openHalfWay(t, options);
    assert.match(await page.locator("body").innerText(), /^Rollscope\s+Loading …$/);
    assert.ok(await page.getByRole("progressbar", { name: "Loading …" }).isVisible());
    assert.equal(await page.locator("svg").count(), 0);
  });
}

test("without JavaScript, the picture stays and the page says what it needs", async (t) => {
  const context = await site.browser.newContext({ javaScriptEnabled: false });
  t.after(() => context.close());
  const page = await context.newPage();
  await page.goto(site.url);
  assert.match(await page.locator(".next-line").innerText(), /^Rollscope .* needs JavaScript/);
  assert.equal((await pods(page)).length, 28);
});
