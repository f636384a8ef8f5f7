// The manifest's editor: completions, documentation, remarks, and keys.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { DESKTOP, axe, openPage, setUp } from "./harness.mjs";

const site = setUp({ before, after });
const HEAD = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n";

const VALID = `${HEAD}  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
  replicas: 2`;

/** Opens the editor with a text and the cursor at its end. */
async function editorWith(t, text) {
  const page = await openPage(t, site, DESKTOP);
  await page.locator(".cm-editor").waitFor();
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(text);
  return page;
}

/** Returns the lines of the manifest, without the remarks beside them. */
const lines = (page) =>
  page.locator(".cm-line").evaluateAll((all) =>
    all.map((line) => {
      const text = line.cloneNode(true);
      text.querySelectorAll(".cm-remark").forEach((remark) => remark.remove());
      return text.textContent;
    }),
  );
const completions = (page) => page.getByRole("listbox", { name: "Completions" });

test("Ctrl+Space completes fields and values", async (t) => {
  const page = await editorWith(t, `${HEAD}  rep`);
  await page.keyboard.press("Control+Space");
  await completions(page).waitFor();
  assert.match(await completions(page).getByRole("option").first().innerText(), /replicas\s*integer/);
  await page.waitForTimeout(150);
  await page.keyboard.press("Enter");
  assert.equal((await lines(page)).at(-1), "  replicas: ");
  await page.keyboard.insertText("2\n  strategy:\n    type: R");
  await page.keyboard.press("Control+Space");
  await completions(page).waitFor();
  const values = await completions(page).getByRole("option").allInnerTexts();
  assert.deepEqual(values.map((text) => text.trim()).sort(), ["Recreate", "RollingUpdate"]);
  await page.keyboard.press("Escape");
  await completions(page).waitFor({ state: "detached" });
  assert.ok(await page.evaluate(() => document.activeElement.classList.contains("cm-content")), "Escape only closes the list");
  assert.deepEqual(page.problems, []);
});

test("a new list item offers its fields without a key", async (t) => {
  const page = await editorWith(t, `${HEAD}  template:\n    spec:\n      containers:\n      `);
  await page.keyboard.type("- ");
  await completions(page).waitFor();
  assert.ok((await completions(page).getByRole("option").allInnerTexts()).some((text) => /^image\s*string/.test(text.trim())));
});

test("the documentation of a field is shown on hover and by a key", async (t) => {
  const page = await editorWith(t, VALID);
  const docs = page.locator(".cm-docs");
  // The texts are loaded shortly after the page is drawn.
  const isLoaded = () => performance.getEntriesByType("resource").some(({ name, responseEnd }) => /documentation-.*\.json/.test(name) && responseEnd > 0);
  await page.waitForFunction(isLoaded);
  await page.waitForTimeout(300);
  for (const key of ["F1", "Alt+h"]) {
    await page.keyboard.press(key);
    await docs.waitFor();
    assert.match(await docs.innerText(), /spec\.replicas integer\s+Number of desired pods/);
    await page.keyboard.press("Escape");
    await docs.waitFor({ state: "detached" });
    assert.ok(await page.evaluate(() => document.activeElement.classList.contains("cm-content")));
  }
  await page.keyboard.press("F1");
  await docs.waitFor();
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("F1");
  await page.getByText("replicas", { exact: true }).first().hover();
  await docs.waitFor();
  assert.deepEqual(page.problems, []);
});

test("a field that is not simulated has a remark, which stays when the whole text is replaced", async (t) => {
  const text = VALID.replace("spec: {containers", "spec: {schedulerName: volcano, containers");
  const page = await editorWith(t, text);
  const remark = page.locator(".cm-remark", { hasText: "not simulated" });
  await remark.waitFor();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(text.replace("replicas: 2", "replicas: 4"));
  await page.waitForTimeout(600);
  assert.equal(await remark.count(), 1);
});

test("Strip removes the fields that the server sets, and can be undone", async (t) => {
  const text = VALID.replace("  name: web", "  uid: a\n  name: web # ours\n  generation: 2") + "\nstatus: {replicas: 2}";
  const page = await editorWith(t, text);
  const strip = page.getByRole("button", { name: "Strip", exact: true });
  await strip.waitFor();
  assert.deepEqual(await axe(page), []);
  await strip.focus();
  await page.keyboard.press("Enter");
  await strip.waitFor({ state: "detached" });
  const stripped = VALID.replace("name: web", "name: web # ours");
  assert.deepEqual(await lines(page), [...stripped.split("\n"), ""]);
  assert.ok(await page.evaluate(() => document.activeElement.classList.contains("cm-content")), "the editor has the focus");
  await page.keyboard.press("Control+z");
  await strip.waitFor();
  assert.equal((await lines(page)).at(-1), "status: {replicas: 2}");
  assert.deepEqual(page.problems, []);
});

test("Tab indents; after Escape, it leaves the editor", async (t) => {
  const page = await editorWith(t, "a:\nb: 1");
  await page.keyboard.press("Tab");
  assert.equal((await lines(page)).at(-1), "  b: 1");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  assert.ok(!(await page.evaluate(() => document.activeElement.classList.contains("cm-content"))));
});

test("a click on the number of problems moves to the first one", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText("\nspec2: 1\n");
  await page.keyboard.press("Control+Home");
  await page.locator(".manifest .leave-hint").waitFor();
  await page.getByRole("button", { name: "Draft, 1 problem" }).click();
  const box = await page.locator(".cm-problem").first().boundingBox();
  const panel = await page.locator(".manifest").boundingBox();
  assert.ok(box.y > panel.y && box.y + box.height < panel.y + panel.height, "the problem is in sight");
  assert.ok(await page.getByRole("button", { name: "Apply", exact: true }).isDisabled());
});
