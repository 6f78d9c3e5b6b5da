/** The page's side of ../my-runs.test.ts: the Runs list, credit, and what a link or a file opens. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const EXERCISE = `${site}/exercises/kill-the-leader/`;

const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const message = (hasText: string) => visit.page.locator("#message", { hasText }).waitFor();
const shown = (line: string) => visit.until(line, async () => (await visit.lines()).includes(`$ ${line}`));
const runs = () => visit.page.locator(".runs option").allTextContents();
const bestTime = () =>
  visit.page.evaluate(
    () => JSON.parse(localStorage.getItem("quorumlab.progress") ?? "{}").exercises?.["kill-the-leader"],
  );

async function run(line: string): Promise<void> {
  await visit.type(line);
  await shown(line);
}

test("a new attempt and one that has ended are both under Runs, and belong to one course ID", async () => {
  const page = await visit.open();
  await page.goto(`${EXERCISE}?learner=ada`);
  await visit.type("lab kill leader; lab until leader; etcdctl put name Jane");
  await page.locator(".moment").waitFor();
  await page.goto(`${site}/exercises/`);
  await page.goto(EXERCISE);
  await message("Goal 1 of 3");
  await run("echo second");

  await page.reload();
  await button("Continue").waitFor();
  assert.equal(await button("Start over").count(), 1);
  const [first, second] = await runs();
  assert.match(first ?? "", /^Run 1 · Passed · \w+ \d+, \d+:\d\d/);
  assert.match(second ?? "", /^Run 2 · Unfinished, 1 command · /);
  await page.getByRole("combobox", { name: "Runs" }).selectOption({ index: 0 });
  await page.locator(".moment").waitFor();
  await page.getByRole("combobox", { name: "Runs" }).selectOption({ index: 1 });
  await shown("echo second");

  await page.goto(`${EXERCISE}?learner=bob`);
  await message("Goal 1 of 3");
  await visit.prompt();
  assert.deepEqual([await runs(), (await visit.lines()).includes("$ echo second")], [[], false]);
  await page.goto(`${EXERCISE}?learner=ada`);
  await shown("echo second");
});

test("a link opens at the sender's instant, a file survives a reload, and finishing either earns nothing", async () => {
  const sender = await visit.open();
  await sender.goto(EXERCISE);
  await run("lab kill leader");
  await button("Pause").click();
  await button("Share this run").click();
  const link = await sender.locator(".share-field").first().inputValue();
  const instant = await visit.instant();
  const [download] = await Promise.all([sender.waitForEvent("download"), button("Save as a file").click()]);
  const buffer = readFileSync(await download.path());

  const finish = async (): Promise<void> => {
    await visit.type("lab until leader; etcdctl put name Jane");
    await visit.page.locator(".moment", { hasText: "does not count for you" }).waitFor();
    assert.equal(await bestTime(), undefined);
  };
  const page = await visit.open();
  await page.goto(link);
  await shown("lab kill leader");
  await page.getByText("You are viewing someone else’s run").waitFor();
  await visit.until("the sender's instant", async () => Math.abs((await visit.instant()) - instant) <= 10);
  await finish();

  await button("Share this run").click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button("Open a file…").click()]);
  await chooser.setFiles({ name: "run.json", mimeType: "application/json", buffer });
  await message("Goal 3 of 3");
  await page.reload();
  await page.getByText("You are viewing a run of “Kill the leader” from a file").waitFor();
  await message("Goal 3 of 3");
  await finish();
});
