/** Simulates a recording with no page, checkpoints or parsing of events. replaying.mjs compares the page with it. */

import { Host, Player } from "../src/core/host.ts";
import type { LabSource } from "../src/core/protocol.ts";
import type { Recording } from "../src/core/recording.ts";
import { labModule } from "../src/worker/module.ts";

const scope = globalThis as unknown as {
  onmessage(message: { data: { lab: LabSource; recording: Recording } }): void;
  postMessage(events: number): void;
};

scope.onmessage = async ({ data: { lab, recording } }) => {
  const host = new Host(await labModule(lab), recording.world, recording.seed, false);
  new Player(host, recording).run(recording.ticks, () => host.discard());
  scope.postMessage(host.events);
};
