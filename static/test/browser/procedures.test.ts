// A production procedure's page, its rehearsal, and the hints that lead to it.

import assert from "node:assert/strict";
import test from "node:test";
import { site, Visit } from "./visit.ts";

const visit = new Visit();

test("a rehearsal runs the printed blocks, stops at a skipped step, and has its own saved run", async () => {
  const page = await visit.open();
  await page.goto(`${site}/reference/restore-one-member/`);
  await page.getByText(/^Tested on real etcd \d/).waitFor();
  const printed = await page.locator("[data-run] code").allTextContents();
  await page.getByRole("link", { name: "Rehearse it in the lab" }).click();
  await visit.prompt();
  const rehearsed = await page.locator("[data-run] code").allTextContents();
  assert.deepEqual(
    rehearsed.filter((block) => !block.includes("/app/order")),
    printed,
  );

  for (const text of ["declare -A", "WAIT=", "BUMP=1", "# step NAME", "step swap"]) {
    await page.locator("[data-run]", { hasText: text }).locator(".run-button").click();
  }
  await visit.shows("has not begun");

  const swap = page.locator("[data-run]", { hasText: "step swap" });
  await swap.scrollIntoViewIfNeeded();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.reload();
  await page.waitForFunction(() => (document.getElementById("text")?.scrollTop ?? 0) > 1000);

  await page.goto(`${site}/reference/back-up/rehearse/`);
  await visit.prompt();
  await visit.type('echo "run=[$RUN] on $(hostname)"');
  await visit.shows("run=[] on controlplane-1");
});

test("a hint links to its procedure", async () => {
  const page = await visit.open();
  await page.goto(`${site}/exercises/lose-the-larger-site/`);
  await visit.prompt();
  for (let shown = 0; shown < 2; shown++) {
    await page.locator("#checklist").getByRole("button", { name: /hint/i }).first().click();
    await page.locator(".hint").nth(shown).waitFor();
  }
  const link = page.locator(".hint").getByRole("link", { name: "Recover without a quorum" });
  assert.match((await link.getAttribute("href")) ?? "", /\/reference\/recover-without-quorum\/$/);
});
