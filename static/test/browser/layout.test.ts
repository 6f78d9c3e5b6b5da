/** The page that tests layouts. Each of its states is also checked for accessibility and for clipped controls. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { liveTest } from "./harness/live.ts";
import { fits, isAccessible, LAPTOP, screenshots } from "./inspect.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const SMALL = `${site}/layout/#site=east=1&site=west=1&rtt=20ms&seeds=1`;
const LAB = /\/assets\/lab-\w+\.wasm/;

const button = (name: string | RegExp) => visit.page.getByRole("button", { name, exact: true });
const field = (label: string) => visit.page.getByLabel(label, { exact: true });
const status = (is: string) => visit.page.locator(`[data-status="${is}"]`).waitFor();

async function inspect(state: string): Promise<void> {
  const { page } = visit;
  await isAccessible(page, state, "main");
  for (const screen of [{ width: 390, height: 844 }, LAPTOP]) {
    await page.setViewportSize(screen);
    await fits(page, `${state} at ${screen.width}`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), screen.width, state);
    await screenshots(page, `layout-${state}-${screen.width}`);
  }
}

test("the form works before any module has arrived, and a test waits for them", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await visit.context.route(/\.wasm/, (route) => released.then(() => route.continue()));
  await page.goto(`${site}/layout/`);
  await field("Members in east").fill("9");
  await button("Test this layout").click();
  await page.getByText("Downloading the lab").waitFor();
  release();
  await page.locator("fieldset", { hasText: "Sites" }).getByRole("alert").waitFor();
  await status("idle");
});

test("a damaged link, invalid fields, and downloads that fail", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  await visit.context.route(/\.wasm/, (route) => route.abort());
  await page.goto(`${site}/layout/#site=east=2&rtt=east,mars=4ms`);
  await page.getByText("This page could not load.").waitFor();
  await visit.context.unrouteAll();
  await visit.context.route(LAB, (route) => route.abort());
  await button("Try again").click();
  await page.getByRole("alert").getByText("mars").waitFor();

  await field("Members in east").fill("9");
  await page.locator("fieldset", { hasText: "Sites" }).getByRole("alert").waitFor();
  await field("Members in east").fill("2");
  await field("Name of site 1").fill("paris");
  await field("paris to cloud").fill("");
  await button("Test this layout").click();
  await page.locator(".layout-field:has(:focus)", { hasText: "paris to cloud" }).getByRole("alert").waitFor();
  await inspect("invalid");

  await field("paris to cloud").fill("1,500");
  await page.getByRole("alert").getByText("Enter a time").waitFor();
  await field("paris to cloud").fill("35 ms");
  await button("Compare").click();
  await page.waitForURL(/=35ms.*&vs&/);
  await field("paris to cloud").first().fill("");
  await button("Remove layout B").click();
  await page.waitForURL((url) => !url.hash.includes("&vs&"));

  await field("paris to cloud").fill("35");
  await button("Test this layout").click();
  await page.getByRole("alert").getByText("download of lab.wasm failed").waitFor();
  assert.equal(await page.getByText("This link is damaged").count(), 0);
  await page.reload();
  assert.equal(await field("paris to cloud").inputValue(), "35");
  await status("failed");
  visit.complaints = visit.complaints.filter((text) => !text.includes("net::ERR_FAILED"));
});

liveTest("a layout is tested, compared, printed and opened as a run", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  await page.goto(SMALL);
  await status("finished");
  await page.getByRole("row", { name: /^site east \D*stop/i }).waitFor();
  await page.locator(".chart-line", { hasText: "No failure" }).getByText("21–41 ms").waitFor();
  await page.getByText(/not predict throughput or memory/).waitFor();

  await field("Preset").selectOption("three-regions");
  await page.getByText("Outdated").waitFor();
  await button("Test this layout").click();
  await page.getByText(/\d+ of \d+ trials/).waitFor();
  await button("Cancel").click();
  await status("canceled");
  await page.goBack();
  await status("finished");
  assert.equal(await field("east to west").inputValue(), "20");

  await button("Test this as layout B").first().click();
  await page.getByRole("region", { name: "Summary of layout B" }).locator(".verdict-result").waitFor();
  await status("finished");
  assert.match(page.url(), /#site=east=1&site=west=1&.*&vs&site=/);
  await page.getByText("Only layout B survives the loss of any member, any site or any link.").waitFor();
  await inspect("comparison");

  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("main :is(button, input):visible").count(), 0);
  await page.getByText(page.url()).waitFor();
  await page.emulateMedia({ media: null });

  const opened = visit.context.waitForEvent("page");
  await page.getByRole("link", { name: "Open the run: site east, layout A" }).click();
  visit.page = await opened;
  await button("Back to now").waitFor();
  await visit.showsInput("lab site east off");
  assert.equal(await visit.page.locator(".shared-run").count(), 0, "the run is the learner's own");
  await visit.page.close();
  await page.locator('[data-status="finished"]').waitFor();
});
