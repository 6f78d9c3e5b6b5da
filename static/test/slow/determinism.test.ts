/**
 * Each script of wasm/testdata/recordings is run in Node and under wazero. Events, ticks and the hash over every byte
 * that has left the world must be equal. browser/quick/determinism-sample.test.ts adds Chromium.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import { replay } from "../../src/core/host.ts";
import { SplitMix64 } from "../../src/core/random.ts";
import { inNode, lab, SAMPLE, scripts } from "../determinism.ts";
import { wazero } from "../labs.ts";

test("there are scripts enough, of every size", () => {
  assert.ok(scripts.length >= 20, `${scripts.length} scripts`);
  assert.deepEqual(
    [...new Set(scripts.map(({ recording }) => recording.world.members))].sort(),
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
  );
  assert.ok(scripts.some(({ restores }) => restores));
  for (const { name, recording } of scripts) {
    assert.ok(recording.ticks >= 6000, `${name} is shorter than a minute`);
  }
});

/** These repeat the faults of other scripts with more members and other seeds. `make prove` runs them. */
const REPETITIONS = "4-even 5-restore 5-two-down 6-split 7-majority 7-rolling 8-loss 9-crowd 9-restore".split(" ");
const { HOST_CHANGED } = process.env;
const chosen = scripts.filter(({ name }) => !SAMPLE.includes(name) && (HOST_CHANGED || !REPETITIONS.includes(name)));
let inWazero: ReturnType<typeof wazero> | undefined;

for (const [i, script] of chosen.entries()) {
  test(`Node and wazero have the same events: ${script.name}`, async () => {
    inWazero ??= wazero(lab, ...chosen.map(({ recording }) => recording));
    assert.deepEqual(inNode(script), (await inWazero)[i]);
  });
}

test("one random byte changed in one host gives another history", async () => {
  const script = scripts.find(({ name }) => name === "3-kill-the-leader") ?? assert.fail("the script is missing");
  const recording = { ...script.recording, ticks: 1000, inputs: [] };
  const fill = SplitMix64.prototype.fill;
  let requests = 0;
  SplitMix64.prototype.fill = function (bytes) {
    fill.call(this, bytes);
    if (requests++ === 0) {
      bytes[0] = (bytes[0] ?? 0) ^ 1;
    }
  };
  try {
    const changed = replay(lab.module, lab.sha256, recording);
    const [unchanged] = await wazero(lab, recording);
    assert.notEqual(changed.sha256, unchanged?.sha256 ?? assert.fail("no result"));
  } finally {
    SplitMix64.prototype.fill = fill;
  }
});
