/** An instructor runs one exam for three learners, from the roster to the released grades. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { waitUntil } from "./programs.ts";
import { Visit } from "./visit.ts";
import {
  createWorkshop,
  examSolution,
  ignoreComplaints,
  joinWorkshop,
  savedRun,
  typeLines,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();
const TASK = "cka-backup";
const { SCREENSHOTS } = process.env;

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();
const saved = (page: Page, count: number) =>
  waitUntil(`${count} saved inputs`, async () => (await savedRun(page, TASK))?.inputs.length === count);

async function picture(page: Page, name: string): Promise<void> {
  if (SCREENSHOTS) {
    await page.screenshot({ path: `${SCREENSHOTS}/exam-${name}.png`, fullPage: true });
  }
}

test("three learners take an exam that is paused, closed, reopened and released", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const staff = await visit.open({ timezoneId: "UTC" }, server.url);
  const code = await createWorkshop(staff, server, '[name="exam"]');
  const board = staff.url();
  const inspect = async (name: string): Promise<void> => {
    await staff.waitForLoadState();
    assert.deepEqual(await visit.violations(), [], name);
    await picture(staff, name);
  };
  const act = async (action: string, confirmation = action): Promise<void> => {
    await press(staff, action);
    await staff.locator("[data-confirmation]").waitFor();
    await inspect(`confirm-${action}`);
    await press(staff, confirmation);
    await staff.getByText("Your change was saved.").waitFor();
  };
  const open = async (name: string): Promise<Page> => {
    const page = await visit.openDevice(server.url);
    await joinWorkshop(page, server.url, code, name, `S-${name}`);
    await page.getByRole("link", { name: "Exam: " }).first().click();
    await press(page, "Begin the exam");
    return page;
  };
  const begin = async (page: Page): Promise<Page> => {
    await page.getByRole("dialog").getByRole("button", { name: "Begin the exam" }).click();
    await saved(page, 1);
    return page;
  };

  await staff.goto(`${board}/people`);
  await staff.getByLabel("paste names").fill("Name,ID number,Group\nAna,S-Ana,Red\nBen,S-Ben,Red\nCy,S-Cy,Blue");
  await press(staff, "Preview import");
  await press(staff, "Import");
  await press(staff, "Admit only the roster");

  // Ana passes a task and ends her attempt.
  const ana = await begin(await open("Ana"));
  const lines = await examSolution(ana, TASK);
  await typeLines(ana, ...lines, "etcdctl --endpoints 127.0.0.1:1 --command-timeout 1s get name");
  await saved(ana, 2 + lines.length);
  assert.equal(await ana.getByRole("button", { name: /^Share/ }).count(), 0);
  await press(ana, "End the exam");
  await press(ana, "End it");
  await ana.getByText("when staff release the results").waitFor();
  assert.doesNotMatch(await ana.locator("#exam").innerText(), /\d \/ \d|points/);
  assert.equal(await ana.locator(".why-button").count(), 0);

  // Cy starts shortly before the group's closing date, after its due date, and then closes the tab.
  const inMinutes = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString().slice(0, 16);
  await staff.goto(`${board}/groups?group=Blue`);
  await staff.getByLabel("Due").fill(inMinutes(-5));
  await staff.getByLabel("Closes").fill(inMinutes(40));
  await inspect("groups");
  await press(staff, "Save dates");
  await staff.getByText("Your change was saved.").waitFor();
  const cy = await open("Cy");
  assert.match(
    await cy.getByRole("dialog").innerText(),
    /only 3\d minutes instead of 60.*due date has passed.*no points/s,
  );
  await picture(cy, "terms");
  await (await begin(cy)).getByRole("alert").getByText("Work from now on earns no points").waitFor();
  assert.match(await cy.locator(".exam-clock").innerText(), /\b0:00/);
  await picture(cy, "late");

  // Ben's open page follows everything that staff do.
  const ben = await begin(await open("Ben"));
  await typeLines(ben, "echo before the pause");
  await staff.goto(`${board}/exam`);
  await staff.getByLabel("Message to everyone").fill("Fire drill");
  await press(staff, "Send announcement");
  await act("Pause");
  await ben.getByRole("heading", { name: "The exam is paused" }).waitFor();
  await ben.getByText("Your clock is stopped").waitFor();
  await cy.getByText("A pause does not move the due date").waitFor();
  await cy.goto("about:blank");
  await ben.getByText("Fire drill").waitFor();
  await picture(ben, "paused");
  const frozen = await ben.locator(".exam-clock").innerText();
  await ben.reload();
  await ben.getByRole("heading", { name: "The exam is paused" }).waitFor();
  assert.equal(await ben.locator(".exam-clock").innerText(), frozen);
  await inspect("view");
  await staff.getByLabel("Minutes to add").fill("20");
  await act("Add time", "Change the time");
  await act("Resume");
  await ben.locator(".exam-sheet .prose").waitFor();
  assert.match(await ben.locator(".exam-clock").innerText(), /7\d:\d\d/);
  await press(ben, "Dismiss");
  await typeLines(ben, "echo after the pause");
  await saved(ben, 3);

  await staff.goto(`${board}/settings`);
  await act("Close now", "Close the workshop");
  await ben.getByText("The exam closed.").waitFor();
  await picture(ben, "withheld");
  await act("Open now", "Open the workshop");
  await staff.goto(`${board}/exam`);
  assert.equal(await staff.getByRole("cell", { name: "Ended by closing" }).count(), 2);
  await act("Reopen");
  await ben.locator(".xterm-rows").getByText("after the pause", { exact: true }).waitFor();
  await ben.locator(".exam-sheet .prose").waitFor();
  await typeLines(ben, ...(await examSolution(ben, TASK)));
  await saved(ben, 3 + lines.length);
  await staff.getByRole("link", { name: "Cy", exact: true }).click();
  await inspect("person");
  await staff.goto(`${board}/exam`);
  await act("End", "End the exam");
  await ben.getByText("Staff ended this attempt.").waitFor();

  await act("Close the exam…", "Close the exam");
  await act("Release results…", "Release results");
  for (const page of [ana, ben]) {
    await page.getByText("Passed and verified: 5 of 5 points").waitFor({ timeout: 240_000 });
  }
  await picture(ben, "released");
  await staff.goto(`${board}/grades`);
  assert.deepEqual(await staff.locator("td.total").allInnerTexts(), ["5", "5", "0"]);

  // Ana's replay explains her failed command while the results are released. That of staff always does.
  await ana.locator(".exam-report summary").first().click();
  await press(ana, "Replay your run");
  await press(ana, "Why?");
  await ana.locator(".why-panel").waitFor();
  await staff.goto(`${board}/exam`);
  await press(staff, "Withhold results");
  await ana.locator(".why-panel, .why-button").first().waitFor({ state: "detached" });
  await staff.goto(`${board}/grades`);
  await staff.locator(`tbody a[href*="${TASK}"]`).first().click();
  await staff.getByRole("link", { name: "Watch the run" }).first().click();
  await staff.locator(".xterm .why-button").waitFor();
  await staff.getByRole("heading", { name: "Back up etcd", level: 2 }).waitFor();
  ignoreComplaints(visit, "status of 422"); // the join page asks for the ID
});
