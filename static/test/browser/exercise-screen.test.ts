/** An exercise's own page, the ways to it and back, and the introduction of the first track. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { misfits } from "./fit.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const LESSON = `${site}/lessons/leader-and-followers/`;
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 700 }, isMobile: true, hasTouch: true };

const message = (hasText: string | RegExp) => visit.page.locator("#message", { hasText }).waitFor();
const storedRuns = () => visit.page.evaluate(() => Object.keys(localStorage).filter((name) => name.includes(".run.")));

function isInText(selector: string): Promise<boolean> {
  return visit.page.locator(selector).evaluate((part) => {
    const { top, bottom } = part.getBoundingClientRect();
    const text = document.getElementById("text")?.getBoundingClientRect();
    return text !== undefined && top >= text.top && bottom <= text.bottom;
  });
}

test("one click in the catalog starts an exercise, whose message follows a mistake and its repair", async () => {
  const page = await visit.open(LAPTOP);
  await page.goto(`${site}/exercises/`);
  await page.getByRole("link", { name: "Kill the leader", exact: true }).click();
  await visit.prompt();
  await visit.runFor(1500);
  assert.deepEqual(await storedRuns(), [], "opening an exercise is not unfinished work");

  await page.keyboard.type("f=$(lab status | awk '$3 == \"follower\" {print $1; exit}'); lab kill $f leader\n");
  await message("lost its quorum");
  await visit.type("sleep 11; lab start $f; lab until leader; sleep 2");
  await message("The two followers did not take over within 10 seconds");
  assert.doesNotMatch(await page.locator("#checklist").innerText(), /quorum/);
  assert.ok((await isInText(".task")) && (await isInText("#goals .steps")), "the task and the goals are in view");
  await page.getByRole("button", { name: "Hint" }).click();
  await page.locator('[data-step="new-leader"] .hint').waitFor(); // of the current goal, not of the first
  await page.getByText(/^Earlier messages/).click();
  await page.locator(".earlier").getByText("lost its quorum").waitFor();

  await page.getByRole("button", { name: "Share this run", exact: true }).click();
  const link = await page.locator(".share-field").first().inputValue();
  const other = await visit.open(LAPTOP);
  await other.goto(LESSON + new URL(link).hash); // as earlier releases made such links
  await other.getByText("You are viewing someone else’s run of “Kill the leader”").waitFor();
  await other.getByRole("heading", { name: "Kill the leader" }).waitFor();
  await other.getByRole("button", { name: "Leave this run" }).click();
  await message("Goal 1 of 3");
});

test("both ways back from an exercise return to the same place in the lesson, with its run", async () => {
  const page = await visit.open(LAPTOP);
  await page.goto(LESSON);
  await visit.prompt();
  await visit.type("echo in the les''son");
  await visit.shows("in the lesson");
  const start = '[data-start-exercise="kill-the-leader"]';
  for (const back of [() => page.goBack(), () => page.getByRole("link", { name: "Back to the lesson" }).click()]) {
    await page.locator(start).click();
    await message("Goal 1 of 3");
    await back();
    await visit.until("the lesson's run", async () => (await visit.lines()).includes("in the lesson"));
    assert.ok(await isInText(start));
  }
});

test("a reload returns to the terminal, and starting over leaves nothing of the earlier attempt", async () => {
  const page = await visit.open(LAPTOP);
  await page.goto(`${site}/exercises/snapshot-restore/`);
  await visit.prompt();
  await visit.type("etcdctl --endpoints m1:2379 snapshot save backup.db; lab stop all; lab wipe all");
  await message("Not passed");
  await page.locator("#announcer", { hasText: "Goal failed" }).waitFor({ state: "attached" });
  const reason = (await page.locator("#message p").innerText()).slice(1, 30);
  assert.ok((await page.locator("#announcer").textContent())?.includes(reason), `"${reason}" is announced`);
  await page.reload();
  await message("Not passed");
  await page.locator("#terminal:focus-within").waitFor();
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 1000))); // after the announcer's own timer
  assert.equal(await page.locator("#announcer").textContent(), "", "the events before the reload are not news");
  assert.equal(await page.getByRole("button", { name: "Continue", exact: true }).count(), 0);
  await page.getByRole("button", { name: "Start over" }).click();
  await message("Goal 1 of 5");
  assert.doesNotMatch((await page.locator("#announcer").textContent()) ?? "", /failed|not passed/);
});

test("the diagram keeps its room when a second attempt is rewound", async () => {
  const tallPhone = { ...PHONE, viewport: { width: 390, height: 844 } };
  for (const screen of [LAPTOP, tallPhone]) {
    const page = await visit.open(screen);
    const height = async () => (await page.locator(".stage-box").boundingBox())?.height ?? 0;
    await page.goto(`${site}/exercises/split-six/`);
    await message("Goal 1 of");
    if (screen === tallPhone) {
      await page.getByRole("button", { name: "Lab", exact: true }).tap();
      await page.locator("#terminal").tap();
    }
    await visit.type("echo fir''st");
    await visit.shows("first");
    await page.getByRole("button", { name: "Start over" }).click();
    await page.getByRole("combobox", { name: "Runs" }).waitFor();
    await visit.prompt();
    await visit.type("sleep 1; echo sec''ond");
    await visit.shows("second");
    const before = await height();
    await page.getByRole("slider", { name: "Timeline" }).press("Home");
    await page.getByRole("button", { name: "Back to now" }).waitFor();
    const after = await height();
    assert.ok(after >= before - 1 && after >= 140, `${before} px became ${after} px`);
  }
});

test("on a phone, a released anchor opens its exercise, and a block runs above a small diagram", async () => {
  const page = await visit.open(PHONE);
  await page.goto(`${LESSON}#exercise-three-leaders-in-a-row`);
  await page.waitForURL("**/exercises/three-leaders-in-a-row/");
  await message("Goal 1 of");
  assert.deepEqual(await misfits(page), []);
  await page.getByRole("button", { name: "Lab", exact: true }).tap();
  await page.reload();
  await message("Goal 1 of");
  assert.ok(await page.locator("#terminal").isVisible(), "a reload keeps the tab");

  await page.goto(LESSON);
  await page.locator(".run-button").first().tap();
  await page.getByRole("group", { name: "Output" }).getByText("OK").waitFor();
  const leader = page.locator('#stage [data-role="leader"]');
  assert.ok((await leader.isVisible()) && (await isInText(".run-output")));
  await page.locator("#lesson-end").scrollIntoViewIfNeeded();
  await leader.waitFor({ state: "hidden" });
});

