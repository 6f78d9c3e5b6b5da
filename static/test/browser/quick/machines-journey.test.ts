/** A learner chooses an exercise on a kubeadm node from the catalog, and passes it. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { runUntil, site, Visit } from "../visit.ts";

const visit = new Visit();
const PHONE = { viewport: { width: 390, height: 750 }, hasTouch: true, isMobile: true };

const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const box = async (selector: string) => (await visit.page.locator(selector).boundingBox()) ?? assert.fail(selector);

test("a phone restores etcd with the key row and a full-screen editor", async () => {
  const page = await visit.open(PHONE);
  await page.goto(`${site}/exercises/`);
  await page.locator('[data-exercise="restore-on-a-node"] .catalog-title').click();
  await page.locator("#goals .steps").waitFor({ state: "attached" });
  const snapshot = /\/\S+\.db/.exec((await page.locator(".task").textContent()) ?? "")?.[0];
  await button("Lab").tap();
  await page.locator("#terminal").tap();
  await visit.prompt();
  await page.keyboard.type("wrong");
  await button("Ctrl").tap();
  await page.keyboard.type("uetcdu");
  await button("Tab").tap();
  await page.keyboard.type(`snapshot restore ${snapshot} --data-dir /var/lib/etcd-restored && echo OK\n`);
  await visit.shows("OK");
  await visit.type("vi /etc/kubernetes/manifests/etcd.yaml");
  await page.locator(".cm-focused").waitFor();
  assert.ok((await box(".editor")).height > 0.85 * PHONE.viewport.height);
  assert.deepEqual(await visit.violations(), []);
  await page.setViewportSize({ width: 390, height: 400 }); // the on-screen keyboard opens
  await page.locator(".has-keyboard").waitFor();
  const { width, height } = await box(".editor");
  assert.ok(width === 390 && height > 320, `above the keyboard, the editor is ${width} by ${height}`);
  await page.keyboard.type(":abandoned");
  await button("Esc").tap();
  await button("Slash").tap();
  await page.keyboard.type("path: .var.lib.etcd$\nAd");
  await button("Left").tap();
  await button("Hyphen").tap();
  await page.keyboard.type("restore");
  await button("Esc").tap();
  await page.keyboard.type("ddu");
  await button("Ctrl").tap();
  await page.keyboard.type("ru"); // redo and undo; without Ctrl, this would replace a character
  await page.getByText("path: /var/lib/etcd-restored", { exact: true }).waitFor();
  await button("Colon").tap();
  await page.keyboard.type("wq\n");
  await page.locator(".editor").waitFor({ state: "detached" });
  await visit.type("sleep 15; crictl stop $(crictl ps -q --name kube-apiserver)");
  await page.setViewportSize(PHONE.viewport);
  await runUntil(page, "verdict");
  await page.locator(".moment").waitFor();
});
