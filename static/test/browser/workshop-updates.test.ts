/** Workshops continue after a server update, whichever lab they started with. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { waitUntil } from "./programs.ts";
import { liveTest } from "./harness/live.ts";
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
const { QUORUMLAB_LAB = "dist/lab.wasm" } = process.env;

/** The current lab with an extra custom section: it works the same, but no release has its hash. */
const unreleased = Buffer.concat([readFileSync(QUORUMLAB_LAB), Buffer.from("\x00\x06\x04test!")]);
const UNRELEASED_LAB = createHash("sha256").update(unreleased).digest("hex");

const RELEASED_DATABASE = "server/workshop/upgradetest/testdata/c7c4cfd/class.sqlite";
const RELEASED_LAB = "8ba8135f11b00e716fe857cb3d0adb852389a4827136d5cbf44fb203304d72ee";
const LEARNER_THREE = "/join/fz7s6o5zef5itwvjlalj7zhxk5";

/** Completes the run that Learner Three left unfinished in the released database. */
async function finishSavedRun(page: Page, server: WorkshopServer, lab: string): Promise<void> {
  await page.goto(server.url + LEARNER_THREE);
  await page.getByRole("link", { name: "Put, get, delete" }).click();
  await page.getByRole("button", { name: "Continue" }).click();
  assert.equal(await page.getByText("missing from the server").count(), 0);
  await typeLines(page, "etcdctl del temporary");
  await submitted(page, server.url);
  await page.getByText(/^Late: [\d.]+ of/).waitFor({ timeout: 240_000 }); // the sample's due date has passed
  assert.equal((await savedRun(page, "put-and-get"))?.lab, lab);
}

test("a learner finishes a run that release c7c4cfd saved", async (t) => {
  const server = new WorkshopServer(t);
  server.admin("restore", RELEASED_DATABASE);
  server.engine = "wazero";
  await server.start();
  await server.logged("database migrated");
  await visit.open({}, server.url);
  await finishSavedRun(await visit.openDevice(server.url), server, RELEASED_LAB);
  ignoreComplaints(visit);
});

liveTest("a run in an unreleased lab survives a backup, a restore and an update", async (t) => {
  const server = new WorkshopServer(t);
  const [lab, backup] = [join(server.dir, "lab.wasm"), join(server.dir, "backup")];
  writeFileSync(lab, unreleased);
  await server.start("--lab", lab);
  const instructor = await visit.open({}, server.url);
  const learner = await visit.openDevice(server.url);
  const link = await joinWorkshop(learner, server.url, await createWorkshop(instructor, server), "Bob");
  await startExercise(learner, "kill-the-leader");
  await typeLines(learner, KILL_THE_LEADER[0]);
  await waitUntil("the saved input", async () => (await savedRun(learner, "kill-the-leader"))?.inputs.length === 2);
  await learner.close();

  server.admin("backup", backup);
  await server.kill();
  rmSync(lab);
  rmSync(server.data, { recursive: true });
  server.admin("restore", backup);
  await server.start();

  const spare = await visit.openDevice(server.url);
  await spare.goto(link);
  await spare.getByRole("link", { name: "Kill the leader" }).click();
  await spare.getByRole("button", { name: "Continue" }).click();
  await typeLines(spare, KILL_THE_LEADER[1]);
  await waitUntil("the saved input", async () => (await savedRun(spare, "kill-the-leader"))?.inputs.length === 3);
  await spare.goto(`${server.url}/exercises/kill-the-leader/`); // resumes from the browser's storage
  await spare.getByRole("button", { name: "Continue" }).click();
  await typeLines(spare, KILL_THE_LEADER[2]);
  await submitted(spare, server.url);
  await verified(spare);
  assert.equal((await savedRun(spare, "kill-the-leader"))?.lab, UNRELEASED_LAB);

  await instructor.getByRole("link", { name: "Grades" }).click();
  await instructor.locator(".grades td a").click();
  // If the learner paused for long enough, the unfinished run was graded too.
  await instructor.getByText("Best run.").locator("..").getByRole("link", { name: "Watch the run" }).click();
  await visit.showsInput("etcdctl put name Jane");
  ignoreComplaints(visit, ...SERVER_KILLED);
});

liveTest("the log and the pages report a missing lab until it is added", async (t) => {
  const server = new WorkshopServer(t);
  const [lab, backup] = [join(server.dir, "lab.wasm.gz"), join(server.dir, "backup")];
  writeFileSync(backup, readFileSync(RELEASED_DATABASE, "latin1").replaceAll(RELEASED_LAB, UNRELEASED_LAB), "latin1");
  server.admin("restore", backup);
  await server.start();
  assert.equal((await server.logged("lab is missing"))?.lab, UNRELEASED_LAB);

  const page = await visit.open({}, server.url);
  const alert = (hasText: string) => page.getByRole("alert").filter({ hasText }).waitFor();
  await page.goto(`${server.url}/class/`);
  await page.getByLabel("Name").fill("instructor");
  await page.getByLabel("Password").fill("fixture open password");
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("link", { name: "Fixture workshop" }).click();
  await alert(`${UNRELEASED_LAB.slice(0, 10)} is missing`);

  await page.goto(server.url + LEARNER_THREE);
  await alert("missing from the server");
  const run = await savedRun(page, "put-and-get");
  await page.route("**/class/w/a/runs/b", (route) => route.fulfill({ json: run }));
  await page.getByRole("link", { name: "Put, get, delete" }).click();
  await alert("earlier runs cannot be continued");
  await visit.prompt();
  assert.deepEqual(await visit.violations(), []);
  await page.goto(new URL("?watch=a/b", page.url()).href);
  await alert("This run cannot be opened");

  assert.throws(() => server.admin("add-lab", backup), /no workshop uses/);
  writeFileSync(lab, gzipSync(unreleased, { level: 1 }));
  server.admin("add-lab", lab);
  await finishSavedRun(page, server, UNRELEASED_LAB);
  ignoreComplaints(visit);
});
