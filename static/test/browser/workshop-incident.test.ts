/** An incident as an item of a workshop. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { Visit } from "./visit.ts";
import { createWorkshop, ignoreComplaints, joinWorkshop, savedRun, WorkshopServer } from "./workshop.ts";

const visit = new Visit();

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const heading = (page: Page, name: RegExp) => page.getByRole("heading", { name }).waitFor();

test("a workshop's incident moves to another device, follows the rules, and opens for staff", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const instructor = await visit.open({}, server.url);
  const code = await createWorkshop(instructor, server, '[value="on-call-easy"]');
  await instructor.getByRole("link", { name: "Settings" }).click();
  await instructor.getByLabel("Allow solutions").uncheck();
  await instructor.getByLabel("Cost of each hint").fill("10");
  await instructor.getByLabel("Cost of each hint").press("Enter");

  const laptop = await visit.openDevice(server.url);
  const link = await joinWorkshop(laptop, server.url, code, "Ana");
  const item = 'a[href$="#exercise-on-call-easy"]';
  await laptop.locator(item).click();
  await press(laptop, "Page me");
  await press(laptop, /^Show hint 1/);
  await press(laptop, "Open the hint");
  const hint = await laptop.locator(".hint").innerText();
  await visit.until("the hint is saved", async () => (await savedRun(laptop, "on-call-easy"))?.inputs.length === 2);
  await laptop.close();

  const phone = await visit.openDevice(server.url, { viewport: { width: 390, height: 800 } });
  await phone.goto(link);
  await phone.locator(item).click();
  assert.equal(await phone.locator(".hint").innerText(), hint);
  await press(phone, "Escalate");
  await press(phone, "Escalate and end");
  await heading(phone, /^Not resolved 0 of 4/);
  const findings = await phone.locator(".findings").textContent();
  assert.equal(await phone.getByRole("heading", { name: "Explanation" }).count(), 0);
  await press(phone, "Reference repair");
  await phone.getByText("not available while a workshop withholds solutions").waitFor();
  await phone.locator(".work-status", { hasText: /verif/i }).waitFor();

  const seed = async () => (await savedRun(phone, "on-call-easy"))?.seed;
  const first = await seed();
  await press(phone, "New incident");
  await phone.getByRole("dialog").getByRole("button", { name: "Page me" }).click();
  await press(phone, /^Show hint 1/);
  await press(phone, "Open the hint");
  await visit.until("a new incident is saved", async () => (await seed()) !== first);
  await phone.close();

  await instructor.getByRole("link", { name: "Grades" }).click();
  await instructor.locator(".grades td a").click();
  await instructor.getByRole("link", { name: "Watch the run" }).first().click(); // the latest; a pause is graded too
  assert.equal(await instructor.locator(".findings").textContent(), findings);
  ignoreComplaints(visit);
});
