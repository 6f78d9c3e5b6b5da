// Generated questions on a page, and their links into the sandbox.

import assert from "node:assert/strict";
import test from "node:test";
import { inBothThemes, site, Visit } from "./visit.ts";

const visit = new Visit();

test("a link runs its case, whatever the sandbox was set to, and a bad link says what is wrong", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lab/?members=1`);
  await visit.prompt();
  await page.locator("#transport").selectOption("tls");
  await visit.showsInput("export ETCDCTL_CACERT");

  await page.goto(`${site}/lab/?members=3&down=m1`);
  await visit.shows("m1 is killed");
  await visit.shows("OK");
  assert.equal(await page.locator("#transport").inputValue(), "plain");

  await page.goto(`${site}/lab/?members=3&down=m4`);
  await visit.shows('"down"');
});

test("a log puzzle is an accessible table that fits a phone", async () => {
  const page = await visit.open({ viewport: { width: 360, height: 740 } });
  await page.goto(`${site}/lessons/raft-safety/#the-commit-rule`);
  const table = page.locator(".puzzle-logs:visible").first();
  await table.waitFor();
  assert.equal(await table.getByRole("rowheader").count(), 5);
  assert.ok(await table.evaluate((element) => element.clientWidth <= (element.parentElement?.clientWidth ?? 0)));
  assert.deepEqual(await inBothThemes(page, ".puzzle-logs"), []);
});
