/**
 * One history, three hosts: each script of wasm/testdata/recordings is run in
 * Node, in the site's own Worker in Chromium, and under wazero. Events,
 * ticks and the hash over every byte that has left the world must be equal.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import { replay } from "../../src/core/host.ts";
import { SplitMix64 } from "../../src/core/random.ts";
import { wazero } from "../labs.ts";
import { lab, SAMPLE, scripts, testOnEveryHost } from "./determinism.ts";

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

testOnEveryHost(scripts.filter(({ name }) => !SAMPLE.includes(name)));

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
    const unchanged = await wazero(lab, recording);
    assert.notEqual(changed.sha256, unchanged.sha256);
  } finally {
    SplitMix64.prototype.fill = fill;
  }
});
