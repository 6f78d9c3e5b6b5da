/** Replays the scripts of wasm/testdata/recordings in Node, in the site's Worker in Chromium, and in wazero. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { decodeEvents, type Event } from "../../src/core/event.ts";
import { Host, Player, type Result } from "../../src/core/host.ts";
import { realLab, wazero } from "../labs.ts";
import { readScripts, type Script } from "../scripts.ts";
import { chromiumReplayer } from "./replay.ts";

export const lab = realLab();
export const scripts = readScripts(lab.sha256);

/** The scripts of the quick tests: an election, and a restore from a snapshot file. */
export const SAMPLE = ["3-kill-the-leader", "3-restore"];

/** Adds a test for each script: the ticks, the number of events and their hash must be equal on all hosts. */
export function testOnEveryHost(chosen: readonly Script[]): void {
  const inChromium = chromiumReplayer();
  for (const script of chosen) {
    test(`every host has the same events: ${script.name}`, async () => {
      // Node blocks while it replays, so it goes last.
      const others = Promise.all([inChromium(script.recording), wazero(lab, script.recording)]);
      const [[chromium, go], node] = await Promise.all([others, setImmediate().then(() => inNode(script))]);
      assert.deepEqual(chromium, node, "Chromium and Node");
      assert.deepEqual(go, node, "wazero and Node");
    });
  }
}

const CHECKED = new Set(["fault", "snapshot", "output", "import", "download", "watch", "answer"]);

/** Also checks that the script causes the faults, and shows the texts, that it names. */
function inNode({ recording, expect, restores, shows }: Script): Result {
  const host = new Host(lab.module, recording.world, recording.seed);
  const events: Event[] = [];
  const keep = () => {
    events.push(...decodeEvents(host.drain()).filter(({ type }) => CHECKED.has(type)));
  };
  new Player(host, recording).run(recording.ticks, keep);
  keep();
  const faults = events.filter((event) => event.type === "fault");
  const verbs = new Set(faults.map((event) => event.verb));
  assert.ok(faults.length >= 2, `${faults.length} faults`);
  assert.deepEqual(
    expect.filter((verb) => !verbs.has(verb)),
    [],
    "faults that did not happen",
  );
  const restored = events.some((event) => event.type === "snapshot" && event.what === "restored");
  assert.equal(restored, restores, "members came back from a snapshot file");
  const shown = JSON.stringify(events, (key, value) => (key === "body" ? atob(value) : value));
  assert.deepEqual(
    shows.filter((text) => !shown.includes(text)),
    [],
    "texts that were not shown",
  );
  return { lab: lab.sha256, ticks: host.ticks, events: host.events, sha256: host.sha256() };
}
