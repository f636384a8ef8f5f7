// The service worker: the page without a network, updates, and several releases on one host.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, before, test } from "node:test";

import { newContext, openPage, readSaved, setUp, showPanel } from "./harness.mjs";
import { serveFolder } from "./server.mjs";

const site = setUp({ before, after });
const dist = resolve(import.meta.dirname, "../..", process.env.ROLLSCOPE_DIST ?? "dist");
const LINK = readFileSync(new URL("../compat/38878c3/links.txt", import.meta.url), "utf8").split("\n")[3];

/** Returns a folder that is served until the test ends or `goOffline` is called, and a browser context that keeps the page. */
async function newHost(t) {
  const folder = mkdtempSync(join(tmpdir(), "rollscope-host-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(dist, folder, { recursive: true });
  // Otherwise the HTTP cache could answer what the service worker misses.
  const server = await serveFolder(folder, { allowsCaching: false });
  t.after(() => server.close());
  const host = { ...site, url: server.url };
  return { folder, host, goOffline: server.close, context: await newContext(t, host, { keepsOffline: true }) };
}

/** Changes a release as the next build would: `index.html` and the name of the editor's script. Returns how to change the service worker. */
function changeFiles(folder) {
  const path = (name) => join(folder, name);
  const index = readFileSync(path("index.html"), "utf8");
  const [, editor] = /"editor.js":"([^"]+)"/.exec(index);
  renameSync(path(editor), path("editor-NEXT.js"));
  writeFileSync(path("index.html"), index.replaceAll(editor, "editor-NEXT.js").replace("<html", '<html data-release="next"'));
  return () => {
    const [first, ...source] = readFileSync(path("service-worker.js"), "utf8").split("\n");
    const release = JSON.parse(/^const RELEASE = (.*);$/.exec(first)[1]);
    delete release.files[editor];
    for (const name of ["index.html", "editor-NEXT.js"]) {
      release.files[name] = `sha256-${createHash("sha256").update(readFileSync(path(name))).digest("base64")}`;
    }
    writeFileSync(path("service-worker.js"), [`const RELEASE = ${JSON.stringify({ ...release, name: "next" })};`, ...source].join("\n"));
  };
}

const isKept = (page) => page.waitForFunction(() => navigator.serviceWorker.controller !== null);
const newReleaseWaits = async () => {
  const registration = await navigator.serviceWorker.getRegistration();
  while (!registration.waiting) await new Promise((done) => setTimeout(done, 50));
};
const isNext = (page) => page.evaluate(() => document.documentElement.dataset.release === "next");
const editor = (page) => page.locator(".cm-editor");

test("after the first visit, the page works without a network", async (t) => {
  const { host, goOffline, context } = await newHost(t);
  const first = await openPage(t, host, { context, panels: ["kubectl"] });
  await isKept(first);
  await goOffline();
  // Its script was not needed before.
  await showPanel(first, "Manifest");
  await editor(first).waitFor();
  const second = await openPage(t, host, { context, path: "#scenario/frontend" });
  await editor(second).waitFor();
  await second.reload();
  await editor(second).waitFor();
  assert.deepEqual([...first.problems, ...second.problems], []);
});

test("a link opens without a network, in the page and as a figure", async (t) => {
  const { host, goOffline, context } = await newHost(t);
  await isKept(await openPage(t, host, { context, isFirstVisit: true }));
  await goOffline();
  const page = await openPage(t, host, { context, isFirstVisit: true, path: LINK });
  await page.reload();
  assert.equal(await page.getByRole("timer").innerText(), "0:09");
  await page.goto(`${host.url}embed.html${LINK}`);
  await page.locator("#clock", { hasText: "0:09" }).waitFor();
  assert.deepEqual(page.problems, []);
});

test("the planner and its workers start without a network", async (t) => {
  const { host, goOffline, context } = await newHost(t);
  await isKept(await openPage(t, host, { context, isFirstVisit: true }));
  await goOffline();
  const page = await openPage(t, host, { context, isFirstVisit: true, path: "#plan" });
  await page.locator(".gauge").first().waitFor();
  assert.ok(page.workers().some((worker) => worker.url().includes("planner")));
  assert.deepEqual(page.problems, []);
});

