import assert from "node:assert/strict";
import test from "node:test";
import { replay } from "../src/core/host.ts";
import { releasedLab, releases } from "./releases.ts";

test("Node replays a golden run of every release", () => {
  assert.ok(releases().length >= 3);
  for (const { name, lab, host, runs } of releases()) {
    const run = runs.find((run) => run.name === "exercise");
    assert.ok(run, name);
    assert.deepEqual(replay(releasedLab(lab.sha256), lab.sha256, run.recording, host.epoch), run.result, name);
  }
});
