// Choosing the release of Kubernetes on the stage: the replay, the notice about what differs, and what keeps the choice.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { WINDOWS, axe, moveToEnd, openPage, readSaved, savedExperiment, screenshot, setUp } from "./harness.mjs";

const site = setUp({ before, after });

const scenario = readFileSync(new URL("../conformance/releases/scenarios/min-ready-seconds.yaml", import.meta.url), "utf8");
/** At 0:17, 1.36 has counted three Pods as available, and 1.33 one. */
const saved = savedExperiment({ scenario, seconds: 17, draft: "" });

/** @param {import("playwright-core").Page} page */
const chooser = (page) => page.getByRole("combobox", { name: "Release of Kubernetes" });

/**
 * Returns the release of each saved branch.
 * @param {import("playwright-core").Page} page
 */
async function savedReleases(page) {
  /** @type {{branches: {scenario: string}[]}} */
  const { branches } = await readSaved(page);
  return branches.map((branch) => JSON.parse(branch.scenario).cluster.release);
}

for (const [name, size] of Object.entries(WINDOWS)) {
  test(`a switch replays the experiment and says what differs, at ${name}`, async (t) => {
    const page = await openPage(t, site, { ...size, saved, panels: ["why"], theme: name === "390x844" ? "dark" : "light" });
    assert.equal(await chooser(page).inputValue(), "1.36");
    await screenshot(page, `releases-before-${name}`);
    await chooser(page).selectOption("1.33");
    const notice = page.locator(".release-change");
    assert.match(await notice.innerText(), /^Kubernetes 1\.33 instead of 1\.36\. The numbers of Pods first differ at 0:11\. The rollout is complete at/);
    assert.match(await page.locator(".why").innerText(), /minReadySeconds is over for 2 Pods .* looks again at 0:22/);
    assert.equal(await page.locator('.legend [data-state="ready"]').textContent(), "3 ready (number = rest of minReadySeconds)");
    await screenshot(page, `releases-switched-${name}`);
    assert.deepEqual(await axe(page), []);
    await notice.locator("summary").click();
    assert.match(await notice.innerText(), /In 1\.36, but not in 1\.33[^]*status\.terminatingReplicas/);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), size.width);
    // The list covers a part of the stage, and so of some of its buttons.
    assert.deepEqual(await axe(page, { rules: { "target-size": { enabled: false } } }), []);
    await screenshot(page, `releases-differences-${name}`);
  });
}

test("arrow keys leave one new branch, and each branch keeps its release", async (t) => {
  const page = await openPage(t, site, { saved });
  await chooser(page).focus();
  for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press("ArrowDown");
  assert.match(await page.locator(".release-change").innerText(), /^Kubernetes 1\.33 instead of 1\.36\./);
  assert.deepEqual(await savedReleases(page), [undefined, "1.33"]);

  await page.locator("#branches").click();
  await page.getByRole("menuitemradio", { name: /Branch 1, Kubernetes 1\.36/ }).click();
  assert.equal(await chooser(page).inputValue(), "1.36");
  await chooser(page).selectOption("1.31");
  await page.reload();
  assert.equal(await chooser(page).inputValue(), "1.31");
  assert.deepEqual(await savedReleases(page), [undefined, "1.33", "1.31"]);
  await moveToEnd(page);
  assert.match(await page.locator(".conditions").innerText(), /NewReplicaSetAvailable/);
});

test("a new experiment has the newest release, and 1.15 says whose controllers it has", async (t) => {
  const page = await openPage(t, site, { saved });
  await page.getByRole("button", { name: "Scenarios", exact: true }).click();
  await page.getByRole("button", { name: "New experiment" }).click();
  await page.locator(".stage .ahead").waitFor();
  assert.equal(await chooser(page).inputValue(), "1.37");
  await chooser(page).selectOption("1.15");
  assert.match(await page.locator(".stage").innerText(), /The controllers are those of 1\.31/);
  assert.equal(await page.locator("#branches").count(), 0);
});

test("a link keeps its release, and the notice speaks Chinese", async (t) => {
  const link = readFileSync(new URL("../links/s1-release.txt", import.meta.url), "utf8").split("\n")[0];
  const page = await openPage(t, site, { path: link, width: 1280, height: 720 });
  assert.equal(await chooser(page).inputValue(), "1.33");
  await chooser(page).selectOption("1.31");
  await page.locator(".top select").selectOption("zh-CN");
  await page.locator(".release-change summary").click();
  assert.match(await page.locator(".release-change").innerText(), /^已从 Kubernetes 1\.33 换到 1\.31。[^]*失联的节点/);
  await screenshot(page, "releases-chinese");
});
