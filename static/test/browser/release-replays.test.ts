/** Runs of earlier releases, replayed in Chromium by the labs that the site gives out for them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { releases } from "../releases.ts";
import { chromiumReplayer } from "./replay.ts";

const replayInChromium = chromiumReplayer();

for (const { name, runs } of releases()) {
  for (const run of runs) {
    test(`Chromium replays what release ${name} recorded: ${run.name}`, async () => {
      assert.deepEqual(await replayInChromium(run.recording), run.result);
    });
  }
}
