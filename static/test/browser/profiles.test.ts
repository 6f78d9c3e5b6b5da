/** A reused browser profile keeps nothing from the test before. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { site, Visit } from "./visit.ts";

const visit = new Visit();

test("a test's fake clock does not reach the next test", async () => {
  await (await visit.open()).clock.setSystemTime(0);
  const page = await visit.open();
  await page.goto(`${site}/robots.txt`);
  await page.reload();
  const type = await page.evaluate(() => performance.getEntriesByType("navigation")[0]?.toJSON().type);
  assert.equal(type, "reload");
});
