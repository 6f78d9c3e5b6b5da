/** A sealed exam, from its composition to the report: a private task, an incident, an outage and a second device. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import type { Page } from "playwright-core";
import { expectConcealed } from "./exam.ts";
import { waitUntil } from "./programs.ts";
import { inBothThemes, Visit } from "./visit.ts";
import {
  admitRoom,
  createWorkshop,
  ignoreComplaints,
  joinWorkshop,
  openExam,
  savedRun,
  typeLines,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();
const { SCREENSHOTS } = process.env;

const TASK = {
  "exercise.yaml": `version: 2
title: Open the vault
kind: exam
lesson: elections
minutes: 5
level: 1
cluster: {members: 3}
start: etcdctl put vault 4711; sleep 3; etcdctl del vault; lab disk m2 slow 37ms
steps:
  - id: open
    title: The vault is open
    check: expect "The value of vault" open "$(etcdctl get vault --print-value-only)"
    points: 5
never:
  - {when: not m3.up, say: A member was stopped., costs: 2, fatal: true}
`,
  "task.md": "Set `vault` to `open`.\n",
  "solution.sh": "etcdctl put vault open\n",
  "wrong/one.sh": "# stops at: open\ntrue\n",
  "wrong/two.sh": "# stops at: open\netcdctl put vault shut\n",
};

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();
const terminalShows = (page: Page, text: string) => page.locator(".xterm-rows").getByText(text).first().waitFor();

async function inspect(page: Page, name: string): Promise<void> {
  assert.deepEqual(await inBothThemes(page), [], name);
  if (SCREENSHOTS) {
    await page.screenshot({ path: `${SCREENSHOTS}/sealed-${name}.png` });
  }
}

test("a sealed task has one run across an offline pause and two devices, and a report", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const staff = await visit.open({}, server.url);
  const code = await createWorkshop(staff, server, '[name="exam"]', { sealed: true });
  const board = staff.url();
  const proctor = async (action: string, confirmation = action): Promise<void> => {
    await staff.goto(`${board}/exam`);
    await press(staff, action);
    await staff.locator("[data-confirmation]").getByRole("button", { name: confirmation }).click();
    await staff.getByText("Your change was saved.").waitFor();
  };

  await staff.goto(`${board}/exam/tasks`);
  const files = Object.fromEntries(Object.entries(TASK).map(([name, text]) => [`vault/${name}`, strToU8(text)]));
  const buffer = Buffer.from(zipSync(files));
  await staff.getByLabel("ZIP file").setInputFiles({ name: "tasks.zip", mimeType: "application/zip", buffer });
  await press(staff, "Add to the exam");
  await staff.getByText("1 task worth 5 points").waitFor();
  await staff.locator('[value="on-call-easy"]').check();
  await press(staff, "Add to the exam");
  await staff.getByText("2 tasks worth 9 points").waitFor();
  await inspect(staff, "tasks");
  await staff.getByRole("link", { name: "Open the exam…" }).click();
  await staff.getByText("Any time until you close the exam.").waitFor();
  await inspect(staff, "opening");
  await openExam(staff, board);

  const laptop = await visit.openDevice(server.url);
  const link = await joinWorkshop(laptop, server.url, code, "Ana");
  let releaseScript = (): void => {};
  const released = new Promise<void>((resolve) => (releaseScript = resolve));
  await laptop.route("**/assets/bind-*.js", (route) => released.then(() => route.continue()));
  await laptop.getByRole("link", { name: "Exam: Task 1" }).click();
  await laptop.locator("#exam-intro .prose").waitFor({ state: "attached" });
  assert.equal(await laptop.locator("#exam-intro").isVisible(), false, "the mock exam's rules");
  releaseScript();
  await laptop.getByText("A task has one run.").waitFor();
  await laptop.getByText("Staff must admit you").waitFor();
  await staff.getByRole("button", { name: "Admit all 1" }).waitFor();
  await inspect(staff, "waiting");
  await admitRoom(staff);
  await press(laptop, "Begin the exam");
  await laptop.getByRole("dialog").getByRole("button", { name: "Begin the exam" }).click();
  await laptop.getByRole("heading", { name: "Open the vault" }).waitFor();
  const key = await laptop.evaluate(async () => (await (await fetch("/api/v1/class/runs")).json()).items[0].key);
  const saved = (count: number) =>
    waitUntil(`${count} saved inputs`, async () => (await savedRun(laptop, key))?.inputs.length === count);
  await typeLines(laptop, "lab kill m3", "lab start m3");
  await saved(3);
  await expectConcealed(laptop, /\b4711\b|\b37 ?ms|lab disk/, 3);
  await press(laptop, "Play");
  await inspect(laptop, "task");
  await laptop.evaluate(() => document.body.appendChild(document.createElement("div")).classList.add("update"));
  assert.equal(await laptop.locator(".update").isVisible(), false, "the offer of a course update");
  assert.equal(await laptop.getByRole("button", { name: /^Share/ }).count(), 0);
  const dataTransfer = await laptop.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(["{}"], "run.json"));
    return transfer;
  });
  await laptop.dispatchEvent("body", "drop", { dataTransfer });
  await laptop.getByRole("dialog").getByText("Not available in an exam").waitFor();
  await laptop.keyboard.press("Escape");

  // The pause must last longer than the ten seconds that the server allows for late commands.
  await laptop.context().setOffline(true);
  await proctor("Pause");
  const paused = Date.now();
  await typeLines(laptop, "etcdctl put vault open");
  await waitUntil("a long pause", () => Date.now() - paused > 10_500);
  await proctor("Resume");
  await laptop.context().setOffline(false);
  await saved(4);

  // The laptop misses what the phone adds, so its next command is set aside.
  await laptop.context().setOffline(true);
  const phone = await visit.openDevice(server.url);
  await phone.goto(link);
  await phone.getByRole("link", { name: "Exam: Task 1" }).click();
  await terminalShows(phone, "etcdctl put vault open");
  await typeLines(phone, "echo from the phone");
  await waitUntil("the phone's input", async () => (await savedRun(phone, key))?.inputs.length === 5);
  await typeLines(laptop, "etcdctl put vault shut");
  await laptop.context().setOffline(false);
  await laptop.getByText("They are saved for staff to review.").waitFor();
  await terminalShows(laptop, "from the phone");
  await inspect(laptop, "set-aside");
  await laptop.goto("about:blank");

  await phone.goto(link);
  await phone.evaluate(() => localStorage.clear()); // as on a new device
  await phone.getByRole("link", { name: "Exam: Task 2" }).click();
  await phone.locator(".incident-monitors").waitFor();
  assert.equal(await phone.locator("#stage").isVisible(), false);
  await inspect(phone, "incident");
  await proctor("End", "End the exam");
  await phone.getByText("when staff release the results").waitFor();
  await phone.getByText("They count only if staff accept them.").waitFor({ timeout: 240_000 });
  await proctor("Close the exam…", "Close the exam");
  await proctor("Release results…", "Release results");

  const result = phone.getByText(/verified: 3 of 5 points. Flagged/);
  await result.filter({ hasNotText: "waiting for verification" }).waitFor({ timeout: 240_000 });
  await inspect(phone, "result");
  await phone.getByRole("link", { name: "Open the report on Task 1" }).click();
  await press(phone, "Show a solution");
  await phone.getByRole("heading", { name: "A solution" }).waitFor();
  const report = await phone.locator(".run-report").innerText();
  assert.match(report, /Set vault to open.*The vault is open.*5 of 5.*A member was stopped.*−2.*put vault open\s+OK/s);
  await inspect(phone, "report");
  await staff.goto(`${board}/grades/${new URL(phone.url()).searchParams.get("learner")}/${key}`);
  assert.equal(await staff.getByRole("link", { name: "Watch the run" }).count(), 2);
  await inspect(staff, "grade");
  await staff.getByRole("link", { name: "Open the report" }).click();
  assert.equal(await staff.locator(".run-report").innerText(), report);
  await staff
    .getByRole("row", { name: /Deduction/ })
    .getByRole("link")
    .click();
  await terminalShows(staff, "lab kill m3");
  await staff.getByText("Set vault to open.").waitFor();
  assert.equal(await staff.locator(".xterm-rows").getByText("from the phone").count(), 0);
  await inspect(staff, "replay");
  ignoreComplaints(visit, "ERR_INTERNET_DISCONNECTED");
});
