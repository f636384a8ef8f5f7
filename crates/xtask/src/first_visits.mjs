// Plays first visits of the page and of a figure in Chromium. The Wasm modules in the folder note which functions are called. Prints those that
// no visit has called, as JSON: the name of each module and a list.
import { createRequire } from "node:module";

import { DEVICES, setClocks } from "../../../tests/browser/clocks.mjs";
import { moveToEnd } from "../../../tests/browser/harness.mjs";
import { serveFolder } from "../../../tests/browser/server.mjs";

const { chromium } = createRequire(new URL("../../../web/package.json", import.meta.url))("playwright-core");
const NOTE = "called:";
const EVENTS = 10;
const VISITORS = [
  { viewport: { width: 1440, height: 900 } },
  { viewport: { width: 1440, height: 900 }, reducedMotion: "reduce", colorScheme: "dark" },
  { viewport: { width: 390, height: 844 } },
  ...Object.values(DEVICES).map((tick) => ({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce", tick })),
];

/** Keeps the instance of the module, whose exports have the notes. */
function keepInstance() {
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = async (...parts) => {
    const result = await instantiateStreaming(...parts);
    globalThis.instance = result.instance;
    return result;
  };
}

const uncalled = (page) =>
  page.evaluate((note) => Object.entries(instance.exports).filter(([name, { value }]) => name.startsWith(note) && !value).map(([name]) => name), NOTE);

async function playPage(page, url) {
  await page.goto(url);
  await page.getByRole("button", { name: "Play" }).first().click();
  for (const key of ["Space", "ArrowRight", "ArrowLeft", "Space"]) await page.keyboard.press(key);
  await page.waitForTimeout(3_000);
  // Visitors can pause at any event.
  for (let event = 0; event < EVENTS; event += 1) await page.keyboard.press("ArrowRight");
  await moveToEnd(page);
  await page.locator(".next-line", { hasText: "Complete after" }).waitFor();
}

async function playFigure(page, url) {
  await page.goto(`${url}embed.html#scenario/frontend`);
  await page.locator("[data-state=ready]").waitFor();
  await page.locator("#play").click();
  await page.waitForTimeout(5_000);
}

const site = await serveFolder(process.argv[2]);
const browser = await chromium.launch({ executablePath: process.env.CHROME, args: ["--no-sandbox", "--disable-gpu"] });
const lists = {};
for (const [name, play] of [["rollscope", playPage], ["rollscope_embed", playFigure]]) {
  for (const { tick, ...visitor } of VISITORS) {
    const context = await browser.newContext(visitor);
    if (tick !== undefined) await context.addInitScript(setClocks, tick);
    await context.addInitScript(keepInstance);
    const page = await context.newPage();
    await play(page, site.url);
    // The code that loads the second part must be in the first.
    await page.evaluate(() => instance.exports.load_rest());
    const list = new Set(await uncalled(page));
    lists[name] = lists[name]?.filter((note) => list.has(note)) ?? [...list];
    await context.close();
  }
}
await browser.close();
await site.close();
console.log(JSON.stringify(lists));
