// The stage: Pods in any number, by node and as a table; details; paper, projectors and narrow pages.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { DESKTOP, WINDOWS, axe, openPage, screenshot, setUp, showPanel } from "./harness.mjs";

const site = setUp({ before, after });
const available = (page) => page.locator(".ruler .count-label b").first().innerText();
/** Whether the stage is wider than the page. */
const isTooWide = (page) => page.evaluate(() => [...document.querySelectorAll("#stage, #stage > :not(.sr)")].some((part) => part.getBoundingClientRect().right > innerWidth + 1));
const show = (page, grouping) => page.locator(".stage .segments label", { hasText: grouping }).click();

/** Runs axe-core and leaves out other panels, which have their own tests. */
const stageFindings = async (page) => (await axe(page)).filter((finding) => !/failure|terminal|records|notice/.test(finding));

async function run(page, command) {
  const line = page.getByRole("combobox", { name: "kubectl command" });
  await showPanel(page, "kubectl");
  await line.fill(command);
  await line.press("Enter");
}

/** Creates a Deployment and waits until all Pods are available. */
async function deploy(t, replicas, size = DESKTOP) {
  const page = await openPage(t, site, size);
  await run(page, `kubectl create deployment web --image=nginx:1.7.9 --replicas=${replicas}`);
  await page.locator(".stage").focus();
  for (let count = 0; count < 200 && (await available(page)).replace(",", "") !== String(replicas); count += 1) {
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press(".");
  }
  assert.equal((await available(page)).replace(",", ""), String(replicas));
  // The terminal has long lines, which are not tested here.
  if (size.width < 1344) await showPanel(page, "Why");
  return page;
}

test("the legend counts the Pods in each state, and marks them", async (t) => {
  const page = await deploy(t, 3);
  const entry = (state) => page.locator(`.legend [data-state="${state}"]`);
  assert.match(await entry("available").innerText(), /3\s+available/);
  assert.equal(await page.locator('.pods [data-state="available"]').count(), 3);
  assert.equal(await entry("pull").count(), 0, "it lists only the states that there are");
  await run(page, "kubectl set image deployment/web nginx=nginx:1.91");
  await page.locator(".stage").focus();
  for (let count = 0; count < 40 && (await page.locator('.pods [data-state="pull"]').count()) === 0; count += 1) await page.keyboard.press(".");
  assert.match(await entry("pull").innerText(), /1\s+image pull fails/);
  await entry("pull").click();
  assert.equal(await entry("pull").getAttribute("aria-pressed"), "true");
  await screenshot(page, "stage-marked");
});

test("the details of a Pod tell why it exists and when it would be deleted", async (t) => {
  const page = await deploy(t, 3);
  const lane = page.getByRole("listbox", { name: "Pods of 1.7.9" });
  await lane.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await page.locator(".pod-card").waitFor();
  await page.keyboard.press("Enter");
  const sheet = page.getByRole("region", { name: /^Pod web-/ });
  await sheet.waitFor();
  const text = await sheet.innerText();
  assert.match(text, /Why it exists/);
  assert.match(text, /The ReplicaSet controller created .* of 1\.7\.9/);
  assert.match(text, /It would be deleted first\.|[12] of 3 would be deleted before it\./);
  assert.match(text, /kind: Pod/);
  assert.match(text, /Ready/);
  await screenshot(page, "stage-pod");
  assert.deepEqual(await stageFindings(page), []);
  await page.keyboard.press("Escape");
  await sheet.waitFor({ state: "hidden" });
  assert.equal(await page.evaluate(() => document.activeElement.getAttribute("role")), "listbox");
});

