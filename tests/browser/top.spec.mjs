// The top bar: scenarios, files, languages, help and themes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { DESKTOP, PHONE, axe, openPage, setUp } from "./harness.mjs";

const site = setUp({ before, after });

const chooser = (page) => page.locator(".top [aria-haspopup]").first();
const experiment = (page) => page.locator(".experiment-name").innerText();
const dialog = (page) => page.locator("dialog.experiments");
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Starts a scenario. */
async function choose(page, title) {
  await chooser(page).click();
  await dialog(page).locator(".pick", { hasText: title }).first().click();
  await dialog(page).waitFor({ state: "hidden" });
}

/** Moves to the end, as soon as it is known. */
async function toEnd(page, isThere = async () => (await page.getByRole("timer").innerText()) !== "0:00") {
  await page.locator("#stage").focus();
  for (let count = 0; count < 60; count += 1) {
    await page.keyboard.press("End");
    if (await isThere()) return;
    await page.waitForTimeout(100);
  }
  assert.fail("the end is not known");
}

/** Runs axe-core and leaves out the panel of failures, which has its own tests. */
const findings = async (page) => (await axe(page)).filter((finding) => !finding.includes("(#failure-"));

const scrollsSideways = (page) => page.evaluate(() => document.documentElement.scrollWidth > innerWidth);

test("each scenario says what to watch for, begins with Play, and runs", async (t) => {
  const page = await openPage(t, site);
  await chooser(page).click();
  const titles = await dialog(page).locator("section:last-of-type .pick b").allInnerTexts();
  assert.ok(titles.length >= 12, `${titles.length} scenarios`);
  await page.keyboard.press("Escape");
  for (const title of titles) {
    await choose(page, title);
    assert.equal(await experiment(page), title);
    assert.ok((await page.locator(".watch li").count()) >= 2, title);
    assert.equal(await page.locator(".btn.primary").innerText(), "Play", "Apply would replace its steps");
    await toEnd(page);
  }
  await chooser(page).click();
  assert.ok((await dialog(page).locator("section:first-of-type .pick").count()) >= titles.length - 1, "all others can be reopened");
  assert.deepEqual(page.problems, []);
});

test("the watch list can be hidden and shown again by keyboard", async (t) => {
  const page = await openPage(t, site);
  await chooser(page).focus();
  await page.keyboard.press("Enter");
  await dialog(page).locator(".pick").first().focus();
  await page.keyboard.press("Enter");
  await page.locator(".watch").waitFor();
  await button(page, "Hide").press("Enter");
  await page.locator(".watch").waitFor({ state: "detached" });
  await chooser(page).press("Enter");
  await button(page, "What to watch for").press("Enter");
  await page.locator(".watch").waitFor();
});

test("a scenario file opens as the same experiment, under its name", async (t) => {
  const page = await openPage(t, site);
  await choose(page, "Update the image");
  await chooser(page).click();
  await page.getByLabel("Name", { exact: true }).fill("Mine: nginx, twice");
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as file").click()]);
  assert.equal(download.suggestedFilename(), "mine-nginx-twice.yaml");
  const file = await download.path();
  assert.match(readFileSync(file, "utf8"), /^scenario: v1\nname: "?mine-nginx-twice"?\n[\s\S]*apply: \|\n[\s\S]*kubectl set image/);
  await page.locator("dialog.experiments input[type=file]").setInputFiles({ name: "mine.yaml", mimeType: "text/yaml", buffer: readFileSync(file) });
  await dialog(page).waitFor({ state: "hidden" });
  assert.equal(await experiment(page), "Mine nginx twice");
  await toEnd(page, async () => (await page.locator(".lane .name").count()) === 2);
});

