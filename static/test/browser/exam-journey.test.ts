/** A candidate takes the mock exam and reads its report. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { begin, finish, points, solve, tasks } from "./exam.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const button = (name: string) => visit.page.getByRole("button", { name, exact: true });

test("a task is left, come back to and finished; the report has its points and links lessons for the others", async () => {
  await begin(visit);
  const [first, second] = await tasks(visit);
  assert.ok(first !== undefined && second !== undefined);
  assert.equal(await visit.page.locator(".exam-task").count(), 8);
  await visit.type("echo I was here");
  await visit.shows("I was here");
  await button("Flag").click();
  await button("Next task").click();
  await visit.until("another cluster", async () => !(await visit.lines()).some((line) => line.includes("I was here")));
  await visit.prompt();
  await visit.page.getByRole("button", { name: /^Task 1: .*flagged/ }).click();
  await visit.shows("I was here");
  await visit.prompt();
  await solve(visit, first);
  assert.equal(
    await visit.page.locator(".timeline-mark.is-passed").count(),
    0,
    "the grader is not heard before the end",
  );
  assert.deepEqual(await visit.violations(), []);
  await finish(visit);
  const [mine, ...others] = await points(visit);
  assert.equal(mine, `${first.points} / ${first.points}`);
  assert.ok(
    others.every((text) => text.startsWith("0 / ")),
    others.join(),
  );
  assert.equal(await visit.page.getByText("You didn’t open this task.").count(), 6);
  assert.equal(await visit.page.locator(".exam-result a").count(), 7);
  assert.deepEqual(await visit.violations(), []);
  await visit.page.getByRole("button", { name: "Replay your run" }).first().click();
  await visit.until("its end", async () => (await visit.lines()).includes("so much for that"));
  await visit.page.reload();
  await visit.page.locator(".exam-report").waitFor();
  await visit.page.goto(`${site}/`);
  await visit.page.getByText(/^best \d+%$/).waitFor();
  // Only the task that was opened and failed is a miss.
  await visit.page.getByRole("link", { name: /^1 exam task will come back/ }).click();
  await button("Review early").click();
  await visit.page.getByText(/^You missed the mock exam task/).waitFor();
  await visit.page.getByRole("radio").first().waitFor();
});
