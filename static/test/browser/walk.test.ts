/** A learner steps through their own run, and a presenter's audience sees the same step. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page, Route } from "playwright-core";
import { classroom, press, prints } from "./classroom.ts";
import { fits, isAccessible, LAPTOP } from "./inspect.ts";
import { site, Visit } from "./visit.ts";
import { ignoreComplaints, typeLines } from "./workshop.ts";

const visit = new Visit();
const WALK = "Walk me through it";
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const says = (page: Page, words: string | RegExp) =>
  page.locator(".walk").getByRole("status").getByText(words).waitFor();

async function begin(page: Page, topic: RegExp): Promise<void> {
  await page.locator(".walk-start").getByRole("button", { name: WALK }).press("Enter");
  await page.getByRole("dialog").getByRole("button", { name: topic }).press("Enter");
  await says(page, /^Step 1 of/);
}

/** Runs in the page. Lists the visibility of the diagram after each change of a class, because a frame could be missed. */
function watchDiagram(): void {
  const visibilities: string[] = [];
  Object.assign(window, { visibilities });
  const observer = new MutationObserver(() => {
    const diagram = document.getElementById("stage");
    if (diagram !== null) {
      visibilities.push(getComputedStyle(diagram).visibility);
    }
  });
  observer.observe(document, { subtree: true, attributeFilter: ["class"] });
}

test("a hidden setup is neither drawn nor offered as a walkthrough", async () => {
  const page = await visit.open();
  await page.addInitScript(watchDiagram);
  await page.goto(`${site}/exercises/find-the-slow-request/`);
  await visit.prompt();
  await page.locator("#stage").waitFor();
  assert.ok(await page.evaluate('visibilities.includes("hidden")'), "the diagram was hidden during the setup");
  await visit.type("etcdctl put own write; lab why");
  await page.locator(".walk-start").getByRole("button", { name: WALK }).click();
  await page.getByRole("dialog").waitFor();
  const topics = await page.locator(".walk-chooser li").allTextContents();
  assert.match(topics.join("\n"), /^Write: “own”.*$/);
});

test("a write is walked through by keyboard, and typing returns to the present of the same run", async () => {
  const page = await visit.open({ viewport: LAPTOP, reducedMotion: "reduce" });
  await page.goto(`${site}/lessons/leader-and-followers/`);
  await visit.prompt();
  await visit.type("etcdctl put name Jane");
  await visit.shows("OK");
  await begin(page, /^Write: “name”/);
  await page.keyboard.press("End");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Home");
  while ((await page.locator(".walk-sentence").getByText("sends a copy").count()) === 0) {
    assert.equal(await button(page, "Next").getAttribute("aria-disabled"), "false");
    await page.keyboard.press("ArrowRight");
  }
  assert.equal(await page.locator(".walk-arrow").count(), 2);
  assert.equal(await page.locator(".cell[data-lit]").count(), 3);
  assert.equal(
    await page.locator(".walk-arrows").evaluate((arrows) => arrows.getAnimations({ subtree: true }).length),
    0,
  );
  await fits(page, "laptop");
  await isAccessible(page, "a step");
  await page.setViewportSize({ width: 390, height: 844 });
  await fits(page, "phone");
  await page.setViewportSize(LAPTOP);

  await page.keyboard.press("Escape");
  await page.locator(".lab:not(.is-looking-back, .is-walking) .walk-start :focus").waitFor();
  await visit.runFor(200);

  await page.reload();
  await visit.prompt();
  await begin(page, /^Election/);
  await says(page, "All 3 members start as followers");
  await page.keyboard.press("e");
  await visit.type("tcdctl get name");
  await visit.shows("Jane");
  assert.equal(await page.locator(".walk, .runs").count(), 0);
});

test("an election's explanation leads to its walkthrough, and Run leaves that", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  await page.goto(`${site}/lessons/quorum-and-partitions/`);
  await visit.prompt();
  await visit.type("lab kill leader; lab wait 6s; echo waited");
  await visit.shows("waited");

  // Escape cancels a walkthrough that is still loading.
  const held: Route[] = [];
  await page.route(/\/walker-\w+\.js$/, (route) => void held.push(route));
  await page.locator(".walk-start button").click();
  await page.keyboard.press("Escape");
  await visit.until("the script is requested", async () => held.length === 1);
  for (const route of held) {
    await route.continue();
    await page.evaluate(`import("${route.request().url()}").then(() => undefined)`);
  }
  await visit.runFor(200);
  assert.equal(await page.locator("dialog[open]").count(), 0);

  await button(page, /^Why\? Election at/).click();
  await page.locator(".why-panel").getByRole("button", { name: WALK }).click();
  await says(page, /^Step 1 of/);
  // The rest of a double click lands on whatever the explanation covered.
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  assert.equal(await page.locator(".walk-next:focus").count(), 1);
  await press(page, "Next");
  await says(page, "goes down");
  await page.locator(".prose").getByRole("button", { name: /^Run/ }).first().click();
  await page.locator(".lab:not(.is-looking-back, .is-walking)").waitFor();
});

test("an exercise with a hidden fault offers no walkthrough", async () => {
  const page = await visit.open();
  await page.goto(`${site}/embed/exercises/incident-two-down/`);
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await visit.prompt();
  await button(page, WALK).waitFor({ state: "detached" });
});

test("a follower sees the presenter's step", async (t) => {
  const { instructor, join } = await classroom(t, visit);
  const learner = await join("Learner 1");
  await instructor.getByRole("link", { name: "Live", exact: true }).click();
  await press(instructor, "Start presenting");
  await typeLines(instructor, "etcdctl put owner presenter");
  await prints(instructor, "OK");
  await learner.getByRole("link", { name: "Follow", exact: true }).click();
  await begin(instructor, /^Write/);
  await press(instructor, "Next");
  await says(learner, /^Step 2 of/);
  await says(learner, await instructor.locator(".walk-sentence").innerText());
  await press(instructor, "Done");
  await learner.locator(".lab:not(.is-looking-back, .is-walking)").waitFor();
  ignoreComplaints(visit);
});
