// Compare: variations and branches on one time axis, the ways in and out, and its links, pictures and figures.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { DESKTOP, PHONE, axe, newPage, openPage, screenshot, setUp, showPanel } from "./harness.mjs";

const site = setUp({ before, after });
const FOUR = readFileSync(new URL("../links/c1-four-strategies.txt", import.meta.url), "utf8").split("\n")[0];
const TITLES = ["maxSurge: 3 maxUnavailable: 2", "maxSurge: 25% maxUnavailable: 25%", "maxSurge: 5 maxUnavailable: 0", "type: Recreate"];

const clock = (page) => page.getByRole("timer").innerText();
const texts = async (page, selector) => (await page.locator(selector).allTextContents()).map((text) => text.trim());
const row = (page, name) => page.getByRole("row", { name }).locator(".amount").allInnerTexts();
const choice = (page, name) => page.getByRole("checkbox", { name });
/** Waits until so many runs are played and drawn. */
const hasRuns = (page, count) => page.locator(`.compare[aria-busy=false] .run:nth-of-type(${count}):last-of-type .plot > svg`).waitFor();

async function open(t, path, options = {}) {
  const page = await openPage(t, site, { path, isFirstVisit: true, ...DESKTOP, ...options });
  await page.getByRole("timer").waitFor();
  await page.locator("#stage").focus();
  return page;
}

async function openFour(t, options) {
  const page = await open(t, FOUR, options);
  await hasRuns(page, 4);
  return page;
}

test("variations show their figures before they are chosen, and Esc returns to the same moment", async (t) => {
  const page = await open(t, "#scenario/frontend");
  for (let count = 0; count < 3; count += 1) await page.keyboard.press(".");
  await showPanel(page, "Manifest");
  const state = async () => [await clock(page), await texts(page, ".clock .count"), await page.locator(".branches").count()];
  const left = await state();
  await page.getByRole("button", { name: "Compare …" }).click();
  await hasRuns(page, 1);
  assert.equal(await page.locator(".compare h2").innerText(), "One run so far");
  await choice(page, /Recreate.*0:16 · ≥ 0 · ≤ 25/).check();
  await choice(page, /cannot be pulled.*never · ≥ 23 · ≤ 28/).check();
  await choice(page, /node is lost/).check();
  await hasRuns(page, 4);
  assert.ok(await choice(page, /one at a time/).isDisabled());
  await page.getByText("Four at most.").waitFor();
  assert.deepEqual(await axe(page), []);
  await screenshot(page, "compare-choices");
  await page.getByRole("button", { name: "Compare 4" }).click();
  assert.deepEqual((await row(page, /Complete after/)).slice(0, 3), ["0:53", "0:16", "never"]);
  await page.getByText("C does not complete: the image cannot be pulled.").waitFor();
  await page.keyboard.press("End");
  await page.keyboard.press("Escape");
  assert.deepEqual(await state(), left);
  assert.deepEqual(page.problems, []);
});

test("the keys for time move all runs, and a run opens with the counts that it showed", async (t) => {
  const page = await openFour(t);
  assert.deepEqual(await texts(page, ".run h3"), TITLES);
  assert.deepEqual(await texts(page, ".best"), ["0:16", "25", "25", "25", "0:04"]);
  assert.equal(await clock(page), "0:25");
  while ((await clock(page)) < "0:40") await page.keyboard.press("ArrowRight");
  assert.deepEqual(await texts(page, ".run-counts b"), ["23", "28", "19", "32", "25", "30", "13", "25"]);
  const playheads = await page.locator(".plot > i").evaluateAll((lines) => lines.map((line) => line.getBoundingClientRect().x));
  assert.deepEqual(playheads, Array(4).fill(playheads[0]));
  await page.keyboard.press("4");
  assert.equal(await clock(page), "0:40");
  assert.match(await page.locator(".phone-counts").textContent(), /^13 available · 25 Pods/);
  assert.equal(await page.locator("#branches").innerText(), "Branch 4");
  await page.keyboard.press("c");
  await hasRuns(page, 4);
  await page.keyboard.press(" ");
  await page.getByRole("timer").filter({ hasNotText: "0:40" }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await clock(page), "0:40");
  assert.deepEqual(page.problems, []);
});

