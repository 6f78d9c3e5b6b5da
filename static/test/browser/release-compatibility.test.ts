/** Opens the links, files and browser storage that release c7c4cfd produced. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { readArchive } from "../../src/page/share/archive.ts";
import { site, Visit } from "./visit.ts";

const SAMPLES = "static/test/released/c7c4cfd";
const PAUSED_RUN = "run-with-events.quorumlab.jsonl.gz";
const UNPAUSED_RUN = "run-with-events-unpaused.quorumlab.jsonl.gz";
const visit = new Visit();

const sample = (name: string) => readFileSync(`${SAMPLES}/${name}`);
const sampleJson = (name: string) => JSON.parse(sample(name).toString());
const eventsOf = (archive: Buffer) => gunzipSync(archive).toString().trim().split("\n").slice(1);
const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const stored = (key: string) => visit.page.evaluate((key) => JSON.parse(localStorage.getItem(key) ?? "null"), key);

async function open(storage: Record<string, string> = {}): Promise<Page> {
  const localStorage = Object.entries(storage).map(([name, value]) => ({ name, value }));
  const page = await visit.open({ storageState: { cookies: [], origins: [{ origin: site, localStorage }] } });
  return page;
}

async function chooseFile(buttonName: string, name: string): Promise<void> {
  const [chooser] = await Promise.all([visit.page.waitForEvent("filechooser"), button(buttonName).click()]);
  await chooser.setFiles(`${SAMPLES}/${name}`);
}

/** Waits for the replay of the passed exercise to finish, and returns its events. */
async function replayedEvents(): Promise<string[]> {
  await visit.page.locator(".timeline-mark.is-passed").first().waitFor({ state: "attached" });
  await visit.prompt();
  await button("Share this run").click();
  const [download] = await Promise.all([visit.page.waitForEvent("download"), button("Save with every event").click()]);
  return eventsOf(readFileSync(await download.path()));
}

async function assertProgress(): Promise<void> {
  const expected = sampleJson("progress.json");
  await visit.page.getByText(/^best 19 ?%$/).waitFor();
  await visit.page.goto(`${site}/exercises/`);
  for (const id of Object.keys(expected.exercises)) {
    await visit.page.locator(`[data-exercise="${id}"][data-status="passed"]`).waitFor({ state: "attached" });
  }
  const progress = await stored("quorumlab.progress");
  for (const part of ["exercises", "lessons", "predictions", "exams"]) {
    assert.deepEqual(progress[part], expected[part], part);
  }
}

test("a progress file is imported completely", async () => {
  await (await open()).goto(site);
  await chooseFile("Load from a file", "progress.json");
  await assertProgress();
});

test("a profile has its progress, its exam report and its unfinished exercise", async () => {
  const page = await open(sampleJson("browser-storage.json"));
  await page.goto(site);
  await assertProgress();

  await page.goto(`${site}/exam/`);
  assert.match(await page.locator(".exam-report").innerText(), /\b9 of 47\b/);

  await page.goto(`${site}/lessons/exam-practice/`);
  await button("Continue").click();
  await visit.until("the unsent command", async () => /# crictl ps$/.test((await visit.lines()).at(-1) ?? ""));
  await visit.type(" >/dev/null; grep -h Jane /etc/kubernetes/manifests/* | tr a-z A-Z");
  await visit.shows("# CHECKED BY JANE");
  assert.equal(await button("Check my work").count(), 0, "this lab refuses the check input");
});

test("a running exam resumes with its task, lab and deadline, and is graded", async () => {
  const storage: Record<string, string> = sampleJson("browser-storage-exam-running.json");
  const exam = JSON.parse(storage["quorumlab.exam"] ?? "");
  const page = await open(storage);
  await page.addInitScript(
    (offset) => {
      const { now } = Date;
      Date.now = () => now() + offset;
    },
    exam.began + 600_000 - Date.now(),
  );
  await page.goto(`${site}/exam/`);
  await page.locator(".exam-sheet .prose").getByText("/srv/snapshots/before-upgrade.db").first().waitFor();
  await visit.prompt();
  const pki = "/etc/kubernetes/pki/etcd";
  const tls = `--cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`;
  const file = "/srv/snapshots/before-upgrade.db";
  await visit.type(`mkdir -p /srv/snapshots; etcdctl ${tls} snapshot save ${file}; etcdutl snapshot status ${file}`);
  await visit.type("echo $((4200 + 42))");
  await visit.until("the commands to finish", async () => (await visit.lines()).includes("4242"));
  await button("End the exam").click();
  await button("End it").click();
  assert.equal(await page.locator(".exam-report .exam-points").first().innerText(), "5 / 5");
  const { name, ends } = await stored("quorumlab.exam");
  assert.deepEqual([name, ends], [exam.name, exam.ends]);

  const latestRun = (entries: [string, string][]) =>
    entries
      .filter(([key]) => key.startsWith("quorumlab.run.exam.cka-backup."))
      .map(([, value]) => JSON.parse(value))
      .sort((a, b) => b.saved - a.saved)[0].run.recording;
  const before = latestRun(Object.entries(storage));
  const after = latestRun(await page.evaluate(() => Object.entries(localStorage)));
  assert.ok(after.inputs.length > before.inputs.length);
  assert.deepEqual([after.lab, after.inputs.slice(0, before.inputs.length)], [before.lab, before.inputs]);
});

test("a link replays to the same events", async () => {
  await (await open()).goto(site + sample("link.txt").toString().trim());
  assert.deepEqual(await replayedEvents(), eventsOf(sample(PAUSED_RUN)));
});

// The second file was saved while time was running, so it has events past the end of its recording.
for (const [name, extraEvents] of [
  [PAUSED_RUN, 0],
  [UNPAUSED_RUN, 79],
] as const) {
  test(`${name} is read completely and replays to the same events`, async () => {
    const expected = eventsOf(sample(name));
    assert.equal((await readArchive(new Blob([sample(name)]))).events.length, expected.length);
    await (await open()).goto(`${site}/lab/?members=1`);
    await visit.prompt();
    await button("Share this run").click();
    await chooseFile("Open a file…", name);
    assert.deepEqual(await replayedEvents(), expected.slice(0, expected.length - extraEvents));
  });
}
