// Shared by all browser tests: the published page on a static server, Chromium, and a list of the browser's complaints.
//
//   import { after, before, test } from "node:test";
//   import { axe, openPage, setUp } from "./harness.mjs";
//
//   const site = setUp({ before, after });
//   test("…", async (t) => {
//     const page = await openPage(t, site);
//     …
//     assert.deepEqual(page.problems, []);
//   });
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";

import { serveFolder } from "./server.mjs";

// The packages are installed in `web`.
const require = createRequire(new URL("../../web/package.json", import.meta.url));
const { chromium } = require("playwright-core");
const axeSource = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");

const root = resolve(import.meta.dirname, "../..");
const TIMEOUT_MS = 15_000;
const BROWSERS = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"];
const FLAGS = [
  "--no-sandbox", // Chromium has no sandbox for root, as on build machines.
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--process-per-site", // See `newPage`.
];

export const WINDOWS = {
  "1440x900": { width: 1440, height: 900 },
  "1024x768": { width: 1024, height: 768 },
  "390x844": { width: 390, height: 844 },
};
export const DESKTOP = WINDOWS["1440x900"];
export const PHONE = WINDOWS["390x844"];

const PANELS = ["failures", "kubectl", "why", "events", "manifest"];
const source = (name) => readFileSync(join(root, "web/src", name), "utf8");
/** A new experiment in which the typing mistake of the documentation, nginx:1.91, cannot be pulled. */
const EMPTY_EXPERIMENT = emptyExperiment({});
/** The same with the simple kubelet, and nodes without capacity. */
export const SIMPLE_EXPERIMENT = emptyExperiment({ nodes: 3, kubelet: undefined, initContainers: undefined });

let sharedSite;

/** Starts the server and the browser before the tests, and stops them afterwards. All files in one process share them. */
export function setUp({ before, after }) {
  if (sharedSite) return sharedSite;
  const site = (sharedSite = {});
  before(async () => {
    const folder = resolve(root, process.env.ROLLSCOPE_DIST ?? "dist");
    assert.ok(existsSync(join(folder, "index.html")), `${folder} has no page: run cargo xtask build`);
    site.server = await serveFolder(folder);
    site.url = site.server.url;
    site.modules = readdirSync(folder).filter((name) => name.endsWith(".wasm"));
    const executablePath = process.env.CHROME ?? BROWSERS.find((path) => existsSync(path));
    assert.ok(executablePath, "no Chromium: install one, or set the environment variable CHROME to its path");
    site.browser = await chromium.launch({ executablePath, args: FLAGS, headless: true });
  });
  after(async () => {
    await site.browser?.close();
    await site.server?.close();
  });
  return site;
}

/**
 * Returns a browser context with an empty storage. It closes with the test. Unless it `keepsOffline`, it has no service workers, like a page
 * over plain http. Otherwise each test would download the whole release once more.
 */
export async function newContext(t, site, { keepsOffline = false } = {}) {
  const context = await site.browser.newContext({ reducedMotion: "reduce" });
  t.after(() => context.close());
  if (!keepsOffline) await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
  return context;
}

/**
 * Returns a tab with an empty storage. It closes with the test.
 *
 * A new context would start a process and compile the Wasm modules again, which takes longer than most tests. So tests take turns in one
 * context, in which an idle tab keeps the process and the compiled modules alive. Tests that grant permissions, go offline or
 * count downloads need `newContext` instead.
 */
export async function newPage(t, site) {
  site.idleTab ??= await openIdleTab(site);
  const isInUse = site.idleTab.context().pages().length > 1;
  if (isInUse) return (await newContext(t, site)).newPage();
  await site.idleTab.evaluate(() => localStorage.clear());
  const page = await site.idleTab.context().newPage();
  t.after(() => page.close());
  return page;
}

async function openIdleTab(site) {
  const tab = await (await newContext({ after: () => {} }, site)).newPage();
  await tab.goto(new URL("licenses.txt", site.url).href);
  await tab.evaluate(async (names) => {
    globalThis.modules = await Promise.all(names.map((name) => WebAssembly.compileStreaming(fetch(name))));
  }, site.modules);
  return tab;
}

