/** The later steps of a lesson, prepared while the learner reads. */

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import type { Reply } from "../src/core/protocol.ts";
import { FORMAT, type Recording } from "../src/core/recording.ts";
import type { Route } from "../src/core/steps/position.ts";
import { hasPowerToSpare } from "../src/page/device.ts";
import { Checkpointed } from "../src/worker/checkpoints/checkpointed.ts";
import { findCheckpoint } from "../src/worker/checkpoints/find.ts";
import { gzip } from "../src/worker/checkpoints/gzip.ts";
import type { Store } from "../src/worker/checkpoints/store.ts";
import { prepare } from "../src/worker/preparation/prepare.ts";
import { Prepared } from "../src/worker/preparation/prepared.ts";
import { labByHash, realLab } from "./labs.ts";
import { memoryStore } from "./memory-store.ts";

const { sha256 } = realLab();
const module = labByHash(sha256);
const start: Recording = { format: FORMAT, lab: sha256, world: { members: 3 }, seed: 1, inputs: [], ticks: 0 };
const route: Route = { recording: start, blocks: [["etcdctl put a 1"], ["lab kill leader", "sleep 2"], ["date"]] };

/** Restores a step as the Worker does. Returns the tick that it started from, and the run with all its events. */
async function jump({ recording, blocks }: Route, store: Store) {
  const events: Event[] = [];
  const post = (reply: Reply) => reply.type === "events" && events.push(...reply.events);
  const options = { ...start, module, speed: 0, hashed: true, clock: () => 0, post };
  const { session } = new Checkpointed(options, { found: await findCheckpoint(store, recording) });
  const from = session.ticks;
  session.playAndType(recording.inputs, recording.ticks, blocks);
  while (session.wait() !== undefined) {
    session.slice();
  }
  return { from, run: { recording: session.recording(), events } };
}

/** Prepares at most `count` more blocks. */
async function prepareSome(prepared: Prepared, store: Store, count: number): Promise<void> {
  const limit = prepared.runs.length + count;
  for await (const run of prepare(module, prepared.shorten(route), { store, gzip })) {
    if (prepared.runs.push(run) === limit) {
      break;
    }
  }
}

test("a step is the same run whether it was prepared in part, in full, or its checkpoint is gone", async () => {
  const { store, held } = memoryStore();
  const want = (await jump(route, store)).run;
  const prepared = new Prepared(route);
  for (const count of [1, 2]) {
    await prepareSome(prepared, store, count);
    const { from, run } = await jump(prepared.shorten(route), store);
    assert.deepEqual([from, run], [prepared.runs.at(-1)?.ticks, want]);
  }
  assert.deepEqual([prepared.shorten(route).blocks, held.size], [[], 3]);
  assert.deepEqual((await jump(prepared.shorten(route), memoryStore().store)).run, want);

  const others = [
    { ...route, recording: { ...start, ticks: 1 } },
    { ...route, recording: { ...start, seed: 2 } },
    { ...route, blocks: [["etcdctl put b 1"]] },
  ];
  assert.deepEqual(others, others.map(prepared.shorten, prepared));

  // What was prepared for another run is removed, and a small store gets nothing.
  await prepareSome(new Prepared(route), { ...store, budget: async () => 60 << 20 }, 1);
  assert.equal(held.size, 0);
});

test("nothing is prepared on battery, with Save-Data or on a small device", async () => {
  const allows = (hints: object, { coarse = false, frameMs = 16 } = {}): Promise<boolean> => {
    let frames = 0;
    Object.defineProperty(globalThis, "navigator", { value: { hardwareConcurrency: 2, ...hints }, configurable: true });
    Object.assign(globalThis, {
      matchMedia: () => ({ matches: coarse }),
      requestAnimationFrame: (draw: (at: number) => void) => draw(frameMs * frames++),
    });
    return hasPowerToSpare();
  };
  const battery = (charging: boolean) => ({ getBattery: async () => ({ charging }) });
  assert.deepEqual([await allows({}), await allows({ ...battery(true), deviceMemory: 8 })], [true, true]);
  const refused = [battery(false), { connection: { saveData: true } }, { deviceMemory: 4 }, { hardwareConcurrency: 1 }];
  for (const hints of refused) {
    assert.equal(await allows(hints), false, Object.keys(hints).join());
  }
  assert.deepEqual([await allows({}, { coarse: true }), await allows({}, { frameMs: 33 })], [false, false]);
});