test("a new release waits for open tabs, then takes over without losing the experiment", async (t) => {
  const { folder, host, context } = await newHost(t);
  const first = await openPage(t, host, { context, panels: ["kubectl"] });
  await isKept(first);
  // Starts a branch.
  await first.keyboard.press("f");
  const { branches, draft } = await readSaved(first);
  changeFiles(folder)();

  // Opening a tab makes the browser look for a new release.
  const second = await openPage(t, host, { context, isFirstVisit: true });
  await second.evaluate(newReleaseWaits);
  await second.reload();
  assert.equal(await isNext(second), false, "two tabs show the same release");
  await showPanel(first, "Manifest");
  await editor(first).waitFor();
  await second.close();

  await first.reload();
  await first.waitForFunction(() => document.documentElement.dataset.release === "next");
  await editor(first).waitFor();
  const restored = await readSaved(first);
  assert.deepEqual([restored.branches, restored.draft], [branches, draft]);
  assert.equal(await first.evaluate(async () => (await caches.keys()).length), 1, "the old release is deleted");
  assert.deepEqual(first.problems, []);
});

test("releases beside each other stay apart, and other files in the folder are left alone", async (t) => {
  const { folder, host, goOffline, context } = await newHost(t);
  cpSync(dist, join(folder, "v1"), { recursive: true });
  changeFiles(folder)();
  const own = join(folder, "lessons-of-our-school.md");
  writeFileSync(own, "# Monday");

  const newest = await openPage(t, host, { context });
  await isKept(newest);
  const old = await openPage(t, host, { context, path: "v1/index.html" });
  await old.waitForFunction(() => navigator.serviceWorker.controller?.scriptURL.endsWith("/v1/service-worker.js"));
  const readOwn = () => newest.evaluate(async () => (await fetch("lessons-of-our-school.md")).text());
  assert.equal(await readOwn(), "# Monday");
  writeFileSync(own, "# Tuesday");
  assert.equal(await readOwn(), "# Tuesday");

  await goOffline();
  for (const page of [newest, old]) {
    await page.reload();
    await editor(page).waitFor();
  }
  assert.deepEqual([await isNext(newest), await isNext(old)], [true, false]);
});

test("while a host is being updated, no mixture of two releases is kept", async (t) => {
  const { folder, host, context } = await newHost(t);
  const finish = changeFiles(folder);
  const page = await openPage(t, host, { context });
  const result = await page.evaluate(async () => {
    const { installing } = await navigator.serviceWorker.register("service-worker.js");
    await new Promise((done) => installing.addEventListener("statechange", done));
    return installing.state;
  });
  assert.equal(result, "redundant");
  assert.deepEqual(await page.evaluate(() => caches.keys()), []);
  finish();
  await page.reload();
  await isKept(page);
});

test("a host can take the page back from the browser", async (t) => {
  const { folder, host, context } = await newHost(t);
  const page = await openPage(t, host, { context });
  await isKept(page);
  writeFileSync(join(folder, "index.html"), "<title>Something else</title>");
  writeFileSync(join(folder, "service-worker.js"), "registration.unregister();");
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.getRegistration()).update();
    while (await navigator.serviceWorker.getRegistration()) await new Promise((done) => setTimeout(done, 50));
  });
  await page.reload();
  assert.equal(await page.title(), "Something else");
});

test("a figure in another page keeps nothing in the browser", async (t) => {
  const { host, context } = await newHost(t);
  const page = await context.newPage();
  await page.goto(`${host.url}embed.html#scenario/frontend`);
  await page.locator("#stage svg").first().waitFor();
  await page.waitForLoadState("networkidle");
  const kept = await page.evaluate(async () => [await navigator.serviceWorker.getRegistrations(), await caches.keys()]);
  assert.deepEqual(kept, [[], []]);
});
