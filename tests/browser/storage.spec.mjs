// Saved experiments: reloads, several tabs, and a storage that is full, forbidden or damaged.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { newContext, openPage, readSaved, setUp } from "./harness.mjs";

const site = setUp({ before, after });
const chooser = (page) => page.locator(".top [aria-haspopup]").first();
const experiment = (page) => page.locator(".experiment-name").innerText();
const button = (page, name) => page.getByRole("button", { name, exact: true });
const available = (page) => page.locator(".ruler .count-label b").first().innerText();
const clock = (page) => page.getByRole("timer").innerText();

async function startScenario(page, title) {
  await chooser(page).click();
  await page.locator("dialog.experiments .pick", { hasText: title }).first().click();
  await page.locator("#stage").focus();
}

/** Moves to a moment before the last two actions of the scenario. */
async function moveNearEnd(page) {
  await page.keyboard.press("End");
  await page.keyboard.press(",");
  await page.keyboard.press(",");
}

test("a reload restores the moment, the branches and the draft", async (t) => {
  const page = await openPage(t, site);
  await startScenario(page, "Update the image");
  await moveNearEnd(page);
  await page.keyboard.press("f");
  await page.keyboard.press(".");
  const before = [await clock(page), await available(page)];
  const { branches, current, draft } = await readSaved(page);
  assert.deepEqual([branches.length, current], [2, 1]);
  await page.reload();
  await chooser(page).waitFor();
  assert.deepEqual([await clock(page), await available(page)], before);
  const restored = await readSaved(page);
  assert.deepEqual([restored.branches, restored.current, restored.draft], [branches, current, draft]);
  assert.deepEqual(page.problems, []);
});

test("branches keep their numbers after a reload", async (t) => {
  const page = await openPage(t, site);
  await startScenario(page, "Update the image");
  await moveNearEnd(page);
  await page.keyboard.press("f");
  await page.locator("#branches", { hasText: "Branch 2" }).waitFor();
  await page.keyboard.press("f");
  await page.locator("#branches", { hasText: "Branch 3" }).waitFor();
  await page.keyboard.press("/");
  await page.locator("#terminal-line").fill("kubectl scale deployment/nginx-deployment --replicas=5");
  await page.locator("#terminal-line").press("Enter");
  const rows = async () => {
    await page.locator("#branches").click();
    const texts = await page.getByRole("menuitemradio").allInnerTexts();
    await page.keyboard.press("Escape");
    return texts;
  };
  // Deletes branch 2. Its number is not used again.
  await page.locator("#branches").click();
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Delete");
  const before = await rows();
  assert.equal(before.length, 2);
  assert.match(before[1], /^Branch 3, from \d+:\d\d: scale --replicas=5$/);
  await page.reload();
  await chooser(page).waitFor();
  assert.deepEqual(await rows(), before);
  assert.match(await page.locator("#branches").innerText(), /Branch 3/);
  await page.locator("#stage").focus();
  await page.keyboard.press("f");
  await page.locator("#branches", { hasText: "Branch 4" }).waitFor();
  assert.deepEqual(page.problems, []);
});

test("a second tab has its own experiment, and can reopen and delete others", async (t) => {
  const context = await newContext(t, site);
  const page = await openPage(t, site, { context });
  await startScenario(page, "Recreate");
  await moveNearEnd(page);
  const second = await openPage(t, site, { context, isFirstVisit: true });
  await chooser(second).waitFor();
  assert.match(await second.locator(".notice").innerText(), /Your last experiment: Recreate/);
  await startScenario(second, "Create a Deployment");
  await chooser(second).click();
  const row = second.locator("dialog.experiments section:first-of-type .pick", { hasText: "Recreate" });
  await row.click();
  assert.equal(await experiment(second), "Recreate");
  assert.equal(await clock(second), await clock(page));
  await chooser(second).click();
  await second.getByRole("button", { name: "Delete Create a Deployment" }).click();
  await second.getByRole("button", { name: "Delete Create a Deployment" }).waitFor({ state: "detached" });
  await second.getByRole("button", { name: "Bring back Create a Deployment" }).click();
  await second.locator("dialog.experiments .saved .pick", { hasText: "Create a Deployment" }).click();
  assert.equal(await experiment(second), "Create a Deployment");
});

