// The first design of Deployments on the page: its words on the stage, its answers in the terminal, and the offer to run its manifests.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { PHONE, axe, moveToEnd, openPage, savedExperiment, screenshot, setUp, showPanel } from "./harness.mjs";

const site = setUp({ before, after });
const LAPTOP = { width: 1280, height: 720 };
const scenario = readFileSync(new URL("../../crates/playground/src/gallery/first-design.yaml", import.meta.url), "utf8");
const at = (seconds) => savedExperiment({ scenario, seconds, draft: "" });

async function run(page, line) {
  await showPanel(page, "kubectl");
  await page.locator(".terminal input").fill(line);
  await page.keyboard.press("Enter");
}

test("the stage and Why speak of ReplicationControllers", async (t) => {
  const page = await openPage(t, site, { ...LAPTOP, saved: at(20), panels: ["why"] });
  await page.getByRole("region", { name: "ReplicationController web-old" }).waitFor();
  assert.match(await page.locator(".why").innerText(), /The Deployment controller scaled v2 from 2 to 3/);
  assert.doesNotMatch(await page.locator("#stage").textContent(), /ReplicaSet|revision/);
  assert.doesNotMatch(await page.locator(".why").textContent(), /ReplicaSet|revision/);
  assert.deepEqual(await axe(page), []);
  await screenshot(page, "first-design");

  await page.locator("#stage").focus();
  await moveToEnd(page);
  await page.getByText("0 Pods. Applying its template again returns to it.").waitFor();
  await run(page, "kubectl rollout undo deployment/web");
  await page.getByText("the first design of Deployments has no undo").first().waitFor();
  assert.deepEqual(page.problems, []);
});

test("both versions stay on the stage of a phone while the Deployment is deleted", async (t) => {
  const page = await openPage(t, site, { ...PHONE, theme: "dark", saved: at(35) });
  await page.getByText("A ReplicationController still maintains its Pods.").waitFor();
  assert.equal(await page.locator(".pods .pod").count(), 10);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
  await screenshot(page, "first-design-phone");
});

test("a manifest with a plain selector is offered the first design, and runs there", async (t) => {
  const page = await openPage(t, site, LAPTOP);
  await showPanel(page, "Manifest");
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(`apiVersion: extensions/v1beta1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {app: shop}
  template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: shop, image: "shop:1"}]}}
`);
  const offer = page.getByRole("button", { name: "Run it in that design" });
  await offer.waitFor();
  await screenshot(page, "first-design-offer");
  await offer.click();
  await offer.waitFor({ state: "detached" });
  assert.equal(await page.getByLabel("Release of Kubernetes").inputValue(), "proposal");
  await run(page, "kubectl get deployments -o name");
  await page.getByRole("log").getByText("deployment.experimental/shop", { exact: true }).waitFor();
  assert.deepEqual(page.problems, []);
});
