// The messages of rollscope-figure.d.ts, which a page of another origin exchanges with a plain iframe.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after, before, test } from "node:test";

import { newPage, setUp } from "./harness.mjs";

const site = setUp({ before, after });
const sample = (name) => readFileSync(new URL(`../compat/38878c3/${name}`, import.meta.url), "utf8");
const LINK = sample("links.txt").split("\n")[3].slice(1);
const inFrame = (page, selector) => page.frameLocator("iframe").locator(selector);

async function openHost(t, address = "") {
  const html = `<!doctype html><title>Documentation</title>
    <script>var received = []; addEventListener("message", ({ source, data }) => source === frames[0] && received.push(data));</script>
    <iframe src="${site.url}embed.html${address}" width="680" height="600"></iframe>`;
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html));
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  t.after(() => server.close().closeAllConnections());
  const page = await newPage(t, site);
  await page.goto(`http://127.0.0.1:${server.address().port}/`);
  return page;
}

/** Forgets the messages so far, and sends one. */
function send(page, message) {
  const post = ([data, origin]) => {
    globalThis.received.length = 0;
    globalThis.frames[0].postMessage(data, origin);
  };
  return page.evaluate(post, [message, new URL(site.url).origin]);
}

/** Waits for a message with these values, and returns it. */
async function receive(page, values) {
  const find = (entries) => globalThis.received.find((message) => entries.every(([key, value]) => message[key] === value));
  return (await page.waitForFunction(find, Object.entries(values))).jsonValue();
}

test("a figure sends ready, height and time, and follows seek, play and pause", async (t) => {
  const page = await openHost(t, "?at=0:50#scenario/frontend");
  assert.match((await receive(page, { rollscope: "ready" })).title, /25 Pods/);
  assert.ok((await receive(page, { rollscope: "height" })).height > 200);
  await receive(page, { rollscope: "time", seconds: 50, clock: "0:50", playing: false });
  for (const unknown of [null, "play", { rollscope: "later" }]) await send(page, unknown);
  await send(page, { rollscope: "seek", seconds: 35 });
  await receive(page, { rollscope: "time", seconds: 35, clock: "0:35", playing: false });
  await send(page, { rollscope: "play" });
  await page.waitForFunction(() => globalThis.received.some(({ playing, seconds }) => playing && seconds > 35));
  await send(page, { rollscope: "pause" });
  const { clock } = await receive(page, { rollscope: "time", playing: false });
  assert.equal(await inFrame(page, "#clock").textContent(), clock);
  assert.ok(Number(await inFrame(page, "#time").inputValue()) < 1000, "it stopped before the end");
});

test("set opens a link or a scenario, and replaces all settings", async (t) => {
  const page = await openHost(t);
  const settings = () => inFrame(page, "html").evaluate(({ lang, dataset }) => [lang, dataset.view, dataset.theme, dataset.readers, dataset.height]);
  const all = { at: "0:03", lang: "zh-CN", view: "pods", theme: "dark", readers: "change", height: "auto" };
  await send(page, { rollscope: "set", settings: { scenario: sample("experiment.yaml"), ...all } });
  await receive(page, { rollscope: "ready" });
  await receive(page, { rollscope: "time", clock: "0:03" });
  assert.deepEqual(await settings(), ["zh-CN", "pods", "dark", "change", "auto"]);
  await send(page, { rollscope: "set", settings: { link: LINK, lang: "en" } });
  await receive(page, { rollscope: "time", clock: "0:09" });
  assert.deepEqual(await settings(), ["en", "all", undefined, "play", "fixed"]);
});

test("a figure sends error for wrong settings, and recovers with the next ones", async (t) => {
  const page = await openHost(t);
  for (const [settings, message] of [
    [{ link: LINK.slice(0, 40) }, /cut off/],
    [{ scenario: "scenario: v1" }, /missing key/],
    [{ link: LINK, at: "soon" }, /no time/],
  ]) {
    await send(page, { rollscope: "set", settings });
    assert.match((await receive(page, { rollscope: "error" })).message, message);
  }
  await send(page, { rollscope: "set", settings: { link: LINK } });
  await receive(page, { rollscope: "ready" });
});
