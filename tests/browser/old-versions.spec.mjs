// A manifest from an old tutorial: running it as it was, and converting it to apps/v1.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { PHONE, axe, openPage, screenshot, setUp, showPanel } from "./harness.mjs";

const site = setUp({ before, after });
const OLD = `apiVersion: extensions/v1beta1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 4 # for the sale
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers: [{name: shop, image: "shop:1"}]
`;

async function writeOld(page) {
  await showPanel(page, "Manifest");
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(OLD);
  await page.locator(".old-version").waitFor();
}

async function press(page, name) {
  await page.getByRole("button", { name }).focus();
  await page.keyboard.press("Enter");
}

const draft = (page) => page.locator("#manifest-field").inputValue();

test("an old manifest runs as it was, and the terminal follows its tutorial", async (t) => {
  const page = await openPage(t, site, { height: 720 });
  await writeOld(page);
  await screenshot(page, "old-version-offers");
  assert.deepEqual(await axe(page), []);
  await press(page, "Run as it was, in 1.15");
  await page.locator(".old-version").waitFor({ state: "detached" });
  assert.equal(await page.getByLabel("Release of Kubernetes").inputValue(), "1.15");
  assert.equal(await draft(page), OLD);
  await showPanel(page, "kubectl");
  await page.locator("#terminal-line").fill("[root@master ~]# kubectl apply -f https://example.com/shop.yaml --record");
  await page.locator("#terminal-line").press("Enter");
  await page.getByRole("log").getByText('deployment "shop" configured').waitFor();
  await screenshot(page, "old-version-runs");

  await page.getByLabel("Release of Kubernetes").selectOption("1.36");
  await showPanel(page, "Manifest");
  await page.getByRole("button", { name: "Convert to apps/v1" }).waitFor();
});

test("a conversion names the defaults that change, and can be undone", async (t) => {
  const page = await openPage(t, site, { ...PHONE, theme: "dark" });
  await writeOld(page);
  await screenshot(page, "old-version-offers-phone");
  await press(page, "Convert to apps/v1");
  await page.getByText("maxSurge is now 25%, and was 1").waitFor();
  assert.match(await draft(page), /^apiVersion: apps\/v1\n[^]*# for the sale\n {2}selector:\n {4}matchLabels:\n {6}app: shop\n {2}template:/);
  await screenshot(page, "old-version-converted-phone");
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("ControlOrMeta+z");
  await page.getByRole("button", { name: "Convert to apps/v1" }).waitFor();
  assert.equal(await draft(page), OLD);
});