test("a duplicated tab has a copy of the experiment", async (t) => {
  const page = await openPage(t, site);
  await startScenario(page, "Recreate");
  const [copy] = await Promise.all([page.waitForEvent("popup"), page.evaluate(() => void window.open(location.href))]);
  await chooser(copy).waitFor();
  assert.equal(await experiment(copy), "Recreate");
  const id = (tab) => tab.evaluate(() => sessionStorage.getItem("rollscope.tab"));
  assert.notEqual(await id(copy), await id(page));
});

test("after a new experiment, the last one can be brought back", async (t) => {
  const page = await openPage(t, site);
  await startScenario(page, "Recreate");
  await moveNearEnd(page);
  const before = await clock(page);
  await chooser(page).click();
  await button(page, "New experiment").click();
  assert.equal(await clock(page), "0:00");
  await button(page, "Bring it back").click();
  assert.deepEqual([await experiment(page), await clock(page)], ["Recreate", before]);
});

test("with a full storage, the page says so, works, and can save files", async (t) => {
  const page = await openPage(t, site);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await startScenario(page, "Recreate");
  const alert = page.locator(".notice[role=alert]");
  assert.match(await alert.innerText(), /Nothing is saved[\s\S]*is full/);
  const [download] = await Promise.all([page.waitForEvent("download"), alert.getByRole("button", { name: "Save as file" }).click()]);
  assert.equal(download.suggestedFilename(), "recreate.yaml");
  await moveNearEnd(page);
  assert.equal(await alert.count(), 1);
  await startScenario(page, "Adoption");
  await chooser(page).click();
  await page.locator("dialog.experiments section:first-of-type .pick", { hasText: "Recreate" }).click();
  assert.equal(await experiment(page), "Recreate");
});

test("without browser storage, the page says so and still works", async (t) => {
  const context = await newContext(t, site);
  await context.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(window, name, {
        get: () => {
          throw new DOMException("forbidden", "SecurityError");
        },
      });
    }
  });
  const page = await openPage(t, site, { context });
  await startScenario(page, "Recreate");
  assert.match(await page.locator(".notice[role=alert]").innerText(), /does not let this page store/);
  await page.keyboard.press("End");
  assert.equal(await available(page), "4");
});

test("a damaged experiment is set aside and can be downloaded", async (t) => {
  const page = await openPage(t, site, { saved: "{no" });
  const alert = page.locator(".notice[role=alert]");
  assert.match(await alert.innerText(), /cannot be read/);
  const [download] = await Promise.all([page.waitForEvent("download"), alert.getByRole("button", { name: "Download it" }).click()]);
  assert.equal(download.suggestedFilename(), "rollscope-broken.json");
  assert.equal(await page.evaluate(() => localStorage.getItem("rollscope.damaged.test")), "{no");
  await alert.getByRole("button", { name: "Go on" }).click();
  await startScenario(page, "Recreate");
});

test("after a crash of the module, the experiment can be downloaded and restored", async (t) => {
  const page = await openPage(t, site);
  await startScenario(page, "Recreate");
  await page.evaluate(() => dispatchEvent(new ErrorEvent("error", { error: new WebAssembly.RuntimeError("unreachable") })));
  const alert = page.locator(".shell-alert");
  assert.match(await alert.innerText(), /has stopped/);
  const [download] = await Promise.all([page.waitForEvent("download"), alert.getByRole("button", { name: "Download what was saved" }).click()]);
  assert.equal(download.suggestedFilename(), "rollscope-saved.yaml");
  await alert.getByRole("button", { name: "Reload" }).click();
  await chooser(page).waitFor();
  assert.equal(await experiment(page), "Recreate");
});
