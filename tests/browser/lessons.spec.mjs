// Lessons: read, bet, compare, and reach a goal; by keyboard, on a phone, in Chinese, and from a file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { DESKTOP, PHONE, WINDOWS, axe, openPage, screenshot, setUp } from "./harness.mjs";

const site = setUp({ before, after });
const lesson = (page) => page.locator(".lesson");
const heading = (page) => page.locator("#lesson-heading").innerText();
const list = (page) => page.locator("dialog.lessons");
const fragment = (page) => page.evaluate(() => location.hash);
const focusedId = (page) => page.evaluate(() => document.activeElement.id);
const file = (name) => readFileSync(join(import.meta.dirname, `../../lessons/${name}.md`), "utf8");

async function openLesson(t, name, options = {}) {
  const page = await openPage(t, site, { path: `#lesson/${name}`, isFirstVisit: true, ...DESKTOP, ...options });
  await lesson(page).waitFor();
  return page;
}

/** Goes to the next step as a presenter's remote does. */
const next = (page) => page.keyboard.press("PageDown");

/** Runs a command in the terminal, which is open while there is a goal. */
async function run(page, line) {
  await page.locator("#terminal-line").fill(line);
  await page.locator("#terminal-line").press("Enter");
}

/** Returns all texts of the page but those of the lesson, also hidden ones, and all attributes that people can see or hear. */
const textsBeside = (page) =>
  page.evaluate(() => {
    const texts = [document.title];
    const walk = (node) => {
      if (node.nodeType === Node.TEXT_NODE) texts.push(node.data);
      if (node.nodeType !== Node.ELEMENT_NODE || node.matches(".lesson, script, style")) return;
      texts.push(...["title", "aria-label", "aria-valuemax", "aria-valuetext", "style"].map((name) => node.getAttribute(name) ?? ""));
      node.childNodes.forEach(walk);
    };
    walk(document.body);
    return texts.filter(Boolean).join("\n");
  });

/** Fails if something on the page could tell how the rollout goes on. */
async function assertRunIsHidden(page) {
  assert.doesNotMatch(await textsBeside(page), /\b(19|maxSurge)\b|[Cc]omplete (after|at)|will take/);
  for (const selector of [".bound", ".timeline", ".time", ".next-line", ".why", ".conditions", ".panel-names"]) {
    assert.equal(await page.locator(selector).count(), 0, selector);
  }
  assert.match(await page.locator(".ruler").innerText(), /Minimum: hidden\s+until you bet/);
}

test("a lesson by keyboard: nothing gives the answer away, a wrong bet names the mistake, and the goal is checked", async (t) => {
  const page = await openLesson(t, "why-seven");
  assert.equal(await heading(page), "Why seven new Pods at once?");
  assert.equal(await focusedId(page), "lesson-heading");
  await assertRunIsHidden(page);
  assert.match(await page.locator(".ruler").innerText(), /^15\s+available/, "the situation is that before the update");
  for (const key of [" ", ".", "End", "/", "4", "s"]) await page.keyboard.press(key);
  // Its details have the maximum.
  await page.getByRole("button", { name: "web:1" }).click();
  assert.equal(await page.locator(".detail").count(), 0);
  await assertRunIsHidden(page);

  await next(page);
  assert.match(await heading(page), /^The image changes\. How many Pods/);
  await assertRunIsHidden(page);
  await page.keyboard.press("Tab");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  assert.ok(await page.getByRole("radio", { name: "22" }).isChecked());
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("Enter");

  assert.equal(await focusedId(page), "lesson-heading");
  await lesson(page).locator(".wrong").waitFor();
  assert.match(await lesson(page).locator(".result").innerText(), /^Your bet is wrong\s+22\s+\S[^]*What happened\s+The number of Pods peaked at 19\.$/);
  assert.match(await page.locator("[aria-live=polite]").innerText(), /^Your bet is wrong\. The number of Pods peaked at 19\./);
  assert.match(await lesson(page).locator(".commands").innerText(), /web-85d5b476dd   7/);
  await page.locator(".timeline").waitFor();
  assert.deepEqual(await axe(page), []);

  while (!(await lesson(page).locator(".goal").count())) await next(page);
  assert.match(await heading(page), /^Your turn: update to web:3/);
  assert.match(await lesson(page).locator(".goal").innerText(), /^Goal\n[^]*Never more than 16 Pods\n/);
  await run(page, "kubectl set image deployment/web web=web:3");
  await lesson(page).getByRole("button", { name: "Run and check" }).click();
  await lesson(page).getByText("Goal: 3 of 5 reached").waitFor();
  assert.match(await lesson(page).locator(".goal").innerText(), /Never more than 16 Pods\s+missed: 19/);
  await lesson(page).getByRole("button", { name: "Try again" }).click();
  await lesson(page).getByText("Goal", { exact: true }).waitFor();
  await run(page, `kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'`);
  await run(page, "kubectl set image deployment/web web=web:3");
  await lesson(page).getByText("Goal: 5 of 5 reached").waitFor();
  assert.deepEqual(await axe(page), []);
  await lesson(page).getByRole("button", { name: "Next lesson" }).click();
  await page.locator("#lesson-heading", { hasText: "When does a new Pod get requests" }).waitFor();
  assert.equal(await fragment(page), "#lesson/min-ready-seconds");
  assert.deepEqual(page.problems, []);
});

