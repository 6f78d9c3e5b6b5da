/** Opens the files and browser storage that release 77b16443 produced. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { readArchive } from "../../src/page/share/archive.ts";
import { eventsOf, Samples } from "./samples.ts";
import { site, Visit } from "./visit.ts";
import { ignoreComplaints, savedRun, verified, WorkshopServer } from "./workshop.ts";

const DATABASE = "server/workshop/upgradetest/testdata/77b16443/class.sqlite";
const LEARNER_FOUR = "/join/ejfkfcbvsms5aprbansuoflt3t";
const RUN = "run-with-events.quorumlab.jsonl.gz";
const visit = new Visit();
const samples = new Samples(visit, "77b16443");

const press = (name: string) => visit.page.getByRole("button", { name, exact: true }).click();

async function assertOnCallHistory(): Promise<void> {
  await visit.page.goto(`${site}/on-call/`);
  await visit.page.getByRole("row", { name: /^4714 .* Went well$/ }).waitFor();
  await visit.page.getByRole("row", { name: /^4711 .* Went badly$/ }).waitFor();
}

test("a link replays to the same events", async () => {
  await samples.openLink();
  await samples.assertReplay(eventsOf(samples.read(RUN)));
});

test("a progress file is imported completely, with its on-call history", async () => {
  const page = await visit.open();
  await page.goto(site);
  await samples.chooseFile("Load from a file", "progress.json");
  await page.locator("#progress-answer:not(:empty, .is-failure)").waitFor();
  await samples.assertProgress();
  await assertOnCallHistory();
});

test("a profile has its progress, its last debrief and its unfinished exercise", async () => {
  const page = await samples.openProfile("browser-storage.json");
  await samples.assertProgress();
  await assertOnCallHistory();
  await press("Reopen the debrief of incident 4711");
  await page.getByRole("heading", { name: /^Not resolved 0 of 4/ }).waitFor();
  await page.locator('[data-finding="paged"]').waitFor();

  await page.goto(`${site}/exercises/put-and-get/`);
  await press("Continue");
  await page.locator("#goals .steps").waitFor();
  await visit.until("the unsent command", async () => (await visit.lines()).at(-1) === "$ etcdctl get note");
  await visit.type(" | tr a-z A-Z");
  await visit.shows("NOTE");
});

test("a run with events is read completely and replays to the same events", async () => {
  const expected = eventsOf(samples.read(RUN));
  assert.equal((await readArchive(new Blob([samples.read(RUN)]))).events.length, 734);
  await samples.openRun(RUN);
  await samples.assertReplay(expected);
});

test("a run that waits in the outbox is sent, and earns its points", async (t) => {
  const server = new WorkshopServer(t);
  server.admin("restore", DATABASE);
  await server.start();
  const page = await samples.openProfile("browser-storage-offline.json", server.url);
  await page.goto(server.url + LEARNER_FOUR);
  await verified(page);
  await page
    .getByRole("listitem")
    .filter({ hasText: "Kill the leader" })
    .getByText(/\b4 of 4\b/)
    .waitFor();
  const waiting = () => Object.keys(localStorage).some((name) => name.startsWith("quorumlab.class.outbox."));
  await visit.until("an empty outbox", async () => !(await page.evaluate(waiting)));
  assert.equal((await savedRun(page, "kill-the-leader"))?.inputs.length, 4);
  ignoreComplaints(visit, "status of 409"); // the database is older than the run, so the page sends all of it again
});
