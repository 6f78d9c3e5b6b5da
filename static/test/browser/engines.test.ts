/** Runs a lesson, an exercise and a replay in Firefox and in WebKit. */

import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { replay } from "../../src/core/host.ts";
import type { KeptRun } from "../../src/page/runs/store.ts";
import { realLab } from "../labs.ts";
import { type Driver, FIREFOX, launchFirefox, launchWebKit, WEBKIT_PROGRAMS } from "./drivers.ts";
import { liveTest } from "./harness/live.ts";
import { requires, waitUntil } from "./programs.ts";
import { assertRelay } from "./relay.ts";
import { replayInWorker } from "./replay.ts";
import { Host } from "./visit.ts";

const { PROVE, HOST_CHANGED } = process.env;

async function lessonExerciseAndReplay(t: TestContext, launch: (home: string) => Promise<Driver>): Promise<void> {
  const host = new Host("dist/site");
  const home = mkdtempSync(join(tmpdir(), "quorumlab-"));
  let driver: Driver;
  t.after(async () => {
    await driver?.close();
    host.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  });
  await host.start();
  driver = await launch(home);

  const query = (selector: string) => `document.querySelector(${JSON.stringify(selector)})`;
  const exists = (selector: string) => driver.evaluate<boolean>(`${query(selector)} !== null`);
  const terminal = async (): Promise<string[]> => {
    const rows = `Array.from(document.querySelectorAll(".xterm-rows > div"), (row) => row.textContent.trim())`;
    return (await driver.evaluate<string[]>(rows)).filter((row) => row !== "");
  };
  const run = async (line: string): Promise<void> => {
    await waitUntil("a prompt", async () => (await terminal()).at(-1) === "$" && !(await exists(".overlay")));
    await driver.evaluate(`${query(".xterm-helper-textarea")}.focus()`);
    await driver.typeLine(line);
  };

  await driver.goto(`${host.url}/lessons/leader-and-followers/`);
  await run("etcdctl put greeting hello; etcdctl get greeting");
  await waitUntil("the stored value", async () => (await terminal()).includes("hello"));

  await driver.goto(`${host.url}/exercises/kill-the-leader/`);
  await waitUntil("the first step", () => exists(".exercise-edge .is-active"));
  await run("lab kill leader; lab until leader; etcdctl put name Jane");
  await waitUntil("a passing result", () => exists(".verdict.is-passed"));

  await driver.goto(`${host.url}/licenses/`); // Leaving the page saves the attempt.
  await replaysAsNodeDoes(driver, host.url);
  assert.equal(host.asked.filter((file) => /\/lab-.*\.wasm/.test(file)).length, 1, "downloads of the lab");
}

/** Replays the saved attempt from its start, and from a checkpoint. */
async function replaysAsNodeDoes(driver: Driver, site: string): Promise<void> {
  const storage = await driver.evaluate<[string, string][]>("Object.entries(localStorage)");
  const saved = storage.find(([key, value]) => key.startsWith("quorumlab.run.") && value.includes("leader; lab"));
  assert.ok(saved, "the attempt was saved");
  const { recording } = (JSON.parse(saved[1]) as KeptRun).run;
  const args = JSON.stringify([`${site}/lab/`, JSON.stringify(recording)]);
  const lab = realLab();
  const expected = replay(lab.module, lab.sha256, recording);
  assert.deepEqual(await driver.evaluate(`(${replayInWorker})(${args})`), expected);

  await assertRelay(driver, `${site}/lab/`, { recording, cuts: [recording.ticks - 1], sha256: expected.sha256 });
}

/** `script` runs first in the lab's Worker. */
async function leaveWhileLoading(t: TestContext, script: string): Promise<void> {
  const host = new Host("dist/site");
  const home = mkdtempSync(join(tmpdir(), "quorumlab-"));
  await host.start();
  host.patchWorker(script);
  const driver = await launchFirefox(home);
  t.after(async () => {
    await driver.close();
    host.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  });
  for (const file of readdirSync("dist/site/assets").filter((name) => /^lab-.*\.wasm\.gz$/.test(name))) {
    host.stalled.add(`/assets/${file}`);
  }
  await driver.goto(`${host.url}/exercises/split-six/`);
  await waitUntil("a part of the lab", () =>
    driver.evaluate(`document.querySelector(".overlay progress")?.value > 0.3`),
  );

  await driver.goto(`${host.url}/licenses/`);
  host.stalled.clear();
  host.interruptDownloads(); // or the next page could wait for the cache entry of a response that never ends
  await driver.goto(`${host.url}/exercises/kill-the-leader/`);
  await waitUntil("the first step", () => driver.evaluate(`!!document.querySelector(".exercise-edge .is-active")`));
}

liveTest("Firefox starts a lab after leaving a page that was still loading one", requires(FIREFOX), (t) =>
  leaveWhileLoading(t, ""),
);

liveTest("Firefox does so without locks too, as on plain HTTP", requires(FIREFOX), (t) =>
  leaveWhileLoading(t, "delete WorkerNavigator.prototype.locks"),
);

// Further browsers repeat what Chromium has shown. `make prove` runs both, and a change to a host needs a second engine.
if (PROVE || HOST_CHANGED) {
  liveTest("Firefox passes an exercise, and replays it to Node's event hash", requires(FIREFOX), (t) =>
    lessonExerciseAndReplay(t, launchFirefox),
  );
}

if (PROVE) {
  liveTest("WebKit passes an exercise, and replays it to Node's event hash", requires(...WEBKIT_PROGRAMS), (t) =>
    lessonExerciseAndReplay(t, launchWebKit),
  );
}
