/** A programming exercise, with recordings from a real `quorumlab up --exercise`: alone, and in a workshop. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { waitUntil } from "./programs.ts";
import { inBothThemes, Visit } from "./visit.ts";
import {
  createWorkshop,
  ignoreComplaints,
  joinWorkshop,
  savedRun,
  typeLines,
  verified,
  WorkshopServer,
} from "./workshop.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
const ID = "exact-counter";
const LESSON = "/lessons/failover-clients/";
const visit = new Visit();

/** Runs a passing client, and returns the text of its recording. */
async function solve(exercise: string, file: string): Promise<string> {
  const client = [process.execPath, "static/test/testdata/counter-client.mjs"];
  const up = spawn(QUORUMLAB_BIN, ["up", "--exercise", exercise, "--record", file, "--", ...client]);
  let log = "";
  up.stderr.on("data", (chunk) => {
    log += chunk;
  });
  const [status] = await once(up, "close");
  assert.equal(status, 0, log);
  return readFileSync(file, "utf8");
}

const panel = (page: Page) => page.locator(`[data-program="${ID}"]`);
const button = (page: Page, name: string) => panel(page).getByRole("button", { name });
const changed = (recording: string, fields: object) => JSON.stringify({ ...JSON.parse(recording), ...fields });
const progress = (page: Page) =>
  page.evaluate((id) => {
    const stored = Object.entries(localStorage).find(([name]) => /progress/.test(name))?.[1];
    return JSON.parse(stored ?? "{}").exercises?.[id];
  }, ID);

async function download(page: Page, name: string, dir: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  const path = join(dir, file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** Opens a recording with the keyboard, and waits for the panel's response. */
async function open(page: Page, recording: string, response: string): Promise<void> {
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    button(page, "Open a recording").press("Enter"),
  ]);
  await chooser.setFiles({ name: "run.json", mimeType: "application/json", buffer: Buffer.from(recording) });
  await panel(page).getByText(response).waitFor();
}

function drop(page: Page, recording: string): Promise<void> {
  return page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "run.json"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, recording);
}

async function showSolution(page: Page, result: string): Promise<void> {
  await button(page, "Show the solution").click();
  await page.getByRole("button", { name: "Show it" }).click();
  await panel(page).getByText(result).waitFor();
}

test("a learner's own recording counts, and nothing else does", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const alone = solve(ID, join(server.dir, "alone.json"));
  const instructor = await visit.open({}, server.url);
  const code = await createWorkshop(instructor, server, `[value="${ID}"]`);
  const learner = await visit.openDevice(server.url);
  learner.on("filechooser", () => undefined);
  const uploads: string[] = [];
  learner.on("request", (request) => {
    if (request.method() === "POST" && /\/class\/(work|runs)\//.test(request.url())) {
      uploads.push(new URL(request.url()).pathname);
    }
  });
  await joinWorkshop(learner, server.url, code, "Ada");
  await learner.locator(`a[href*="/exercises/${ID}/"]`).click();
  const assignment = await download(learner, "Download the assignment", server.dir);
  await panel(learner).getByText(`quorumlab up --exercise ${ID}.assignment.json -- go run .`).waitFor();
  await panel(learner).getByText("The solution is available once you pass.").waitFor();
  const [own, other] = await Promise.all([solve(assignment, join(server.dir, "own.json")), alone]);

  // Alone.
  const solo = await visit.openDevice(server.url);
  solo.on("filechooser", () => undefined);
  await solo.goto(`${server.url}${LESSON}#exercise-${ID}`);
  const starter = await download(solo, "Download main.go", server.dir);
  assert.match(readFileSync(starter, "utf8"), /^package main$/m);
  await panel(solo).getByText(`quorumlab up --exercise ${ID} -- go run .`).waitFor();
  const unknown = "0".repeat(64);
  const { exercise, inputs } = JSON.parse(other);
  await open(solo, "package main", "neither a recording");
  await open(solo, "\0".repeat(4096), "This file is an etcd snapshot");
  await open(solo, changed(other, { exercise: undefined }), "not a run of an exercise");
  await open(solo, changed(other, { exercise: { ...exercise, id: "fenced-worker" } }), "another exercise");
  await open(solo, changed(other, { exercise: { ...exercise, sha256: unknown } }), "another version");
  await open(solo, changed(other, { lab: unknown }), "does not have the lab build");
  await open(solo, readFileSync(assignment, "utf8"), "an assignment file, not a run");
  assert.equal(await progress(solo), undefined);
  await drop(solo, other);
  await panel(solo).getByText("This recording passes, with 5 of 5 points.").waitFor();
  await solo.locator(".verdict.is-passed").waitFor();
  assert.equal((await progress(solo)).passed, true);
  await showSolution(solo, "not available while a workshop on this server uses this exercise");
  assert.deepEqual(await inBothThemes(solo), []);
  await open(solo, changed(other, { inputs: inputs.slice(0, 1), ticks: 1 }), "ends before the exercise has a result");
  assert.equal((await progress(solo)).attempts, 1);
  await solo.close();

  // A link to the learner's own run stops just before the result, which then happens in the page.
  const { ticks, inputs: sent } = JSON.parse(own);
  const finish = sent.at(-1)[0];
  assert.ok(finish < ticks);
  const shortened = deflateRawSync(changed(own, { ticks: finish + 1 })).toString("base64url");
  await learner.goto(`${server.url}${LESSON}#run=1.${shortened}`);
  const instant = () => learner.locator("#timeline [role=slider]").getAttribute("aria-valuenow");
  await learner.locator("#message").waitFor();
  await waitUntil("the end of the replay", async () => Number(await instant()) >= finish * 10);
  await learner.locator(".overlay").waitFor({ state: "detached" });
  await learner.getByRole("button", { name: /^Play/ }).click();
  await learner.locator(".moment").waitFor();
  await typeLines(learner, "etcdctl get /visits", "true");
  assert.equal(await progress(learner), undefined);

  // In the workshop.
  await open(learner, other, "does not have your random seed");
  assert.deepEqual(uploads, []);
  const wide = learner.viewportSize();
  assert.ok(wide);
  await learner.setViewportSize({ width: 360, height: 740 });
  await learner.getByRole("button", { name: "Task", exact: true }).click();
  await open(learner, own, "This recording passes");
  await learner.locator(".verdict").waitFor();
  await waitUntil("the focused button to be clear of the result", () =>
    button(learner, "Open a recording").evaluate((focused) => {
      const { x, y, width, height } = focused.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) === focused;
    }),
  );
  await panel(learner)
    .getByText(/In your workshop: .*(Submitted, waiting for verification|verified: )/)
    .waitFor();
  await learner.setViewportSize(wide);
  await showSolution(learner, "func increment");
  assert.deepEqual(await inBothThemes(learner), []);
  assert.deepEqual(uploads, [`/api/v1/class/runs/${ID}`]);
  assert.equal(await savedRun(learner, ID), undefined);
  await learner.goto(`${server.url}/my/`);
  await verified(learner);

  await instructor.getByRole("link", { name: "Grades", exact: true }).click();
  await instructor.locator(`a[href$="/${ID}"]`).click();
  await instructor.getByText("Passed: 5 of 5 points").waitFor();
  await instructor.getByText("Viewed the solution").waitFor();
  await instructor.getByRole("link", { name: "Watch the run" }).click();
  await instructor.locator(".moment", { hasText: "Passed" }).waitFor();
  assert.equal(await progress(instructor), undefined);
  ignoreComplaints(visit, "status of 403");
});
