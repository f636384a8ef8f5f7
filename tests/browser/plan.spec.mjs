// The planner: its answer, dials, map and workers, and the way into an experiment.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { DESKTOP, PHONE, axe, newContext, openPage, readSaved, screenshot, setUp } from "./harness.mjs";

const site = setUp({ before, after });
const EXAMPLE = readFileSync(new URL("../../web/src/plan.yaml", import.meta.url), "utf8");
const DUMP = readFileSync(new URL("../plan/dump.yaml", import.meta.url), "utf8");

const verdict = (page) => page.locator(".plan-answer > .plan-verdict");
const says = (page, text) => verdict(page).filter({ hasText: text }).waitFor();
const isDone = (page) => page.locator('.plan-answer[aria-busy="false"]').waitFor();
const dial = (page, name) => page.getByRole("textbox", { name, exact: true });
const cell = (page, surge, unavailable) => page.getByRole("radio", { name: `maxSurge ${surge}, maxUnavailable ${unavailable}:` });

/** Opens the example with one start-up time, so that each strategy needs a single run. */
async function openPlan(t, options = {}) {
  const page = await openPage(t, site, { isFirstVisit: true, path: "#plan", ...DESKTOP, ...options });
  if (await page.locator(".plan-dials .head .btn").isVisible()) await page.locator(".plan-dials .head .btn").click();
  await page.locator("#dial-0").fill("50");
  await says(page, "12:00");
  await isDone(page);
  return page;
}

test("the planner loads nothing until it is opened, answers before all runs are done, and leaves the experiment alone", async (t) => {
  const page = await openPage(t, site, { isFirstVisit: true, ...DESKTOP });
  assert.equal(page.workers().filter((worker) => worker.url().includes("planner")).length, 0);
  await page.getByRole("button", { name: "Plan", exact: true }).click();
  await says(page, "Too slow for the CI job: it waits 5:00");
  assert.match(await page.locator(".plan-run h3").textContent(), /^\d+ of 200 runs$/);
  assert.ok(page.workers().some((worker) => worker.url().includes("planner")));
  await screenshot(page, "plan-example");
  await page.keyboard.press("Escape");
  assert.equal(await page.locator("#planner").isVisible(), false);
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Plan");
  assert.ok(await page.locator(".welcome").isVisible());
  assert.deepEqual(page.problems, []);
});

test("a dial moves the gauges, the limit and the fastest cell together, and a reload keeps it", async (t) => {
  const page = await openPlan(t);
  assert.deepEqual(await page.locator(".gauge-verdict b").allTextContents(), ["7:00 over the CI job", "2 above the 10 you need", "Room for 2 more", "9:10 under the deadline"]);
  assert.match(await page.locator(".strategy.fastest input").getAttribute("aria-label"), /maxUnavailable 2: .*the fastest that fits/);
  await page.getByRole("slider", { name: "Pods needed" }).press("ArrowRight");
  await page.locator('.strategy.fastest input[aria-label*="maxUnavailable 1:"]').waitFor();
  for (let presses = 0; presses < 5; presses += 1) await page.getByRole("slider", { name: "Timeout of the CI job" }).press("Shift+ArrowRight");
  await says(page, "It fits: 12:00");
  await page.reload();
  await says(page, "It fits: 12:00");
  assert.deepEqual([await dial(page, "The CI job waits").inputValue(), await dial(page, "Needed at all times").inputValue()], ["13:20", "11"]);
  await dial(page, "Nodes").fill("many");
  assert.match(await page.locator(".plan-dial .bad").textContent(), /want 1 to 100 nodes/);
  assert.deepEqual(page.problems, []);
});

