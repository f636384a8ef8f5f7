// A dump of a real cluster is read, explained, played, stored and shared.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { inflateRawSync } from "node:zlib";

import { PHONE, axe, openPage, screenshot, setUp } from "./harness.mjs";

const site = setUp({ before, after });
const read = (path) => readFileSync(join(import.meta.dirname, "..", path), "utf8");
const IMAGE_PULL = read("conformance/snapshots/image-pull.yaml");
const DICTIONARY = Buffer.from(read("../crates/playground/src/link/dictionary-s1.txt").replace(/[\r\n]/g, ""));
const unpackLink = (link) => inflateRawSync(Buffer.from(link.split("#s1:")[1].slice(9), "base64url"), { dictionary: DICTIONARY }).toString();
const dialog = (page) => page.locator("dialog.dump");
const button = (page, name) => page.getByRole("button", { name });
const lines = (page) => dialog(page).locator(".verdict-line > :first-child").allInnerTexts();
const saved = (page) => page.evaluate(() => localStorage.getItem(`rollscope.experiment.${sessionStorage.getItem("rollscope.tab")}`));

/**
 * Pastes into the element that has the focus.
 * @param {import("playwright-core").Page} page
 * @param {string} text
 */
async function paste(page, text) {
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/** @param {import("playwright-core").Page} page */
const answered = (page) => dialog(page).locator(".verdicts").waitFor({ timeout: 120_000 });

async function openExample(t, options = {}) {
  const page = await openPage(t, site, { isFirstVisit: true, width: 1280, height: 720, ...options });
  await screenshot(page, `dump-first-${options.width ?? 1280}`);
  await button(page, /^Explain my stuck rollout/).click();
  await screenshot(page, `dump-request-${options.width ?? 1280}`);
  assert.deepEqual(await axe(page), []);
  await button(page, "Try an example").click();
  await answered(page);
  return page;
}

test("the example is explained worst first, and a fix plays in a branch that survives a reload", async (t) => {
  const page = await openExample(t);
  assert.deepEqual((await lines(page)).map((line) => line.split(/\s+/).slice(0, 2).join(" ").toLowerCase()).sort(), ["complete shop/cart", "stuck shop/checkout", "stuck shop/search"]);
  assert.match((await lines(page))[2], /shop\/cart/);
  await screenshot(page, "dump-answer");
  assert.deepEqual(await axe(page), []);
  const checkout = dialog(page).locator(".verdicts > li", { hasText: "shop/checkout" });
  if (await checkout.getByRole("button", { expanded: false }).count()) await checkout.getByRole("button", { expanded: false }).press("Enter");
  assert.match(await checkout.innerText(), /read from the dump.*2\.5\.O.*simulated.*kubectl rollout undo/s);
  await checkout.locator(".fix", { hasText: "rollout undo" }).getByRole("button", { name: /^Play in a branch/ }).click();
  await page.locator(".stage .values", { hasText: "checkout:2.4.0" }).waitFor();
  await page.keyboard.press("End");
  await screenshot(page, "dump-fixed");
  const { version, branches } = JSON.parse(await saved(page));
  assert.deepEqual([version, branches.length], [4, 2]);
  await page.reload();
  await page.locator(".stage .values", { hasText: "checkout:2.4.0" }).waitFor();
  await button(page, "Explanation").click();
  await answered(page);
  await button(page, "Show shop/checkout").click();
  await page.locator(".stage .values", { hasText: "checkout:2.4.0" }).waitFor();
  assert.deepEqual(page.problems, []);
});

test("a phone in the dark shows the answer without scrolling sideways, also in Chinese", async (t) => {
  const page = await openExample(t, { ...PHONE, theme: "dark" });
  const overflow = () => dialog(page).evaluate((element) => element.scrollWidth - element.clientWidth);
  assert.deepEqual([await overflow(), await axe(page)], [0, []]);
  await screenshot(page, "dump-phone");
  await page.keyboard.press("Escape");
  await screenshot(page, "dump-phone-stage");
  await page.locator("#language").selectOption("zh-CN", { force: true });
  await button(page, "分析结果").click();
  await dialog(page).getByText("读自导出内容").first().waitFor();
  assert.equal(await overflow(), 0);
  await screenshot(page, "dump-phone-zh");
  assert.deepEqual(page.problems, []);
});

test("a table gets the right command, and an unreadable object its line", async (t) => {
  const page = await openPage(t, site, { isFirstVisit: true });
  await paste(page, "NAME   READY   UP-TO-DATE\nweb    3/4     1\n");
  assert.match(await dialog(page).getByRole("alert").innerText(), /kubectl's tables.*kubectl get deploy,rs,pods/);
  await screenshot(page, "dump-table");
  const broken = IMAGE_PULL.replace("nodeName: node-2", "nodeName: a: b").replaceAll("acme/web:4.13.0", "acme/<b>web</b>");
  await paste(page, broken);
  await answered(page);
  const line = broken.split("\n").findIndex((text) => text.includes("a: b")) + 1;
  assert.match(await dialog(page).locator(".problems").innerText(), new RegExp(`Line ${line}: Pod web-5d55778f56-22224: mapping values`));
  assert.match(await dialog(page).innerText(), /acme\/<b>web<\/b>/);
  assert.deepEqual(page.problems, []);
});

test("a dumped Deployment opens as a manifest, and can be explained from there", async (t) => {
  const page = await openPage(t, site, { isFirstVisit: true });
  await paste(page, read("conformance/snapshots/deployment-only.yaml"));
  await button(page, "Strip").waitFor();
  await screenshot(page, "dump-as-manifest");
  await button(page, "Explain its rollout instead").click();
  await answered(page);
  assert.match(await dialog(page).innerText(), /Not in the dump.*kubectl get/s);
});

test("a link has only the Deployment on the stage, masks it on request, and opens with the answer", async (t) => {
  const page = await openExample(t);
  await button(page, "Show shop/checkout").click();
  await button(page, "Share").click();
  const link = () => page.locator("#shared-text").inputValue();
  assert.match(unpackLink(await link()), /checkout/);
  assert.doesNotMatch(unpackLink(await link()), /search|cart/);
  await page.getByLabel("Mask names, images and addresses").check();
  await screenshot(page, "dump-share");
  const masked = await link();
  assert.doesNotMatch(unpackLink(masked), /checkout|shop|node-1/);
  await page.locator("dialog.share").getByText("Embed").click();
  assert.doesNotMatch((await page.locator("#shared-text").inputValue()).replace(/#s1:[\w-]+/g, ""), /checkout/);
  const reader = await openPage(t, site, { isFirstVisit: true, path: masked });
  await answered(reader);
  assert.match((await lines(reader)).join(), /^stuck\s+x\d+\/x\d+/i);
  assert.deepEqual([page.problems, reader.problems], [[], []]);
});

test("a dump that does not fit into storage is explained all the same, and the page says so", async (t) => {
  const page = await openPage(t, site, { isFirstVisit: true });
  await page.evaluate(() => {
    for (let size = 2 ** 22; size > 100; size /= 2) {
      try {
        localStorage.setItem(`filler ${size}`, "x".repeat(size));
      } catch {
        // A smaller one may fit.
      }
    }
  });
  await paste(page, IMAGE_PULL);
  await answered(page);
  assert.match(await dialog(page).innerText(), /does not fit into the browser's storage/);
});

test("200 Deployments in several files are read in slices, and then make an ordinary experiment", async (t) => {
  const page = await openPage(t, site, { isFirstVisit: true, width: 1280, height: 720 });
  const complete = read("conformance/snapshots/complete.yaml");
  const copy = (index) => (index === 7 ? IMAGE_PULL : complete).replaceAll(/namespace: \S+/g, `namespace: team-${index}`).replaceAll(/uid: [0-9a-f]{4}/g, `uid: f${String(index).padStart(3, "0")}`);
  const file = (first) => ({ name: `${first}.yaml`, mimeType: "text/yaml", buffer: Buffer.from(Array.from({ length: 100 }, (_, index) => copy(first + index)).join("")) });
  await button(page, /^Explain my stuck rollout/).click();
  await dialog(page).locator("input[type=file]").setInputFiles([file(0), file(100)]);
  await page.waitForFunction(() => document.querySelector(".dump progress")?.value > 0);
  await answered(page);
  assert.equal((await lines(page)).length, 200);
  await screenshot(page, "dump-many");
  await button(page, "Show team-7/web").click();
  assert.equal(await page.getByLabel("Deployment to show").inputValue(), "team-7/web");
  assert.equal(JSON.parse(await saved(page)).name, "Dump of 200 Deployments");
  assert.deepEqual(page.problems, []);
});

test("storage format 4 opens", async (t) => {
  const page = await openPage(t, site, { saved: read("compat/dump-1/experiment.json") });
  await button(page, "Explanation").click();
  await answered(page);
  assert.equal((await lines(page)).length, 3);
});
