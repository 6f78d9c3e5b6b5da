/** A learner is paged, repairs an incident with an instructor's cause, and reads the debrief. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { Visit } from "../visit.ts";
import { ignoreComplaints, typeLines, WorkshopServer } from "../workshop.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
/** The template of a new cause, which disables etcd on two machines. */
const CAUSE = "unit-disabled";
const visit = new Visit();

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const heading = (page: Page, name: RegExp) => page.getByRole("heading", { name }).waitFor();

test("an incident hides its cause until the debrief, which rewinds, compares and exports", async (t) => {
  const server = new WorkshopServer(t);
  const course = join(server.dir, "course");
  execFileSync(QUORUMLAB_BIN, ["exercise", "new", "--incident", join(course, "exercises", CAUSE)], { stdio: "pipe" });
  await server.start("--content", course);
  const page = await visit.open({}, server.url);
  assert.ok(!(await (await fetch(`http://127.0.0.1:${server.port}/exercises/`)).text()).includes(CAUSE));
  await page.goto(`${server.url}/on-call/?incident=0`);
  await page.getByText("An incident number is a whole number").waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);

  await page.goto(`${server.url}/on-call/?cause=${CAUSE}`);
  await press(page, "Show hint 1 of 2");
  await page.locator(".hint").waitFor();
  assert.match(page.url(), /\/on-call\/\?incident=\d+$/);
  await page.reload();
  await page.getByText("Find out which members respond").waitFor();
  await page.getByLabel("Cause", { exact: true }).selectOption(CAUSE);
  await press(page, "Resolve");
  await page.getByText("Your diagnosis is saved, and").waitFor();
  assert.deepEqual(await page.getByRole("tab").allInnerTexts(), ["Terminal", "Logs"]);
  await page.getByRole("tab", { name: "Logs" }).click();
  await page.locator(".log-time").first().press("Enter");
  await page.getByRole("tab", { name: "Terminal" }).click();
  const spoilers = "#stage, #stage-head, #stage-twin, #stage-compact, #timeline, .time-end button, .is-looking-back";
  assert.equal(await page.locator(spoilers).filter({ visible: true }).count(), 0);
  assert.equal(await page.locator("#announcer").textContent(), "");
  assert.deepEqual(await visit.inBothThemes(), []);

  await typeLines(page, "for n in 1 2 3; do ssh etcd-$n systemctl enable --now --no-block etcd; done");
  await heading(page, /^Resolved 4 of 4/);
  const findings = await page.locator(".findings").innerText();
  const rewindToPage = async (): Promise<void> => {
    await page.locator('[data-finding="paged"] button').click();
    await page.locator('.is-looking-back #stage .member:not([data-state="up"])').nth(1).waitFor();
  };
  await rewindToPage();
  await visit.type("lab status >/dev/null; echo exit=$?");
  await page.getByText("You are in a branch").waitFor();
  await visit.shows("exit=0");
  assert.equal(await page.locator(".findings").innerText(), findings);
  await rewindToPage();
  assert.deepEqual(await visit.inBothThemes(), []);

  await press(page, "Reference repair");
  await page.locator(".reference-run pre", { hasText: "lab resolve" }).waitFor();
  assert.deepEqual(await visit.violations(), []);
  await page.locator(".speed-text").click();
  await page.getByRole("slider", { name: "Speed" }).press("Home"); // so that neither run ends during the test
  await press(page, "Play both");
  await page.locator('.is-looking-back .is-play[aria-label="Pause"]').waitFor();
  await press(page, "Pause both");
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Export postmortem")]);
  const postmortem = readFileSync(await file.path(), "utf8");
  assert.match(postmortem, /## Root cause\n\nThe etcd unit was stopped and disabled/);
  assert.match(postmortem, /\| Time to recovery \| \d[^|]* s \| \d+ s \|/);

  await press(page, "Next incident");
  await page.getByRole("cell", { name: "Went well" }).waitFor();
  ignoreComplaints(visit);
});
