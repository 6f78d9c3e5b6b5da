/** A link of the first release still replays, event for event. ../release-*.test.ts open the other samples. */

import assert from "node:assert/strict";
import type { Route } from "playwright-core";
import { eventsOf, Samples } from "../samples.ts";
import { liveTest } from "../harness/live.ts";
import { site, Visit } from "../visit.ts";

const visit = new Visit();
const RUN = "run-with-events.quorumlab.jsonl.gz";
const FIRST_RELEASE = "9c589c7";
const FIRST_LAB = "68c0d6fbac";

liveTest(
  `a link of release ${FIRST_RELEASE} shows its run at its instant, even if the current lab arrives later`,
  async () => {
    const samples = new Samples(visit, FIRST_RELEASE);
    const page = await visit.open();
    // The page requests the current lab first, and the link's lab once it has read the link.
    const currentLab = new Promise<Route>((held) => {
      void page.route(/\/lab-[^/]+\.wasm/, (route) => {
        const request = route.request();
        return request.method() === "GET" && !request.url().includes(FIRST_LAB) ? held(route) : route.continue();
      });
    });
    await page.goto(`${site}${samples.read("link.txt").toString().trim()}&at=12000000`);
    await page.getByText("Recorded with lab version 20261217.1203").waitFor();
    await visit.until("the instant", async () => Math.abs((await visit.instant()) - 12_000) < 1);
    const route = await currentLab;
    await route.continue();
    await (await route.request().response())?.finished();
    const events = await samples.exportedEvents();
    assert.ok(events.length > 100, `${events.length} events`);
    assert.deepEqual(events, eventsOf(samples.read(RUN)).slice(0, events.length)); // the file was saved a moment later
  },
);