test("the details of a ReplicaSet lead to the moment when it was created", async (t) => {
  const page = await deploy(t, 3);
  await page.locator(".lane .name button").first().click();
  const set = page.locator(".panel.detail", { hasText: "ReplicaSet web-" });
  await set.waitFor();
  assert.match(await set.innerText(), /Why it exists[\s\S]*created 1\.7\.9 with 3 Pods/);
  assert.match(await set.innerText(), /Owner\s+Deployment web/);
  // The panel covers neither the stage nor the chart, and the clock runs on.
  const [panel, stage] = [await set.boundingBox(), await page.locator("main.stage").boundingBox()];
  assert.ok(panel.x >= stage.x + stage.width, "the details are beside the stage");
  const clock = await page.getByRole("timer").innerText();
  await set.getByRole("button", { name: /^Go to/ }).first().click();
  assert.notEqual(await page.getByRole("timer").innerText(), clock);
  await page.keyboard.press("Escape");
  await page.locator(".stage h2 button").click();
  assert.match(await page.getByRole("region", { name: "Deployment web", exact: true }).innerText(), /kind: Deployment/);
});

test("grouped by node, the stage tells which node is cordoned, and arrow keys reach every Pod", async (t) => {
  const page = await deploy(t, 6);
  await run(page, "kubectl cordon node-2");
  await show(page, "Node");
  const rows = page.locator(".node-row");
  assert.equal(await rows.count(), 3);
  assert.match(await rows.nth(1).innerText(), /node-2[\s\S]*cordoned/);
  const group = page.getByRole("listbox", { name: "Pods of 1.7.9 on node-2" });
  await group.focus();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: /^Pod web-/ }).waitFor();
  await page.keyboard.press("Escape");
  assert.deepEqual(await stageFindings(page), []);
});

test("the table has the same numbers as the stage, and can list single Pods", async (t) => {
  const page = await deploy(t, 4);
  assert.match(await page.locator(".sr table.stage-table").innerText(), /Together/);
  await show(page, "Table");
  await page.getByRole("button", { name: /Show the Pods one by one/ }).click();
  assert.equal(await page.locator("table.stage-table").nth(1).locator("tbody tr").count(), 4);
  await page.getByRole("searchbox", { name: "Only those with" }).fill("node-1");
  assert.ok((await page.locator("table.stage-table").nth(1).locator("tbody tr").count()) < 4);
  // axe-core finds rows too small that are partly scrolled below the legend.
  const findings = (await stageFindings(page)).filter((finding) => !/^target-size.*(\.stage-table|th\[scope="row"\])/.test(finding));
  assert.deepEqual(findings, []);
  await page.locator("table.stage-table").nth(1).getByRole("button").first().click();
  await page.getByRole("region", { name: /^Pod web-/ }).waitFor();
});

for (const [name, size] of Object.entries(WINDOWS)) {
  test(`a thousand Pods are few elements, and the keyboard reaches each, at ${name}`, async (t) => {
    const page = await deploy(t, 1000, size);
    assert.ok(!(await isTooWide(page)), "the page scrolls sideways");
    assert.equal(await page.locator('.tiles [data-state="available"]').getAttribute("data-count"), "1000");
    assert.ok((await page.locator(".stage *").count()) < 400);
    assert.equal(await available(page), "1,000");
    await page.getByRole("listbox", { name: "Pods of 1.7.9" }).focus();
    await page.keyboard.press("End");
    assert.equal(await page.locator('.pods [role="option"]').getAttribute("aria-posinset"), "1000");
    const labels = await page.locator(".ruler .axis span").evaluateAll((spans) => spans.map((span) => span.getBoundingClientRect()).map(({ left, right }) => [left, right]));
    labels.sort((a, b) => a[0] - b[0]);
    assert.ok(labels.every(([left], index) => index === 0 || left >= labels[index - 1][1]), "labels of the axis touch");
    await screenshot(page, `stage-thousand-${name}`);
    assert.deepEqual(await stageFindings(page), []);
  });
}

