/** Every kind of page passes axe in both themes, and is no wider than its window. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { setSpeed, site, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = "/lessons/leader-and-followers/";
const pages = [
  "/",
  "/licenses/",
  "/reference/",
  "/reference/glossary/",
  "/reference/etcdctl/",
  "/reference/quorum/",
  "/nowhere",
  lesson,
  "/lessons/quorum-table/",
  "/lab/",
  "/exam/",
  "/lessons/upgrades/",
];

/** A page that is not there is an error in the console, and is meant to be. */
const forgive404 = (): void => {
  visit.complaints = visit.complaints.filter((text) => !text.includes("404"));
};

/** A phone, a tablet, a laptop and a projector. */
const widths = [360, 768, 1280, 1920];

for (const path of pages) {
  test(`${path} is no wider than its window, and axe finds nothing on it`, async () => {
    const page = await visit.open();
    await page.goto(site + path);
    if ((await page.locator("#lab").count()) > 0) {
      await visit.prompt();
    }
    assert.deepEqual(await visit.inBothThemes(), []);
    for (const width of widths) {
      await page.setViewportSize({ width, height: 740 });
      await visit.until(
        `it is ${width} px wide`,
        async () => (await page.evaluate(() => document.documentElement.scrollWidth)) === width,
      );
      if (width === 360) {
        assert.deepEqual(await visit.violations(), []);
      }
    }
    forgive404();
  });
}

test("axe finds nothing in what opens, in light and dark", async () => {
  const found: Record<string, string[]> = {};
  const page = await visit.open();
  await page.goto(site);
  await visit.openSearch();
  await page.keyboard.type("snapshot");
  await page.locator(".search-hit").first().waitFor();
  found.search = await visit.inBothThemes();
  await page.goto(site + lesson);
  await visit.prompt();
  await page.locator("a.term").first().click();
  found.term = await visit.inBothThemes();
  await page.keyboard.press("Escape");
  await page.locator("[data-predict] textarea").first().fill("two");
  await page.getByRole("button", { name: "Submit and run" }).first().click();
  await page.locator(".judge").first().waitFor();
  found.prediction = await visit.inBothThemes();
  await page.getByRole("button", { name: "Start the exercise" }).last().click();
  await page.locator(".exercise-row .is-active").first().waitFor();
  await visit.prompt();
  await page.getByRole("button", { name: "Show all steps" }).click();
  found.steps = await visit.inBothThemes();
  await page.getByRole("button", { name: "Show the solution" }).click();
  found.question = await visit.inBothThemes();
  await page.getByRole("button", { name: "Play it" }).click();
  await page.locator(".playbar").waitFor();
  await page.locator("#steps-button").waitFor();
  found.playback = await visit.inBothThemes();
  await page.getByLabel("Typing speed").selectOption("4");
  await setSpeed(page, 5);
  await page.locator(".verdict").waitFor();
  found.verdict = await visit.inBothThemes();
  assert.deepEqual(found, Object.fromEntries(Object.keys(found).map((name) => [name, []])));
});