test("an invalid file gives an error with its line, and changes nothing", async (t) => {
  const page = await openPage(t, site);
  await choose(page, "Recreate");
  for (const [text, place] of [["scenario: v1\nname: x\nabout: y\nstepps: []\nuntil: 1s\n", /Line 4, column 1/], ["scenario: [", /Line \d+, column \d+/]]) {
    await chooser(page).click();
    await page.locator("dialog.experiments input[type=file]").setInputFiles({ name: "bad.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
    const alert = page.locator(".notice[role=alert]");
    await alert.waitFor();
    assert.match(await alert.innerText(), /bad\.yaml is not a scenario/);
    assert.match(await alert.innerText(), place);
    assert.equal(await experiment(page), "Recreate");
    await alert.getByRole("button", { name: "Close" }).click();
  }
});

test("a scenario can be dropped or pasted", async (t) => {
  const page = await openPage(t, site);
  const open = (how) =>
    page.evaluate((kind) => {
      const data = new DataTransfer();
      const text = `scenario: v1\nname: by-${kind}\nabout: It came.\nsteps: []\nuntil: 1s\n`;
      if (kind === "drop") data.items.add(new File([text], "x.yaml"));
      else data.setData("text", text);
      const event = kind === "drop" ? new DragEvent("drop", { dataTransfer: data, bubbles: true }) : new ClipboardEvent("paste", { clipboardData: data, bubbles: true });
      document.body.dispatchEvent(event);
    }, how);
  for (const how of ["drop", "paste"]) {
    await open(how);
    await page.waitForFunction((name) => document.querySelector(".experiment-name").innerText === name, `By ${how}`);
  }
});

test("the page can be Chinese, also after a reload", async (t) => {
  const page = await openPage(t, site);
  assert.equal(await page.evaluate(() => document.documentElement.lang), "en");
  await page.locator("#language").selectOption("zh-CN");
  // The texts are downloaded first.
  await page.getByRole("button", { name: "播放" }).first().waitFor();
  await page.locator("html[lang=zh-CN] #language:focus").waitFor();
  await page.locator(".cm-editor").waitFor();
  await choose(page, "更新镜像");
  await toEnd(page);
  await page.reload();
  await chooser(page).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.lang), "zh-CN");
  assert.equal(await experiment(page), "更新镜像");
  assert.match(await page.locator(".ruler").innerText(), /下限/);
  assert.deepEqual(await axe(page), []);
  const bad = Buffer.from("scenario: v1\nname: x\nabout: y\nstepps: []\nuntil: 1s\n");
  await chooser(page).click();
  await page.locator("dialog.experiments input[type=file]").setInputFiles({ name: "bad.yaml", mimeType: "text/yaml", buffer: bad });
  const alert = page.locator(".notice[role=alert]");
  await alert.waitFor();
  assert.match(await alert.innerText(), /第 4 行.*不认识的键 "stepps"/s);
  await page.locator("#language").selectOption("en");
  assert.equal(await experiment(page), "Update the image");
  assert.deepEqual(page.problems, []);
});

test("the help has keys and settings, and the settings survive a reload", async (t) => {
  const page = await openPage(t, site);
  await page.keyboard.press("?");
  await page.getByRole("dialog", { name: "Keys" }).waitFor();
  for (const key of ["Space", "PageDown", "Home", "F", "R", "Ctrl + C"]) await page.locator("dialog kbd", { hasText: key }).first().waitFor();
  await page.getByRole("radio", { name: "Dark" }).check({ force: true });
  await page.getByRole("checkbox", { name: "Projector size" }).check();
  const root = () =>
    page.evaluate(() => {
      const { theme, size } = document.documentElement.dataset;
      return { theme, size };
    });
  assert.deepEqual(await root(), { theme: "dark", size: "projector" });
  await page.keyboard.press("Escape");
  await page.reload();
  await chooser(page).waitFor();
  assert.deepEqual(await root(), { theme: "dark", size: "projector" });
});

test("the help links to the account of what is recorded, modelled and left out", async (t) => {
  const page = await openPage(t, site);
  await page.keyboard.press("?");
  const opened = page.context().waitForEvent("page");
  await page.getByRole("link", { name: "How exact is Rollscope?" }).click();
  const account = await opened;
  await account.getByRole("row", { name: /^Deployment controller recorded/ }).waitFor();
});

test("on a phone, the help begins with language and theme", async (t) => {
  const page = await openPage(t, site, PHONE);
  await page.getByRole("button", { name: "Keys and help (?)" }).click();
  const language = page.getByRole("radiogroup", { name: "Language" });
  assert.ok((await language.boundingBox()).y < PHONE.height / 3);
  await language.getByText("中文").click();
  await page.getByRole("radiogroup", { name: "语言" }).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.lang), "zh-CN");
  assert.equal(await page.evaluate(() => document.activeElement.id), "help-language");
  assert.deepEqual(page.problems, []);
});

test("a new experiment has no messages of the last one", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  await page.keyboard.press("Home");
  await page.keyboard.press(",");
  await page.locator(".top .notice", { hasText: "Nothing happens before" }).waitFor();
  await choose(page, "A quota that is full");
  assert.equal(await page.locator(".top .notice").count(), 0);
});

test("the page ignores unknown parts of its address", async (t) => {
  const page = await openPage(t, site, { path: "?lesson=%00&at=-1#v9:AAAA%ZZ<script>" });
  await chooser(page).waitFor();
  assert.deepEqual(page.problems, []);
});

for (const theme of ["light", "dark"]) {
  for (const [device, size] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
    test(`dialogs and the watch list pass axe-core on a ${device} in the ${theme} theme`, async (t) => {
      const page = await openPage(t, site, { ...size, theme });
      await choose(page, "A bad image, and undo");
      assert.deepEqual(await findings(page), []);
      assert.ok(!(await scrollsSideways(page)));
      await chooser(page).click();
      assert.deepEqual(await findings(page), []);
      await page.keyboard.press("Escape");
      await page.keyboard.press("?");
      await page.getByRole("dialog").waitFor();
      assert.deepEqual(await findings(page), []);
    });
  }
}