test("while time runs fast only the first Events are drawn, and all panels catch up afterwards", async (t) => {
  const page = await openPage(t, site, DESKTOP);
  const hasRows = (count) => page.waitForFunction((count) => document.querySelectorAll(".record").length === count, count);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  // This image cannot be pulled, so time does not stop by itself.
  await run(page, "kubectl create deployment web --image=nginx:1.91 --replicas=150");
  await page.locator("select.speed").first().selectOption("3");
  await page.locator(".btn.play").click();
  await hasRows(10);
  await run(page, "kubectl set image deployment/web nginx=nginx:1.9.1");
  await page.locator(".notice", { hasText: "Nothing more " }).first().waitFor();
  await hasRows(100);
  assert.equal(await available(page), "150");
  assert.match(await page.locator(".lane .sum").first().textContent(), /^150 Pods, all available/);
  assert.deepEqual(await page.locator(".stage-table tfoot td").allTextContents(), ["150", "150", "150", "150", "0"]);
  assert.match(await page.locator(".why-head").innerText(), /complete/);
  assert.deepEqual(page.problems, []);
});

test("at the highest speed, an update of a thousand Pods plays to its end and stops there", async (t) => {
  const page = await deploy(t, 1000, DESKTOP);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.locator("select.speed").first().selectOption("max");
  await run(page, "kubectl set image deployment/web nginx=nginx:1.9.1");
  await page.locator(".btn.play").click();
  await page.locator(".notice", { hasText: "Nothing more " }).first().waitFor();
  await page.getByRole("listbox", { name: "Pods of 1.9.1" }).locator('[data-state="available"][data-count="1000"]').waitFor();
  await page.locator(".why-head", { hasText: "complete" }).waitFor();
  assert.match(await page.locator(".clock .count").innerText(), /^action (\d+) of \1$/);
  assert.match(await page.getByRole("timer").innerText(), /^0:05$/);
  assert.deepEqual(page.problems, []);
});

test("the projector size makes everything larger", async (t) => {
  const page = await deploy(t, 3);
  await page.evaluate(() => document.documentElement.setAttribute("data-size", "projector"));
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize), "19.2px");
  assert.ok(!(await isTooWide(page)));
  await screenshot(page, "stage-projector");
});

test("a printed page has the stage, Why and the conditions, but no controls", async (t) => {
  const page = await deploy(t, 3);
  await page.emulateMedia({ media: "print" });
  for (const shown of [".ruler", ".lane", ".why", ".conditions"]) assert.ok(await page.locator(shown).first().isVisible(), shown);
  for (const hidden of [".manifest", ".terminal", ".steps", ".stage .segments"]) assert.ok(!(await page.locator(hidden).first().isVisible()), hidden);
  await screenshot(page, "stage-print");
});

test("at 400 % zoom, the page does not scroll sideways", async (t) => {
  const page = await deploy(t, 25, { width: 320, height: 256 });
  assert.ok(!(await isTooWide(page)));
  for (const grouping of ["Node", "ReplicaSet"]) {
    await show(page, grouping);
    assert.ok(!(await isTooWide(page)), grouping);
  }
});

test("of twelve ReplicaSets, those without Pods share a lane", async (t) => {
  const page = await deploy(t, 6);
  for (let version = 1; version <= 11; version += 1) {
    await run(page, `kubectl set image deployment/web nginx=nginx:2.${version}`);
    await page.locator(".stage").focus();
    await page.keyboard.press("End");
  }
  const emptySets = page.getByRole("region", { name: "ReplicaSets without Pods" });
  // revisionHistoryLimit keeps ten old ones.
  assert.equal(await emptySets.getByRole("button").count(), 10);
  assert.equal(await page.locator("section.lane").count(), 2);
  const more = await page.evaluate(() => getComputedStyle(document.querySelector(".legend .more")).visibility);
  assert.equal(more, "hidden", "everything is in sight");
  assert.deepEqual(await stageFindings(page), []);
  await screenshot(page, "stage-12-replica-sets");
  await emptySets.getByRole("button", { name: /2\.2/ }).click();
  await page.locator(".panel.detail", { hasText: "ReplicaSet web-" }).waitFor();
});