/**
 * Opens the page with an empty storage and waits until the app is drawn.
 *
 * By default there is an empty experiment with the first manifest, and all panels are open; where only one fits, this is the manifest.
 * `saved` is the text of another experiment that the tab has saved, and `panels` are other open panels. With `isFirstVisit`, nothing is
 * saved. `context` opens another tab beside earlier ones. `path` is relative to the site, so that "#fragment" works. `page.problems` collects
 * console errors, exceptions, failed requests, and requests to other hosts.
 */
export async function openPage(t, site, options = {}) {
  const { context, isFirstVisit = false, path = "", width = 1280, height = 800, theme = "light" } = options;
  const saved = options.saved ?? (isFirstVisit ? undefined : EMPTY_EXPERIMENT);
  const page = await (context?.newPage() ?? newPage(t, site));
  page.setDefaultTimeout(TIMEOUT_MS);
  page.problems = watchProblems(page, site.url);
  waitForDrawing(page);
  await page.addInitScript(trackTimers);
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ colorScheme: theme });
  if (!isFirstVisit) await page.addInitScript(openPanels, options.panels ?? PANELS);
  if (saved !== undefined) await page.addInitScript(restoreTab, saved);
  await page.goto(new URL(path, site.url).href);
  await page.waitForFunction(() => !document.getElementById("shell-status"));
  await page.evaluate(nextTasks);
  return page;
}

/**
 * Makes all actions of the user wait until the page is drawn, because tests read it right afterwards. Yew draws at once if it can, but lets
 * the browser handle events in between if that takes longer.
 */
function waitForDrawing(page) {
  const extend = (object, names, pageOf) => {
    for (const name of names) {
      const act = object[name];
      if (act.waits) continue;
      object[name] = async function (...options) {
        const result = await act.apply(this, options);
        // This fails if the action leaves the page.
        await pageOf(this).evaluate(nextTasks).catch(() => {});
        return result;
      };
      object[name].waits = true;
    }
  };
  extend(page.keyboard, ["press", "type", "insertText"], () => page);
  extend(page.mouse, ["move", "down", "up"], () => page);
  const locators = Object.getPrototypeOf(page.locator("body"));
  extend(locators, ["check", "click", "fill", "press", "selectOption", "uncheck"], (locator) => locator.page());
}

/** Keeps a set of the timers without a delay that are still to fire. Yew continues to draw in such a timer. */
function trackTimers() {
  const { setTimeout, clearTimeout } = globalThis;
  const pending = (globalThis.pendingTimers = new Set());
  globalThis.setTimeout = (callback, delay, ...rest) => {
    const id = setTimeout(() => (pending.delete(id), callback(...rest)), delay);
    if (!delay) pending.add(id);
    return id;
  };
  globalThis.clearTimeout = (id) => (pending.delete(id), clearTimeout(id));
}

/** Lets three tasks pass, and more while the page is still drawing. */
async function nextTasks() {
  for (let tasks = 0; tasks < 3 || (tasks < 30 && globalThis.pendingTimers?.size); tasks += 1) await new Promise((done) => setTimeout(done));
}

/** Fills the storage before the page starts for the first time. After a reload, the page has saved the experiment itself. */
function restoreTab(text) {
  if (sessionStorage.getItem("rollscope.tab")) return;
  sessionStorage.setItem("rollscope.tab", "test");
  sessionStorage.setItem("rollscope.left", "1");
  localStorage.setItem("rollscope.experiment.test", text);
}

/** Fills the user's settings before the page starts for the first time. */
function openPanels(panels) {
  if (localStorage.getItem("rollscope.settings")) return;
  localStorage.setItem("rollscope.settings", JSON.stringify({ panels, has_played: true, has_applied: true }));
}

function emptyExperiment(settings) {
  const scenario = JSON.parse(source("first.json"));
  Object.assign(scenario.cluster, settings).images["nginx:1.91"] = { pull: "fails" };
  return savedExperiment({ scenario: JSON.stringify(scenario), seconds: 0, draft: source("first.yaml") });
}

