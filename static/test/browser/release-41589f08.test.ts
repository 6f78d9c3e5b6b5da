/** Opens a link that release 41589f08 produced. It leads to an exercise's own page, unlike those of earlier releases. */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { TICKS_PER_SECOND } from "../../src/core/recording.ts";
import { releases } from "../releases.ts";
import { Samples } from "./samples.ts";
import { Visit } from "./visit.ts";

const visit = new Visit();
const samples = new Samples(visit, "41589f08");

test("a link replays in its own lab to the same events", async () => {
  const release = releases().find(({ name }) => name === "41589f0");
  const golden = release?.runs.find(({ name }) => name === "snapshot-restore") ?? assert.fail("no golden run");
  await samples.openLink();
  await visit.page.getByText("Recorded with lab version 20270106.0549").waitFor();
  await visit.page.locator(".timeline-mark.is-passed").first().waitFor({ state: "attached" });
  const endMillis = (golden.result.ticks * 1000) / TICKS_PER_SECOND;
  await visit.until("the end of the replay", async () => (await visit.instant()) >= endMillis);
  await visit.prompt();
  // This run has its verdict in the last tick, which ends later than its number says.
  const events = (await samples.exportedEvents()).slice(0, golden.result.events);
  assert.equal(hash("sha256", `${events.join("\n")}\n`), golden.result.sha256);
});
