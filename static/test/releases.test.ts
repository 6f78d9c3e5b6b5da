import assert from "node:assert/strict";
import test from "node:test";
import { replay } from "../src/core/host.ts";
import { chosenRuns, releasedWasm, releases } from "./releases.ts";

test("Node replays the golden runs of every release", () => {
  assert.ok(releases().length >= 4);
  for (const release of releases()) {
    const { name, lab, host } = release;
    const module = new WebAssembly.Module(releasedWasm(lab.sha256));
    assert.notEqual(chosenRuns(release).length, 0, name);
    for (const run of chosenRuns(release)) {
      assert.deepEqual(replay(module, lab.sha256, run.recording, host.epoch), run.result, `${name}: ${run.name}`);
    }
  }
});