test("a variation of the draft becomes a branch, and the menu of branches compares them", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  await page.getByRole("button", { name: "Compare …" }).click();
  await choice(page, /Recreate/).check();
  await hasRuns(page, 2);
  await page.keyboard.press("Escape");
  await page.keyboard.press("End");
  await page.getByRole("button", { name: /^Open B/ }).click();
  await page.keyboard.press("f");
  await page.getByRole("button", { name: "Branch 3" }).focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.getByText("Run A has no Deployment").waitFor();
  await page.getByRole("button", { name: "Add a variation" }).click();
  await choice(page, /Branch 1/).uncheck();
  await hasRuns(page, 2);
  assert.deepEqual(await texts(page, ".run h3"), ["unchanged", "unchanged"]);
  assert.deepEqual(page.problems, []);
});

test("without a Deployment there is nothing to compare", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  await page.locator(".cm-content").fill("");
  await page.locator("#stage").focus();
  await page.keyboard.press("c");
  await page.locator(".top").getByText("Nothing to compare yet").waitFor();
});

test("a link, a picture and a figure hold the comparison and its playhead", async (t) => {
  const page = await openFour(t);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("s");
  const { hash } = new URL(await page.locator("#shared-text").inputValue());
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save as picture" }).click()]);
  assert.match(readFileSync(await download.path(), "utf8"), /<title id="title">Four ways to roll out v3</);

  const opened = await open(t, hash);
  await hasRuns(opened, 4);
  assert.deepEqual([await clock(opened), await texts(opened, ".run h3")], ["0:30", TITLES]);

  const figure = await newPage(t, site);
  await figure.setViewportSize({ width: 680, height: 920 });
  await figure.goto(`${site.url}embed.html${hash}`);
  await figure.locator("#stage svg").getByText("type: Recreate").waitFor();
  assert.equal(await figure.locator("#clock").innerText(), "0:30");
  await figure.locator("#next").click();
  assert.equal(await figure.locator("#clock").innerText(), "0:32");
  assert.deepEqual(await axe(figure, { rules: { region: { enabled: false }, "landmark-one-main": { enabled: false } } }), []);
  await screenshot(figure, "compare-figure");
});

test("a comparison that is cut off says so", async (t) => {
  const page = await open(t, FOUR.slice(0, 100));
  await page.getByText("This link is cut off.").waitFor();
});

for (const [width, height, theme] of [[1440, 900, "light"], [1280, 720, "light"], [1024, 768, "dark"]]) {
  test(`four runs fit into ${width} × ${height}`, async (t) => {
    const page = await openFour(t, { width, height, theme });
    await page.keyboard.press("ArrowRight");
    const axis = await page.locator(".run-axis").boundingBox();
    assert.ok(axis.y + axis.height <= (await page.locator(".compare-time").boundingBox()).y);
    assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight));
    assert.deepEqual(await axe(page), []);
    await screenshot(page, `compare-${width}-${theme}`);
  });
}

test("a phone has the table in its first screen, in Chinese too", async (t) => {
  const page = await openFour(t, { ...PHONE, theme: "dark" });
  await page.locator("#language").evaluate((select) => {
    select.value = "zh-CN";
    select.dispatchEvent(new Event("change", { bubbles: true }));
  });
  await page.getByText("快 25 秒，可用数少 4 个，需多容纳 8 个 Pod。").waitFor();
  await hasRuns(page, 4);
  const table = await page.getByRole("table").boundingBox();
  assert.ok(table.y + table.height <= (await page.locator(".compare-time").boundingBox()).y);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.deepEqual(await axe(page), []);
  await screenshot(page, "compare-phone");
});
