/** A learner is paged, repairs the cluster and studies the debrief. The cause is the template for instructors. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { fits, fitsEverywhere, isAccessible, LAPTOP, ROWS, screenshots } from "./inspect.ts";
import { runUntil, Visit } from "./visit.ts";
import { ignoreComplaints, typeLines, WorkshopServer } from "./workshop.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
/** It disables etcd on two machines. */
const CAUSE = "unit-disabled";
const visit = new Visit();
const button = (name: string) => visit.page.getByRole("button", { name, exact: true });

async function causeIsHidden(page: Page): Promise<void> {
  assert.deepEqual(await page.getByRole("tab").allInnerTexts(), ["Terminal", "Logs"]);
  await page.getByRole("tab", { name: "Logs" }).click();
  await page.locator(".log-time").first().press("Enter");
  await page.getByRole("tab", { name: "Terminal" }).click();
  const spoilers = "#stage, #stage-head, #stage-twin, #stage-compact, #timeline, .time-end button, .is-looking-back";
  assert.equal(await page.locator(spoilers).filter({ visible: true }).count(), 0);
  assert.equal(await page.locator("#announcer").textContent(), "");
}

async function dashboardFits(page: Page): Promise<void> {
  await button("Dashboard").click();
  await page.locator(".series-labels p").first().waitFor();
  await fitsEverywhere(page, "incident");
  await button("Dashboard").press("Alt+m");
  await page.getByRole("tab", { name: "Dashboard", selected: true }).waitFor();
  await fits(page, "maximized");
  assert.equal((await page.locator("#dock-panel").boundingBox())?.width, LAPTOP.width);
  await screenshots(page, "maximized-1366");
  await page.keyboard.press("Alt+m");
  await page.getByRole("tab", { name: "Terminal", selected: true }).waitFor();
  await page.locator('[aria-label="Maximize Dashboard"]:focus').waitFor();
}

async function debriefRewindsAndBranches(page: Page): Promise<void> {
  const findings = await page.locator(".findings").innerText();
  const rewindToPage = async (): Promise<void> => {
    await page.locator('[data-finding="paged"] button').click();
    await page.locator('.is-looking-back #stage .member:not([data-state="up"])').nth(1).waitFor({ state: "attached" });
  };
  await page.locator(".why-sentences .is-cause").first().waitFor();
  await page.locator('[data-finding="evidence"] button').click();
  await page.locator(".is-looking-back #stage .member.is-lit").waitFor();
  // Only a leader that survives logs something specific. Otherwise the evidence is the diagram.
  if ((await page.locator('[data-finding="evidence"]').innerText()).includes(" logged ")) {
    await page.getByRole("tab", { name: "Logs", selected: true }).waitFor();
    await page.locator(".is-evidence").waitFor();
    await page.getByRole("tab", { name: "Terminal", exact: true }).click();
  }
  await screenshots(page, "debrief-evidence");
  await fits(page, "evidence");
  await rewindToPage();
  await fitsEverywhere(page, "debrief", ROWS.reading);
  await visit.type("lab status >/dev/null; echo exit=$?");
  await page.getByText("You are in a branch").waitFor();
  await visit.shows("exit=0");
  assert.equal(await page.locator(".findings").innerText(), findings);
  await rewindToPage();
  await isAccessible(page, "debrief");
}

async function referenceRepairIsShown(page: Page): Promise<void> {
  await button("Reference repair").click();
  await page.locator(".repair-command", { hasText: "lab resolve" }).waitFor();
  await page.locator(".repair-output").first().waitFor();
  const clipped = await page.locator(".repair, .repair pre").evaluateAll((all) => {
    return all.filter((box) => box.scrollHeight > box.clientHeight).length;
  });
  assert.equal(clipped, 0, "the transcript scrolls with the text");
  assert.deepEqual(await visit.violations(), []);
  await fitsEverywhere(page, "reference", ROWS.reading);
}

test("an incident hides its cause until it is repaired, survives a reload, and has a debrief", async (t) => {
  const server = new WorkshopServer(t);
  const course = join(server.dir, "course");
  execFileSync(QUORUMLAB_BIN, ["exercise", "new", "--incident", join(course, "exercises", CAUSE)], { stdio: "pipe" });
  await server.start("--content", course);
  assert.ok(!(await (await fetch(`http://127.0.0.1:${server.port}/exercises/`)).text()).includes(CAUSE));
  const page = await visit.open({ viewport: LAPTOP }, server.url);
  await page.goto(`${server.url}/on-call/?incident=0`);
  await page.getByText("An incident number is a whole number").waitFor();
  await isAccessible(page, "start");

  await page.goto(`${server.url}/on-call/?cause=${CAUSE}`);
  await button("Show hint 1 of 2").click();
  await page.locator(".hint").waitFor();
  assert.match(page.url(), /\/on-call\/\?incident=\d+$/);
  await page.reload();
  await page.getByText("Find out which members respond").waitFor();
  await button("Put this incident aside").click();
  await page.getByRole("button", { name: /^Continue incident \d+$/ }).waitFor();
  await isAccessible(page, "start with an open incident");
  assert.equal(await page.evaluate(() => document.activeElement?.id), "text");
  const open = await page.getByRole("button", { name: /^Continue incident/ }).innerText();
  await page.locator("input[name=number]").fill(open.replace(/\D/g, ""));
  await button("Open").click();
  await page.getByText("Find out which members respond").waitFor(); // it is continued, and not started again
  await button("Put this incident aside").click();
  await page.getByRole("button", { name: /^Continue incident/ }).click();
  await page.getByText("Find out which members respond").waitFor();
  await page.getByLabel("Cause", { exact: true }).selectOption(CAUSE);
  await button("Resolve").click();
  await page.locator(".incident-feedback", { hasText: "Your diagnosis is saved, and" }).waitFor();
  await causeIsHidden(page);
  await isAccessible(page, "incident");
  await dashboardFits(page);

  await typeLines(page, "for n in 1 2 3; do ssh etcd-$n systemctl enable --now --no-block etcd; done");
  await runUntil(page, "verdict");
  await page.getByRole("heading", { name: /^Resolved 4 of 4/ }).waitFor();
  await debriefRewindsAndBranches(page);
  await referenceRepairIsShown(page);
  const [file] = await Promise.all([page.waitForEvent("download"), button("Export postmortem").click()]);
  const postmortem = readFileSync(await file.path(), "utf8");
  assert.match(postmortem, /## Root cause\n\nThe etcd unit was stopped and disabled/);
  assert.match(postmortem, /\| Time to recovery \| \d[^|]* s \| \d+ s \|/);

  await button("Next incident").click();
  await page.getByRole("cell", { name: "Went well" }).waitFor();
  ignoreComplaints(visit);
});
