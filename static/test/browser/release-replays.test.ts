/** Runs of earlier releases, replayed in Chromium by the labs that the site gives out for them. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { releases } from "../releases.ts";
import { launchChromium } from "./chromium.ts";
import { replayInChromium } from "./replay.ts";

let browser: Browser;
let page: Page;

before(async () => {
  browser = await launchChromium();
  page = await browser.newPage({ serviceWorkers: "block" });
  await page.goto(`${process.env["QUORUMLAB_URL"]}/licenses/`);
});

after(() => browser.close());

for (const { name, runs } of releases()) {
  for (const run of runs) {
    test(`Chromium replays what release ${name} recorded: ${run.name}`, async () => {
      assert.deepEqual(await replayInChromium(page, run.recording), run.result);
    });
  }
}
