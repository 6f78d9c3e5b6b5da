/** The server is restored from a backup that is older than its learners' work. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { storeCheckpoint, storedCheckpoints } from "./stored.ts";
import { Visit } from "./visit.ts";
import {
  createWorkshop,
  ignoreComplaints,
  SERVER_KILLED,
  joinWorkshop,
  KILL_THE_LEADER,
  savedRun,
  startExercise,
  submitted,
  typeLines,
  verified,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();

test("after a restore, browsers resend what the server lacks, or say that it does not know them", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const base = server.url;
  const instructor = await visit.open({}, base);
  const code = await createWorkshop(instructor, server);
  await instructor.goto(`${instructor.url()}/settings`);
  const approval = instructor.getByLabel("Require staff approval before");
  await approval.uncheck();
  const saved = instructor.waitForEvent("load");
  await approval.evaluate((box: HTMLInputElement) => box.form?.requestSubmit());
  await saved;
  const device = () => visit.openDevice(base);
  const [ana, ben, cid] = [await device(), await device(), await device()];
  await joinWorkshop(ana, base, code, "Ana");
  await joinWorkshop(ben, base, code, "Ben");
  const backup = join(server.dir, "backup.sqlite");
  server.admin("backup", backup);

  await joinWorkshop(cid, base, code, "Cid");
  await startExercise(cid, "kill-the-leader");
  await storeCheckpoint(cid);
  assert.equal(await storedCheckpoints(cid), 1);
  await cid.goto(`${base}/licenses/`);
  await startExercise(ana, "kill-the-leader");
  await typeLines(ana, ...KILL_THE_LEADER);
  await submitted(ana, base);
  await verified(ana);
  await ana.goto("about:blank");
  await startExercise(ben, "kill-the-leader");
  await typeLines(ben, KILL_THE_LEADER[0]);
  const hasBensLine = async () => (await savedRun(ben, "kill-the-leader"))?.inputs.length === 2;
  await visit.until("the server has Ben's line", hasBensLine);
  await ben.getByRole("button", { name: "Saved", exact: true }).waitFor();

  await server.kill();
  server.admin("restore", backup);
  await server.start();

  // Ana only opens her list, and Ben does not touch his open tab.
  await ana.goto(`${base}/my/`);
  await verified(ana);
  assert.equal((await savedRun(ana, "kill-the-leader"))?.inputs.length, 1 + KILL_THE_LEADER.length);
  await visit.until("the server has Ben's line again", hasBensLine);
  await cid.reload();
  await cid.getByRole("button", { name: "Not in the workshop" }).click();
  await cid.getByText("The server has no record of you or your work.").waitFor();
  await visit.until("Cid's checkpoints are erased", async () => (await storedCheckpoints(cid)) === 0);

  const copies = () => ana.evaluate(() => Object.keys(localStorage).filter((name) => name.includes(".sent.")).length);
  assert.ok((await copies()) > 0);
  await ana.getByRole("button", { name: "Erase my data" }).click();
  await ana.getByRole("heading", { name: "Erase your data permanently?" }).waitFor();
  await ana.locator(".work-state").waitFor();
  await ana.getByRole("button", { name: "Erase permanently" }).click();
  await ana.getByLabel("Your name").waitFor();
  assert.equal(await copies(), 0);
  ignoreComplaints(visit, ...SERVER_KILLED, "status of 401", "status of 409", "status of 410");
});
