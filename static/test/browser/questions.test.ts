/** Marked questions in a custom lesson, from the learner's answer to the instructor's page. */

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inBothThemes, Visit } from "./visit.ts";
import { createWorkshop, ignoreComplaints, joinWorkshop, WorkshopServer } from "./workshop.ts";

const LESSON = `---
title: Our majorities
part: Consensus
order: 99
minutes: 5
summary: A lesson with questions.
---

## Check yourself

> [!QUESTION]
> A five-member cluster loses two members. What happens to \`etcdctl put\`?
> - [ ] It fails until a member returns
>   - Why: Three of five is still a majority.
> - [ ] It succeeds, but is not durable
>   - Why: An acknowledged write is on the disks of a majority.
> - [x] It succeeds
>   - Why: A write needs three members, and three remain.

> [!PUZZLE] commit
`;

const visit = new Visit();

test("a question is marked and explained, and the instructor sees the first answer", async (t) => {
  const server = new WorkshopServer(t);
  const course = join(server.dir, "course");
  mkdirSync(join(course, "lessons/ours"), { recursive: true });
  writeFileSync(join(course, "lessons/ours/lesson.md"), LESSON);
  await server.start("--content", course);
  const staff = await visit.open({}, server.url);
  const code = await createWorkshop(staff, server, '[name="lesson"][value="ours"]', { sealed: true });
  const page = await visit.openDevice(server.url);
  await joinWorkshop(page, server.url, code, "Bob");
  await page.getByRole("link", { name: "Our majorities" }).first().click();
  const question = page.locator("[data-question] .question-view");
  const focused = () => page.evaluate(() => document.activeElement?.textContent);
  const answer = async (choice: string): Promise<void> => {
    const stored = page.waitForResponse((response) => response.url().includes("/answers/") && response.ok());
    await question.getByLabel(choice, { exact: true }).check();
    await page.keyboard.press("Enter");
    await stored;
  };

  await question.getByRole("button", { name: "Check" }).click();
  await question.getByText("Choose an answer first").waitFor();
  await answer("It fails until a member returns");
  assert.equal(await focused(), "Incorrect.");
  assert.deepEqual((await question.locator(".choice-why").allTextContents()).sort(), [
    "A write needs three members, and three remain.",
    "Three of five is still a majority.",
  ]);
  assert.equal((await question.innerText()).match(/incorrect/gi)?.length, 1);
  await question.getByRole("button", { name: "Explain the other choices" }).click();
  await question.getByText("on the disks of a majority").waitFor();
  assert.deepEqual(await inBothThemes(page, ".prose"), []);

  await page.reload();
  await page.getByText("You missed this last time").waitFor();
  await answer("It succeeds");
  assert.equal(await focused(), "Correct.");

  const puzzle = page.locator("[data-puzzle]");
  const first = await puzzle.locator(".question-prompt").innerHTML();
  await puzzle.getByRole("radio").first().check();
  await puzzle.getByRole("button", { name: "Check" }).click();
  await puzzle.getByRole("button", { name: "Another one" }).click();
  await puzzle.locator(".question-prompt:focus").waitFor();
  assert.notEqual(await puzzle.locator(".question-prompt").innerHTML(), first);

  await staff.getByRole("link", { name: "Questions" }).click();
  const row = await staff.getByRole("row", { name: /five-member/ }).innerText();
  assert.match(row, /1 of 1 wrong\s+1 learner chose: It fails until a member returns\s+Three of five/);
  await staff.setViewportSize({ width: 390, height: 844 });
  assert.equal(await staff.evaluate(() => document.documentElement.scrollWidth), 390);
  assert.deepEqual(await visit.inBothThemes(), []);
  ignoreComplaints(visit);
});
