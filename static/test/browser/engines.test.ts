/** Runs a lesson, an exercise and a replay in Firefox and in WebKit. */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { replay } from "../../src/core/host.ts";
import type { KeptRun } from "../../src/page/runs/store.ts";
import { realLab } from "../labs.ts";
import { type Driver, FIREFOX, launchFirefox, launchWebKit, WEBKIT_PROGRAMS } from "./drivers.ts";
import { requires, waitUntil } from "./programs.ts";
import { relayInWorkers } from "./relay.ts";
import { replayInWorker } from "./replay.ts";
import { Host } from "./visit.ts";

const engines = [
  { name: "Firefox", programs: [FIREFOX], launch: launchFirefox },
  { name: "WebKit", programs: WEBKIT_PROGRAMS, launch: launchWebKit },
];

for (const { name, programs, launch } of engines) {
  describe(name, requires(...programs), () => {
    const host = new Host("dist/site");
    const home = mkdtempSync(join(tmpdir(), "quorumlab-"));
    let driver: Driver;

    before(async () => {
      await host.start();
      driver = await launch(home);
    });
    after(async () => {
      await driver?.close();
      host.stop();
      rmSync(home, { recursive: true, force: true, maxRetries: 5 });
    });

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

    test("runs a command in a lesson", async () => {
      await driver.goto(`${host.url}/lessons/leader-and-followers/`);
      await run("etcdctl put greeting hello; etcdctl get greeting");
      await waitUntil("the stored value", async () => (await terminal()).includes("hello"));
    });

    test("passes an exercise", async () => {
      await driver.evaluate(`${query('[data-start-exercise="kill-the-leader"]')}.click()`);
      await waitUntil("the first step", () => exists(".exercise-row .is-active"));
      await run("lab kill leader; lab until leader; etcdctl put name Jane");
      await waitUntil("a passing result", () => exists(".verdict.is-passed"));
    });

    test("replays that attempt to the same event hash as Node, also from a checkpoint", async () => {
      await driver.goto(`${host.url}/licenses/`); // Leaving the lesson saves the attempt.
      const storage = await driver.evaluate<[string, string][]>("Object.entries(localStorage)");
      const saved = storage.find(([key, value]) => key.startsWith("quorumlab.run.") && value.includes("leader; lab"));
      assert.ok(saved, "the attempt was saved");
      const { recording } = (JSON.parse(saved[1]) as KeptRun).run;
      const args = JSON.stringify([`${host.url}/lab/`, JSON.stringify(recording)]);
      const lab = realLab();
      const expected = replay(lab.module, lab.sha256, recording);
      assert.deepEqual(await driver.evaluate(`(${replayInWorker})(${args})`), expected);

      const cut = recording.ticks - 1;
      const relay = JSON.stringify([`${host.url}/lab/`, JSON.stringify(recording), [cut]]);
      assert.deepEqual(await driver.evaluate(`(${relayInWorkers})(${relay})`), {
        starts: [0, cut],
        sha256: expected.sha256,
      });
    });

    test("downloads the lab once", () => {
      assert.equal(host.asked.filter((file) => /\/lab-.*\.wasm/.test(file)).length, 1);
    });
  });
}