test("on a phone, a failed download and its way out are on every tab", async () => {
  const page = await visit.open(PHONE);
  await page.addInitScript("window.labIsUnreachable = true");
  const retry = page.getByRole("alert").getByRole("button", { name: "Try again" });
  for (const address of [LESSON, `${site}/exercises/kill-the-leader/`]) {
    await page.goto(address);
    for (const tab of ["lab", "text"]) {
      await page.locator(`[data-tab-for="${tab}"]`).tap();
      await retry.tap({ trial: true });
      assert.doesNotMatch(await page.locator("main").innerText(), /not graded/);
      assert.deepEqual(await misfits(page), []);
    }
  }
  assert.deepEqual(await visit.inBothThemes(), []);
  await page.evaluate("window.labIsUnreachable = false");
  await retry.tap();
  await message("Goal 1 of 3");
});

test("on a phone, the buttons fit a finger, and the line being typed stays in view after a wide table", async () => {
  const page = await visit.open(PHONE);
  await page.goto(`${site}/exercises/kill-the-leader/`);
  await page.getByRole("button", { name: "Lab", exact: true }).tap();
  await page.locator("#terminal").tap();
  await visit.prompt();
  await visit.type("etcdctl member list -w table");
  await page.getByRole("button", { name: /^View table/ }).waitFor();
  const words = "word ".repeat(14);
  await page.keyboard.insertText(`echo ${words}end`);
  await visit.showsInput(`$ echo ${words}end`);
  assert.equal(await page.locator("#terminal.is-wide").evaluate((terminal) => terminal.scrollLeft), 0);
  await page.keyboard.press("Home");
  await page.keyboard.type("true; ");
  await visit.showsInput(`-+$ true; echo ${words}end`); // nothing is left of the earlier rows
  assert.ok((await visit.lines()).slice(-2).every((row) => row.length <= 48));
  const hint = page.getByRole("button", { name: "Hint" });
  assert.equal(await hint.evaluate((button) => getComputedStyle(button, "::after").height), "44px");
});

test("on a phone, a prediction's output is in view with its result, and its table does not wrap", async () => {
  const page = await visit.open(PHONE);
  await page.goto(LESSON);
  const prediction = page.locator(".predict", { hasText: "The old leader now restarts" });
  await prediction.locator("[data-right] input").check();
  await prediction.getByRole("button", { name: "Submit and run" }).tap();
  await page.getByRole("button", { name: "Restore and run" }).tap();
  await prediction.getByText("Correct.", { exact: true }).waitFor();
  const tables = prediction.locator("pre", { hasText: "APPLIED" });
  assert.deepEqual(await tables.evaluateAll((all) => all.map((pre) => getComputedStyle(pre).whiteSpace)), ["pre"]);
  await visit.until("the output is in view", () => isInText(".compare pre"));
  assert.ok(await isInText(".compare .question-result"));
});

test("every link of the header is whole on a phone", async () => {
  for (const width of [320, 360, 390]) {
    const page = await visit.open({ viewport: { width, height: 700 } });
    await page.goto(`${site}/lab/`);
    await page.evaluate(() => document.fonts.ready);
    assert.deepEqual(
      (await misfits(page)).filter((fault) => fault.includes("course-link")),
      [],
      `${width} px`,
    );
  }
});

test("each idea of the introduction is true of the cluster, also after going back", async () => {
  const page = await visit.open(LAPTOP);
  await page.goto(site);
  await page.getByRole("link", { name: "Start", exact: true }).click();
  const output = (text: RegExp) => page.locator(".intro-commands", { hasText: text }).waitFor();
  const members = async (up: number, down: number) => {
    const count = (state: string) => page.locator(`#stage .member[data-state="${state}"]:visible`).count();
    await visit.until(
      `${up} up, ${down} down`,
      async () => (await count("up")) === up && (await count("down")) === down,
    );
  };
  const next = () => page.locator("#intro-next").press("Enter");
  await output(/OK.*John$/s);
  await members(1, 0);
  await next();
  await output(/Error/);
  await members(0, 1);
  await page.keyboard.press("ArrowLeft");
  await output(/OK.*John$/s);
  await members(1, 0);
  for (let idea = 2; idea <= 7; idea++) {
    await next();
  }
  await output(/is killed.*John$/s);
  // Both keys arrive before the earlier idea has written its value, so the last one must catch up.
  await page.evaluate(() => {
    for (const key of ["ArrowLeft", "ArrowRight"]) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    }
  });
  await output(/is killed.*John$/s);
  await members(2, 1);
  await page.reload();
  await output(/is killed.*John$/s);
  await members(2, 1);
  assert.deepEqual(await visit.inBothThemes(), []);
  assert.deepEqual(await storedRuns(), []);
  await next();
  await page.getByText("Step 1 of 3").waitFor();
});
