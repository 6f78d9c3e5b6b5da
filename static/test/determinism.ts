/** The scripts of wasm/testdata/recordings, which must produce the same events on every host. */

import assert from "node:assert/strict";
import { decodeEvents, type Event } from "../src/core/event.ts";
import { Host, Player, type Result } from "../src/core/host.ts";
import { realLab } from "./labs.ts";
import { readScripts, type Script } from "./scripts.ts";

export const lab = realLab();
export const scripts = readScripts(lab.sha256);

/** The scripts that also run in Chromium: an election, and a restore from a snapshot file. */
export const SAMPLE = ["3-kill-the-leader", "3-restore"];

const CHECKED = new Set(["fault", "snapshot", "output", "import", "download", "watch", "answer"]);

/** Replays a script in Node. Also checks that the script causes the faults, and shows the texts, that it names. */
export function inNode({ recording, expect, restores, shows }: Script): Result {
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
