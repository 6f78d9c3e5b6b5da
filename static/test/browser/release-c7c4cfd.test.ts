/** Opens the links, files and browser storage that release c7c4cfd produced. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { readArchive } from "../../src/page/share/archive.ts";
import { eventsOf, Samples } from "./samples.ts";
import { site, Visit } from "./visit.ts";

const PAUSED_RUN = "run-with-events.quorumlab.jsonl.gz";
const UNPAUSED_RUN = "run-with-events-unpaused.quorumlab.jsonl.gz";
const visit = new Visit();
const samples = new Samples(visit, "c7c4cfd");

const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const stored = (key: string) => visit.page.evaluate((key) => JSON.parse(localStorage.getItem(key) ?? "null"), key);

async function assertProgress(): Promise<void> {
  await visit.page.getByText(/^best 19 ?%$/).waitFor();
  await samples.assertProgress();
}

test("a link replays to the same events", async () => {
  await samples.openLink();
  await samples.assertReplay(eventsOf(samples.read(PAUSED_RUN)));
});

test("a progress file is imported completely", async () => {
  await (await visit.open()).goto(site);
  await samples.chooseFile("Load from a file", "progress.json");
  await assertProgress();
});

test("a profile has its progress, its exam report and its unfinished exercise", async () => {
  const page = await samples.openProfile("browser-storage.json");
  await page.goto(site);
  await assertProgress();

  await page.goto(`${site}/exam/`);
  assert.match(await page.locator(".exam-report").innerText(), /\b9 of 47\b/);

  await page.goto(`${site}/exercises/typo-in-a-manifest/`);
  await button("Continue").click();
  await visit.until("the unsent command", async () => /# crictl ps$/.test((await visit.lines()).at(-1) ?? ""));
  await visit.type(" >/dev/null; grep -h Jane /etc/kubernetes/manifests/* | tr a-z A-Z");
  await visit.shows("# CHECKED BY JANE");
  assert.equal(await button("Check my work").count(), 0, "this lab refuses the check input");
});

test("a running exam resumes with its task, lab and deadline, and is graded", async () => {
  const storage: Record<string, string> = samples.json("browser-storage-exam-running.json");
  const exam = JSON.parse(storage["quorumlab.exam"] ?? "");
  const page = await samples.openProfile("browser-storage-exam-running.json");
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

// The second file was saved while time was running, so it has events past the end of its recording.
for (const [name, extraEvents] of [
  [PAUSED_RUN, 0],
  [UNPAUSED_RUN, 79],
] as const) {
  test(`${name} is read completely and replays to the same events`, async () => {
    const expected = eventsOf(samples.read(name));
    assert.equal((await readArchive(new Blob([samples.read(name)]))).events.length, expected.length);
    await samples.openRun(name);
    await samples.assertReplay(expected.slice(0, expected.length - extraEvents));
  });
}
