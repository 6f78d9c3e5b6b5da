/** Counts the browser's style and layout work for small changes. Unlike a time, a count does not depend on the machine. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { LAPTOP, settle } from "./inspect.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const PHONE = { width: 390, height: 844 };
/** Its text is larger than a laptop's. */
const PROJECTOR = { width: 1920, height: 1080 };

async function openWithTable(viewport: typeof PHONE): Promise<Page> {
  const page = await visit.open({ viewport });
  await page.goto(`${site}/exercises/kill-the-leader/`);
  await visit.prompt();
  await visit.type("etcdctl endpoint status --cluster -w table");
  await visit.shows("LEADER");
  await settle(page);
  return page;
}

/** Returns the number of elements in each style recalculation that an action causes. */
async function restyled(page: Page, action: () => Promise<unknown>): Promise<number[]> {
  const devTools = await page.context().newCDPSession(page);
  const events: { name?: string; args?: { elementCount?: number } }[] = [];
  devTools.on("Tracing.dataCollected", ({ value }) => events.push(...value));
  const complete = new Promise((resolve) => devTools.once("Tracing.tracingComplete", resolve));
  await devTools.send("Tracing.start", { traceConfig: { includedCategories: ["devtools.timeline"] } });
  await action();
  await settle(page);
  await devTools.send("Tracing.end");
  await complete;
  const counts = events.filter(({ name }) => name === "UpdateLayoutTree").map(({ args }) => args?.elementCount ?? 0);
  assert.notEqual(counts.length, 0, "the trace has no style recalculation");
  return counts;
}

// After any change inside an element that a :has() tests, Chromium restyles all of its descendants that match the end
// of any rule with a :has(). That is every element with the tag that ends a rule, or most of the page for a :not().
test("a typed character restyles only a few elements", async () => {
  const page = await openWithTable(LAPTOP);
  for (const screen of [LAPTOP, PHONE]) {
    await page.setViewportSize(screen);
    if (screen === PHONE) {
      await page.locator('[data-tab-for="lab"]').click();
    }
    await page.locator(".xterm-helper-textarea").press("Shift");
    await settle(page);
    const most = Math.max(...(await restyled(page, () => page.keyboard.insertText("e"))));
    assert.ok(most < 15, `${most} elements at a width of ${screen.width}`);
  }
});

test("a window that narrows until the terminal is hidden does not measure each of its characters", async () => {
  const page = await openWithTable(PROJECTOR);
  const { length } = await restyled(page, () => page.setViewportSize(PHONE));
  assert.equal(await page.locator("#terminal").isVisible(), false);
  assert.ok(length < 50, `${length} style recalculations`);

  await page.locator('[data-tab-for="lab"]').click();
  const fontSize = () => page.locator(".xterm-rows").evaluate((rows) => getComputedStyle(rows).fontSize);
  await visit.until("the terminal has a phone's font size", async () => (await fontSize()) === "13px");
});
