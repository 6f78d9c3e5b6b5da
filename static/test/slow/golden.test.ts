import assert from "node:assert/strict";
import test from "node:test";
import { replay } from "../../src/core/host.ts";
import { releasedLab, releases } from "../releases.ts";

for (const { name, lab, host, runs } of releases()) {
  test(`Node replays what release ${name} recorded`, () => {
    const module = releasedLab(lab.sha256);
    for (const run of runs) {
      assert.deepEqual(replay(module, lab.sha256, run.recording, host.epoch), run.result, run.name);
    }
  });
}