test("the list shows the progress, which a reload keeps", async (t) => {
  const page = await openPage(t, site, { ...DESKTOP, path: "#lessons" });
  await list(page).waitFor();
  assert.equal(await list(page).locator(".pick").count(), 46);
  assert.deepEqual(await axe(page), []);
  await screenshot(page, "lessons-list");
  await list(page).getByRole("link", { name: /^Does an update add a Pod first/ }).click();
  await lesson(page).waitFor();
  await next(page);
  await next(page);
  await page.reload();
  await lesson(page).waitFor();
  assert.equal(await lesson(page).locator("[aria-current=step]").innerText(), "3\nCompare");
  await page.locator(".top").getByRole("button", { name: "Lessons" }).click();
  assert.match(await list(page).getByRole("link", { name: /^Does an update add/ }).innerText(), /step 3 of \d/);
  await page.keyboard.press("Escape");
  while (!(await lesson(page).getByRole("button", { name: "Next lesson" }).count())) await next(page);
  await page.locator(".top").getByRole("button", { name: "Lessons" }).click();
  assert.match(await list(page).getByRole("link", { name: /^Does an update add/ }).innerText(), /done/);
  assert.deepEqual(page.problems, []);
});

test("a lesson opens in the playground at any moment, with its experiment as it is", async (t) => {
  const page = await openLesson(t, "bad-image");
  await next(page);
  await next(page);
  await page.keyboard.press("End");
  const before = await page.locator("#stage .pods").allInnerTexts();
  await page.getByRole("button", { name: "Open in the playground" }).click();
  assert.equal(await lesson(page).count(), 0);
  assert.equal(await fragment(page), "");
  assert.deepEqual(await page.locator("#stage .pods").allInnerTexts(), before);
  assert.match(await page.locator(".experiment-name").innerText(), /^The image does not exist/);
  await page.reload();
  await page.locator(".experiment-name", { hasText: "The image does not exist" }).waitFor();
  assert.deepEqual(page.problems, []);
});

test("the reader's experiment is kept when a lesson begins", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await page.evaluate(() => void (location.hash = "lesson/paused"));
  await lesson(page).waitFor();
  await page.getByRole("button", { name: "Open in the playground" }).click();
  await page.getByRole("button", { name: "Scenarios" }).click();
  await page.locator("dialog.experiments .pick", { hasText: "nginx-deployment" }).click();
  await page.locator("#stage h2", { hasText: "nginx-deployment" }).waitFor();
  assert.deepEqual(page.problems, []);
});

test("a lesson in Chinese, and in the other language at the same step", async (t) => {
  const page = await openLesson(t, "why-seven");
  await next(page);
  await page.locator("#language").selectOption("zh-CN");
  await page.locator("#lesson-heading", { hasText: "更新期间最多有几个 Pod" }).waitFor();
  await page.getByRole("radio", { name: "15" }).check();
  await page.getByRole("button", { name: "确定预测并运行" }).click();
  await lesson(page).locator(".wrong").waitFor();
  assert.match(await lesson(page).locator(".result").innerText(), /^你的预测不对\s+15[^]*Pod 数量最多时为 19 个。$/);
  await screenshot(page, "lesson-zh-cn");
  assert.deepEqual(page.problems, []);
});

test("a lesson opens as a file and stays in the address; a broken one lists its mistakes", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  const open = (name, text) =>
    page.locator("dialog.lessons input[type=file]").setInputFiles({ name, mimeType: "text/markdown", buffer: Buffer.from(text) });
  await page.getByRole("button", { name: "Lessons" }).click();
  await open("mine.md", file("paused").replace("- [x] 5", "- [ ] 5"));
  const notice = page.locator(".notice", { hasText: "This lesson has mistakes." });
  await notice.waitFor();
  assert.match(await notice.innerText(), /Line 38\. none of these options is ticked/);
  assert.equal(await lesson(page).count(), 0);

  await page.getByRole("button", { name: "Lessons" }).click();
  await open("mine.md", file("paused").replace(/^# .*$/m, "# My lesson"));
  await page.locator("#lesson-heading", { hasText: "My lesson" }).waitFor();
  const link = await fragment(page);
  assert.match(link, /^#l1:/);
  const other = await openPage(t, site, { path: link, isFirstVisit: true, ...DESKTOP });
  await other.locator("#lesson-heading", { hasText: "My lesson" }).waitFor();
  assert.deepEqual([...page.problems, ...other.problems], []);
});

test("a missing lesson says so", async (t) => {
  const page = await openPage(t, site, { path: "#lesson/nothing", ...DESKTOP });
  await page.locator(".notice", { hasText: "There is no lesson nothing." }).waitFor();
  assert.ok(page.problems.every((problem) => problem.includes("404")), page.problems.join("\n"));
});

test("lessons fit all windows", async (t) => {
  for (const [name, size] of Object.entries(WINDOWS)) {
    for (const theme of ["light", "dark"]) {
      const page = await openLesson(t, "why-seven", { ...size, theme });
      const look = async (step) => {
        const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        assert.ok(wide <= 0, `${name}, ${step}: ${wide} px too wide`);
        await screenshot(page, `lesson-${step}-${name}-${theme}`);
      };
      await look("read");
      await next(page);
      await page.getByRole("radio", { name: "22" }).check();
      await look("bet");
      if (size === PHONE) assert.deepEqual(await axe(page), []);
      await page.getByRole("button", { name: "Place my bet and run" }).click();
      await next(page);
      await look("compare");
      await lesson(page).getByRole("button", { name: /^6 / }).click();
      await look("turn");
      assert.deepEqual(page.problems, []);
      await page.close();
    }
  }
});
