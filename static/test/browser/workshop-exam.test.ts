import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { waitUntil } from "./programs.ts";
import { Visit } from "./visit.ts";
import {
  admitRoom,
  createWorkshop,
  examSolution,
  ignoreComplaints,
  SERVER_KILLED,
  joinWorkshop,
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

  const laptop = await visit.openDevice(server.url);
  const link = await joinWorkshop(laptop, server.url, code, "Ana");
  await admitRoom(instructor);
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

  const spare = await visit.openDevice(server.url);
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
  ignoreComplaints(visit, ...SERVER_KILLED);
});

test("an attempt that a restore has lost ends with an explanation, and its work reaches staff", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const instructor = await visit.open({}, server.url);
  const code = await createWorkshop(instructor, server, '[name="exam"]');
  const ana = await visit.openDevice(server.url);
  await joinWorkshop(ana, server.url, code, "Ana");
  await admitRoom(instructor);
  const backup = join(server.dir, "backup.sqlite");
  server.admin("backup", backup);

  await ana.getByRole("link", { name: "Exam: " }).first().click();
  await press(ana, "Begin the exam");
  await ana.getByRole("dialog").getByRole("button", { name: "Begin the exam" }).click();
  await waitUntil("the task", async () => (await savedRun(ana, TASK)) !== undefined);
  const lines = await examSolution(ana, TASK);
  await typeLines(ana, ...lines);
  await waitUntil("the saved inputs", async () => (await savedRun(ana, TASK))?.inputs.length === 1 + lines.length);
  await server.kill();
  server.admin("restore", backup);
  await server.start();

  await ana.getByRole("heading", { name: "The server has lost this attempt" }).waitFor();
  await waitUntil("a run to review", async () => {
    const review = await instructor.evaluate(async () => (await fetch(`${location.pathname}/review`)).text());
    return review.includes("<td>0</td><td>5</td>");
  });
  assert.notEqual(await ana.locator(".work-state").innerText(), "Not sent");
  ignoreComplaints(visit, ...SERVER_KILLED, "status of 409");
});