/** Returns the text of a saved experiment with one branch, which was left at this second. */
export function savedExperiment({ scenario, seconds, draft }) {
  // Larger than any real number of steps, so that only `now` determines the restored moment.
  const moment = { steps: 2 ** 32 - 1, inputs: 2 ** 32 - 1 };
  return JSON.stringify({
    version: 1,
    name: "",
    about: "",
    example: "",
    shows_watch_list: false,
    is_first_visit: false,
    branches: [{ number: 1, scenario, now: seconds * 1e9, moment, forked_at: null }],
    current: 0,
    born: 1,
    draft,
    edit: null,
    history: [],
    grouping: "ReplicaSet",
    speed: 0,
  });
}

/** Returns a saved experiment with three Pods whose rollout is stuck since 0:20, because the image does not exist. It was left at this second. */
export function stuckExperiment(seconds) {
  const draft = source("first.yaml");
  const steps = [
    { at: "0s", apply: draft },
    { at: "20s", run: "kubectl set image deployment/nginx-deployment nginx=nginx:1.91" },
  ];
  const cluster = { nodes: 3, seed: 7, images: { "nginx:1.91": { pull: "fails" } } };
  const scenario = JSON.stringify({ scenario: "v1", name: "stuck", about: "A wrong image.", cluster, steps, until: `${seconds}s` });
  return savedExperiment({ scenario, seconds, draft });
}

/** Opens a panel by its name, unless it is visible. */
export async function showPanel(page, name) {
  const button = page.locator(".panel-names button", { hasText: name });
  if ((await button.getAttribute("aria-pressed")) === "false") await button.click();
}

/** Applies the manifest. */
export const apply = (page) => page.getByRole("button", { name: "Apply", exact: true }).click();

/** Waits until the future is known, then moves to its end. */
export async function moveToEnd(page) {
  await page.waitForFunction(() => !document.querySelector(".time .forecast").textContent.startsWith("Looking ahead"));
  await page.keyboard.press("End");
}

/** Returns the experiment that the page has saved. */
export const readSaved = (page) =>
  page.evaluate(() => JSON.parse(localStorage.getItem(`rollscope.experiment.${sessionStorage.getItem("rollscope.tab")}`)));

/** Saves a screenshot in `target/screenshots` if the environment variable SCREENSHOTS is set. */
export async function screenshot(page, name) {
  if (!process.env.SCREENSHOTS) return;
  const folder = resolve(root, "target/screenshots");
  mkdirSync(folder, { recursive: true });
  await page.screenshot({ path: join(folder, `${name}.png`) });
}

function watchProblems(page, url) {
  const problems = [];
  page.on("console", (message) => {
    if (message.type() === "error" || message.type() === "warning") problems.push(`console: ${message.text()}`);
  });
  page.on("pageerror", (error) => problems.push(`exception: ${error.message}`));
  page.on("requestfailed", (request) => {
    problems.push(`failed: ${request.url()} ${request.failure()?.errorText}`);
  });
  page.on("framenavigated", () => {
    // A reload aborts running requests, which is no problem.
    const kept = problems.filter((problem) => !problem.endsWith("net::ERR_ABORTED"));
    problems.splice(0, problems.length, ...kept);
  });
  page.on("request", (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith("http") && origin !== new URL(url).origin) problems.push(`foreign: ${request.url()}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
  });
  return problems;
}

/** Returns axe-core's findings for WCAG 2.2 AA, one line per element. `options` are those of `axe.run`. */
export async function axe(page, options = {}) {
  // The page's policy forbids foreign scripts, but not what Playwright evaluates.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(axeSource);
  const tags = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
  const violations = await page.evaluate(async (given) => (await globalThis.axe.run(document, given)).violations, {
    resultTypes: ["violations"],
    runOnly: { type: "tag", values: tags },
    ...options,
  });
  return violations.flatMap(({ id, help, nodes }) => nodes.map(({ target }) => `${id}: ${help} (${target.join(" ")})`));
}
