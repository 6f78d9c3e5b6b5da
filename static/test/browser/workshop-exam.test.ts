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
  openDevice,
  savedRun,
  typeLines,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();
const TASK = "cka-backup";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

test("an exam survives a crash, a second device and an early close", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const instructor = await visit.open({}, server.url);
  const code = await createWorkshop(instructor, server, '[name="exam"]');
  const board = instructor.url();

  const laptop = await openDevice(t, visit, server.url);
  const link = await joinWorkshop(laptop, server.url, code, "Ana");
  await laptop.getByRole("link", { name: "Exam: " }).first().click();
  await press(laptop, "Begin the exam");
  await laptop.getByRole("dialog").getByRole("button", { name: "Begin the exam" }).click();
  const inputs = (page: Page, count: number) =>
    waitUntil(`${count} saved inputs`, async () => (await savedRun(page, TASK))?.inputs.length === count);
  await inputs(laptop, 1);
  const lines = await examSolution(laptop, TASK);
  await typeLines(laptop, "echo before the crash");
  await inputs(laptop, 2);
  await instructor.getByRole("link", { name: "Ana", exact: true }).click();
  await server.kill();
  await laptop.context().close();
  await server.start();

  const spare = await openDevice(t, visit, server.url);
  await spare.clock.setSystemTime(Date.now() + 5 * 3_600_000);
  await spare.goto(link);
  await spare.getByRole("link", { name: "Exam: " }).first().click();
  await spare.locator(".xterm-rows").getByText("before the crash", { exact: true }).waitFor();
  assert.match(await spare.locator(".exam-clock").innerText(), /5\d:\d\d/);
  await instructor.reload();
  await instructor.getByLabel("Extra minutes").fill("30");
  await press(instructor, "Save exam allowance");
  await typeLines(spare, ...lines);
  await inputs(spare, 2 + lines.length);
  await spare.locator(".exam-clock", { hasText: /8\d:\d\d/ }).waitFor();

  await instructor.goto(`${board}/settings`);
  await instructor.getByLabel("Withhold scores").uncheck();
  await press(instructor, "Save");
  await instructor.getByText("Your change was saved.").waitFor();
  await press(instructor, "Close now");
  await press(instructor, "Close the workshop");
  await spare.getByText("Passed and verified: 5 of 5 points").waitFor({ timeout: 240_000 });
  await spare.getByText("The exam is closed.").waitFor();
  await press(instructor, "Open now");
  await press(instructor, "Open the workshop");
  await instructor.getByRole("link", { name: "Grades" }).click();
  assert.equal(await instructor.locator("td.total").innerText(), "5");
  await spare.reload();
  await spare.getByText("You have no exam attempts left.").waitFor();
  ignoreComplaints(visit, "ERR_CONNECTION_", "ERR_EMPTY_RESPONSE");
});