test("arrows walk the map, and Enter opens a run that takes the time of its cell", async (t) => {
  const page = await openPlan(t);
  await cell(page, 1, 0).focus();
  for (const key of ["ArrowDown", "ArrowRight"]) await page.keyboard.press(key);
  assert.ok(await cell(page, 2, 1).isChecked());
  await says(page, "It fits: 4:30, and 11 of 12 stay available.");
  await page.keyboard.press("Enter");
  await page.locator(".time .forecast", { hasText: "5:30" }).waitFor();
  assert.equal(await page.locator(".clock > b").textContent(), "1:00");
  assert.match((await readSaved(page)).draft, /maxSurge: 2\s+maxUnavailable: 1/);
  await page.getByRole("button", { name: "Plan", exact: true }).click();
  await isDone(page);
  assert.match(await page.locator("#plan-editor").textContent(), /maxSurge: 1/);
  assert.deepEqual(page.problems, []);
});

test("a rollout that cannot start names the limit, the sum and a change that helps", async (t) => {
  const page = await openPlan(t, { theme: "dark" });
  await dial(page, "Free on each").fill("0.4 CPU");
  await says(page, "Cannot start, because no node has enough cpu left.");
  await isDone(page);
  assert.equal(await page.locator(".gauge").count(), 0);
  assert.match(await page.locator(".plan-stuck").textContent(), /0\/4 nodes are available: 4 Insufficient cpu\./);
  assert.equal(await page.locator(".plan-advice .ledger .sum").textContent(), "Missing0.5 − 0.40.1");
  assert.deepEqual(await axe(page), []);
  await screenshot(page, "plan-stuck");
  await page.getByRole("button", { name: "Try maxSurge 0, maxUnavailable 2" }).click();
  await page.locator(".gauge").first().waitFor();
});

test("a dump sets the dials, and a mistake names its line", async (t) => {
  const page = await openPage(t, site, { isFirstVisit: true, path: "#plan", ...DESKTOP });
  const open = (text) => page.locator("#planner input[type=file]").setInputFiles({ name: "a.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
  await open(DUMP);
  await page.locator(".plan-advice", { hasText: "A Pod is ready after 28 to 41 s, as measured from 2 Pods in the dump." }).waitFor();
  assert.equal(await dial(page, "Free on each").getAttribute("placeholder"), "differs by node");
  await open(EXAMPLE.replace("maxSurge", "maxSurg"));
  await says(page, "This cannot be planned.");
  assert.match(await page.locator(".plan-problems").textContent(), /^Line 10\./);
  await open(`${EXAMPLE}---\n${EXAMPLE.replaceAll("checkout", "idle").replace("replicas: 12", "replicas: 0")}`);
  await page.getByRole("combobox", { name: "Deployment" }).selectOption("idle");
  await says(page, "It has no replicas");
  assert.deepEqual(page.problems, []);
});

test("without workers, the page plans by itself", async (t) => {
  const context = await newContext(t, site);
  await context.addInitScript(() => delete globalThis.Worker);
  assert.deepEqual((await openPlan(t, { context })).problems, []);
});

test("the planner fits each window and passes axe, also in Chinese", async (t) => {
  for (const [name, options] of Object.entries({ desktop: DESKTOP, laptop: { width: 1280, height: 720, theme: "dark" }, phone: PHONE })) {
    const page = await openPlan(t, options);
    const overflows = (parts) => parts.filter((part) => part.scrollWidth > part.clientWidth).map((part) => part.className);
    assert.deepEqual(await page.locator(".planner, .plan, .plan-answer, .plan-advice").evaluateAll(overflows), [], name);
    assert.deepEqual(await axe(page), [], name);
    await screenshot(page, `plan-${name}`);
    await page.close();
  }
  const page = await openPlan(t);
  await page.keyboard.press("Escape");
  await page.locator("#language").selectOption("zh-CN");
  await page.getByRole("button", { name: "规划", exact: true }).click();
  await says(page, "对 CI 任务太慢：它只等 5:00，上线需要 12:00。");
  await page.locator(".plan-failure", { hasText: "镜像有问题" }).waitFor();
  await screenshot(page, "plan-chinese");
});
