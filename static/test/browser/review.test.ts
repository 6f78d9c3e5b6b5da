/** The next step on the home page, the review and the placement quiz. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Outline } from "../../src/page/course/outline.ts";
import { nothing, type Progress } from "../../src/page/progress.ts";
import { isAccessible, LAPTOP, screenshots } from "./inspect.ts";
import { drawn, site, Visit } from "./visit.ts";

const visit = new Visit();
const result = (passed: boolean) => ({ passed, attempts: 1, bestSeconds: 0, bestCommands: 0 });
const missed = { right: false, at: 1, missed: 1, passes: 0, due: 1 };
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const stored = (page: Page) =>
  page.evaluate(() => JSON.parse(localStorage.getItem("quorumlab.progress") ?? "null") as Progress | null);

/** Opens the home page with the progress of a learner who follows the first track. */
async function comeBack(progressIn: (outline: Outline) => Partial<Progress>): Promise<Page> {
  const page = await visit.open({ viewport: LAPTOP });
  await page.goto(`${site}/review/`);
  await page.getByRole("heading", { name: "Nothing to review" }).waitFor();
  const outline = JSON.parse((await page.locator("#outline").textContent()) ?? "") as Outline;
  await page.evaluate(
    (text) => {
      localStorage.setItem("quorumlab.progress", text);
      localStorage.setItem("quorumlab.track", "raft");
    },
    JSON.stringify({ ...nothing, ...progressIn(outline) }),
  );
  await page.getByRole("link", { name: "Continue the course" }).click();
  return page;
}

async function check(page: Page, state: string): Promise<void> {
  await isAccessible(page, state, "main > :not(#course)");
  for (const screen of [{ width: 390, height: 844 }, LAPTOP]) {
    await page.setViewportSize(screen);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), screen.width, state);
    await screenshots(page, `${state}-${screen.width}`);
  }
}

async function answer(page: Page): Promise<void> {
  await page.getByRole("radio").first().check();
  await page.locator(".question-view [type=submit]").click();
  await page.locator(".question-result").waitFor();
}

test("home leads to a review that survives a reload, and then back to the tracks", async () => {
  const page = await comeBack(({ tracks, lessons }) => {
    const steps = tracks[0]?.steps ?? [];
    const ids = lessons.flatMap(({ questions }) => questions);
    const [first = "", second = ""] = [ids[0], ids.find((id) => id.endsWith(".election"))];
    return {
      lessons: Object.fromEntries(steps.map(({ lesson }) => [lesson, "read"])),
      exercises: {
        ...Object.fromEntries(steps.flatMap(({ exercise }) => (exercise ? [[exercise, result(true)]] : []))),
        "put-and-get": result(false),
      },
      predictions: { [first]: { answer: "", outcome: "no" } },
      answers: { [second]: missed, "removed.1": missed },
      exams: { "2026-11-20T18:00:00.000Z": { points: 6, of: 100, seconds: 60, passed: false } },
    };
  });
  await page.getByText("2 questions and 1 exercise are due.").waitFor();
  assert.equal(await page.getByRole("link", { name: /^Complete\./ }).count(), 0);
  await check(page, "home-due");

  const numbers = async (selector: string) =>
    (await page.locator(selector).allTextContents()).join(" ").match(/\d+/g)?.map(Number) ?? [];
  const [read = 0, lessons = 0, passed = 0, exercises = 0] = await numbers("[data-progress-figures]");
  assert.deepEqual(await numbers("#full-course .part-progress"), [read + passed, lessons + exercises]);
  assert.deepEqual((await numbers("#full-course .part-facts")).slice(0, 2), [lessons, exercises]);
  assert.deepEqual(await numbers("#track-raft .part-progress"), [read + passed, read + passed]);

  await page.locator("#start").click();
  await page.getByText("1 of 3").waitFor();
  await answer(page);
  await check(page, "review-answered");
  await page.reload();
  await page.getByText("2 of 3").waitFor();
  await answer(page);
  await screenshots(page, "review-puzzle");
  await button(page, "Next").click();
  await page.getByRole("link", { name: "Start the exercise" }).waitFor();
  await button(page, "Skip").dispatchEvent("click", { detail: 2 }); // the rest of a double click on Next
  await drawn(page);
  assert.equal(await page.locator("#review-position").textContent(), "3 of 3");
  await screenshots(page, "review-exercise");
  await button(page, "Skip").click();
  await page.locator("h2:focus", { hasText: "Review finished" }).waitFor();
  assert.equal(await page.getByText(/Comes back (tomorrow|in 3 days)\./).count(), 2);
  await check(page, "review-summary");

  await page.getByRole("link", { name: "Continue the course" }).click();
  await page.getByText(/best mock exam score is 6%.*1 exercise is due/).waitFor();
  assert.match((await page.locator("#start").textContent()) ?? "", /^Next: /);
  await screenshots(page, "home-after");
});

test("the review starts a due exercise, and home then offers to finish it", async () => {
  const page = await comeBack(() => ({ exercises: { "kill-the-leader": result(false) } }));
  await page.getByRole("link", { name: "Review what you missed" }).click();
  await page.getByRole("link", { name: "Start the exercise" }).click();
  await page.locator("#goals .steps").waitFor();
  await visit.prompt();
  await visit.type("echo begun");
  await visit.shows("begun");
  await page.goto(site);
  await page.getByText("You left this exercise unfinished.").waitFor();
  await page.locator("#start").click();
  await visit.shows("begun");
  await visit.type("lab kill leader; lab until leader; etcdctl put name Jane");
  await page.locator(".verdict.is-passed").waitFor();
  await page.goto(`${site}/review/`);
  await page.getByText("1 right, 0 missed. Your next review is in 3 days.").waitFor();
  await button(page, "Review early").click();
  await page.getByRole("link", { name: "Start the exercise" }).waitFor();
});

test("the quiz recovers from a failed download, suggests a start and records no progress", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  await page.route("**/questions-*.json", (route) => route.fulfill({ body: "<html>" }), { times: 1 });
  await page.goto(site);
  await page.locator("#track-raft progress").waitFor();
  await screenshots(page, "home-new");
  await page.getByRole("link", { name: "short quiz" }).click();
  await button(page, "Prepare for the CKA exam").waitFor();
  await check(page, "quiz-goal");
  await button(page, "Prepare for the CKA exam").click();
  await button(page, "Try again").click();
  await button(page, "Start over").click();
  await button(page, "Run etcd in production").click();
  await page.getByText("1 of 8").waitFor();
  await screenshots(page, "quiz");
  await answer(page);
  await page.reload();
  await button(page, "I don’t know").waitFor();
  assert.equal(await button(page, "Back").count(), 0, "an answer is final");
  await button(page, "I don’t know").click();
  await button(page, "I don’t know").dispatchEvent("click", { detail: 2 });
  await drawn(page);
  assert.equal(await page.locator("#review-position").textContent(), "3 of 8");
  await button(page, "Back").click();
  for (let n = 2; n <= 8; n++) {
    await page.getByText(`${n} of 8`, { exact: true }).waitFor();
    await button(page, "I don’t know").click();
  }
  await page.getByRole("heading", { name: "Suggested module: Quorum and cluster health" }).waitFor();
  await check(page, "quiz-result");
  assert.equal(await stored(page), null);
  await page.getByRole("link", { name: /^Start: / }).click();
  await page.getByText(/^Step 1 of/).waitFor();
});
