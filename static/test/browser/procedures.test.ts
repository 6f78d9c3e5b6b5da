// A production procedure's page, its rehearsal, and the hints that lead to it.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import test from "node:test";
import { site, Visit } from "./visit.ts";

const visit = new Visit();

test("a procedure fits a sheet and a phone, and its rehearsal runs the downloaded script", async () => {
  const page = await visit.open({ viewport: { width: 360, height: 740 } });
  await page.goto(`${site}/reference/procedures/`);
  const links = await page
    .locator(":is(p:has(> strong:first-child), ul):has(~ #get-the-script) a")
    .evaluateAll((all) => all.map((a) => a.getAttribute("href")));
  const checksum = (await page.locator("#get-the-script ~ pre").first().innerText()).trim();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "etcd-recover.sh", exact: true }).click(),
  ]);
  const script = await readFile(await download.path());
  assert.equal(createHash("sha256").update(script).digest("hex"), checksum);

  assert.equal(links.length, 11);
  for (const link of links) {
    await page.goto(new URL(link ?? "", `${site}/reference/procedures/`).href);
    await page.getByText(/^Tested on real etcd \d/).waitFor();
    await page.getByText("Source", { exact: true }).first().click();
    await page.locator(".step-source[open]", { hasText: /step_\w+\(\)/ }).waitFor();
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${link} is too wide`);
    const margin = { top: "1cm", right: "1cm", bottom: "1cm", left: "1cm" };
    const sheets = (await page.pdf({ format: "Letter", margin })).toString("latin1").match(/\/Type \/Page\b/g);
    assert.equal(sheets?.length, 1, `${link} needs ${sheets?.length} sheets`);
  }

  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${site}/reference/restore-one-member/`);
  await page.getByRole("link", { name: "Rehearse it in the lab" }).click();
  await visit.prompt();
  for (const text of ["curl -fsSLO", "echo HOSTS=", "export ETCDCTL", "snapshot save", "run restore"]) {
    await page.locator("[data-run]", { hasText: text }).locator(".run-button").click();
  }
  await visit.shows("Type yes to continue");
  await visit.type("yes");
  await visit.shows("OK: restore has finished");
  await visit.prompt();
  await visit.type("sha256sum etcd-recover.sh");
  await visit.shows(checksum);

  await page.goto(`${site}/reference/back-up/rehearse/`);
  await visit.prompt();
  await visit.type('echo "files=[$(ls etcd-recover* 2> /dev/null)] on $(hostname)"');
  await visit.shows("files=[] on controlplane-1");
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
