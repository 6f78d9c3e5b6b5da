/** Checkpoints in the Worker, with a store in memory, and what the page makes of a restored run. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { exportGlobals } from "../src/core/globals.ts";
import type { Reply } from "../src/core/protocol.ts";
import { FORMAT, type Recording, type StampedInput } from "../src/core/recording.ts";
import { Labs } from "../src/page/labs.ts";
import { candidatesOf, type Entry, prefixesOf, toEvict } from "../src/worker/checkpoints/catalog.ts";
import { Checkpointed } from "../src/worker/checkpoints/checkpointed.ts";
import { findCheckpoint } from "../src/worker/checkpoints/find.ts";
import { gzip } from "../src/worker/checkpoints/gzip.ts";
import { Saver } from "../src/worker/checkpoints/saver.ts";
import type { Store, Stored } from "../src/worker/checkpoints/store.ts";
import { Session } from "../src/worker/session.ts";
import { realLab } from "./labs.ts";
import { memoryStore } from "./memory-store.ts";

Object.assign(globalThis, { document: { addEventListener: () => undefined }, requestAnimationFrame: () => undefined });
const { Lab } = await import("../src/page/lab.ts");

const { path, sha256 } = realLab();
const module = new WebAssembly.Module(exportGlobals(readFileSync(path)));
const line = (tick: number, text: string): StampedInput => [tick, { type: "line", session: 1, text }];
const inputs = [line(400, "etcdctl put a 1"), line(600, "lab kill leader"), line(1200, "etcdctl get a; date")];
const recording: Recording = { format: FORMAT, lab: sha256, world: { members: 3 }, seed: 5, inputs, ticks: 2000 };
const options = { module, lab: sha256, world: recording.world, seed: 5, speed: 0, hashed: false, clock: () => 0 };

function settle(session: Session): void {
  while (session.wait() !== undefined) {
    session.slice();
  }
}

async function saveAt(store: Store, ticks: readonly number[]): Promise<void> {
  const saver = new Saver({ store, gzip });
  const session = new Session({ ...options, post: () => undefined, onLines: (lines) => saver.hear(lines) });
  session.play(inputs, recording.ticks, 0);
  for (const tick of ticks) {
    session.forward(tick);
    settle(session);
    await saver.save(session);
  }
}

/** Opens the recording in a page, and returns the tick that it started from and all that the page then has. */
async function open(store: Store, lookAt: number | null = null) {
  let post: (reply: Reply) => void = () => undefined;
  const transport = { send: () => undefined, listen: (hear: typeof post) => (post = hear) };
  const lab = new Lab(transport, new Labs({ url: "", sha256, bytes: 1 }));
  lab.runs.open(recording, lookAt);
  const { session } = new Checkpointed({ ...options, post }, { found: await findCheckpoint(store, recording) });
  const from = session.ticks;
  session.play(inputs, recording.ticks, recording.ticks);
  settle(session);
  const atPrompt = lab.history.count;
  await Promise.all([lab.historyComplete(), sleep(0)]);
  const events = Array.from({ length: lab.history.count }, (_, i) => lab.history.at(i));
  return {
    from,
    atPrompt,
    page: { events, state: lab.state, marks: lab.chronicle.marks, run: lab.journal.recording() },
  };
}

test("a restored run shows its prompt first, and then has all that a replay gives the page", async () => {
  const { store } = memoryStore();
  await saveAt(store, [600, 1100, 1500]);
  for (const lookAt of [null, 4_020_000]) {
    const [restored, replayed] = [await open(store, lookAt), await open(memoryStore().store, lookAt)];
    assert.deepEqual([restored.from, replayed.from], [1500, 0]);
    assert.ok(restored.atPrompt < 0.7 * replayed.atPrompt, `${restored.atPrompt} of ${replayed.atPrompt} events`);
    assert.deepEqual(restored.page, replayed.page);
  }
});

test("a damaged checkpoint is removed, and an earlier one is used", async () => {
  const want = (await open(memoryStore().store)).page;
  const damages: ((stored: Stored) => Stored)[] = [
    (stored) => ({ ...stored, state: stored.state.slice(0, stored.state.length >> 1) }),
    (stored) => ({ ...stored, state: stored.state.map((byte, i) => (i === 5000 ? byte ^ 1 : byte)) }),
    (stored) => ({ ...stored, segments: stored.segments.map((segment) => segment.slice(0, 100)) }),
    (stored) => ({ ...stored, segments: stored.segments.slice(1) }),
    () => ({}) as Stored,
  ];
  const { store, held } = memoryStore();
  await saveAt(store, [600, 1500]);
  const [entry, stored] = [...held].at(-1) ?? assert.fail("nothing was saved");
  for (const damage of damages) {
    held.set(entry, damage(stored));
    const { from, page } = await open(store);
    assert.deepEqual([from, held.size, page], [600, 1, want]);
  }
});

test("without room, nothing is stored and earlier checkpoints make way", async () => {
  const { store, held } = memoryStore();
  await saveAt(store, [600]);
  await saveAt({ ...store, put: async () => false }, [700]);
  assert.equal(held.size, 0);
  await saveAt({ ...store, budget: async () => 1000 }, [700]);
  assert.equal(held.size, 0);
});

test("a hidden tab saves after a slow earlier save, unless that one is less than two seconds behind", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  for (const [hiddenAt, want] of [
    [799, [600]],
    [800, [600, 800]],
  ] as const) {
    const { store } = memoryStore();
    const run = new Checkpointed(
      { ...options, post: () => undefined },
      { storage: { store, gzip: async (parts) => [...parts] } },
    );
    run.session.play(inputs, recording.ticks, 600);
    settle(run.session);
    const saving = run.save();
    run.session.forward(hiddenAt);
    settle(run.session);
    run.hide();
    t.mock.timers.tick(1000);
    await saving;
    t.mock.timers.tick(1000);
    await nextTurn();
    const saved = (await store.list()).map(({ ticks }) => ticks);
    assert.deepEqual(saved, want);
  }
});

function entryAt(ticks: number, of = recording, run = "own", savedAt = ticks): Entry {
  const prefix = prefixesOf(of)[of.inputs.filter(([tick]) => tick <= ticks).length] ?? "";
  return { prefix, ticks, run, savedAt, bytes: 1 };
}

test("a recording uses only the checkpoints that its replay passes", () => {
  const entries = [500, 1200, 1300].map((ticks) => entryAt(ticks));
  const usable = (change: Partial<Recording>) =>
    candidatesOf(entries, { ...recording, ...change }).map(({ entry }) => entry.ticks);
  assert.deepEqual(usable({ inputs: [...inputs, line(1300, "ls")] }), [1300, 1200, 500]);
  assert.deepEqual(usable({ inputs: [...inputs, line(1299, "ls")] }), [1200, 500]);
  assert.deepEqual(usable({ ticks: 1299 }), [1200, 500]);
  assert.deepEqual(usable({ inputs: inputs.slice(0, 2) }), [500]);
  assert.deepEqual([usable({ seed: 6 }), usable({ lab: "0" }), usable({ world: { members: 5 } })], [[], [], []]);
});

test("a long run keeps evenly spread checkpoints, and does not evict the latest one of another run", () => {
  const other = { ...recording, seed: 6 };
  let entries = [entryAt(100, other, "other"), entryAt(200, other, "other")];
  for (let ticks = 3000; ticks <= 360_000; ticks += 3000) {
    entries.push(entryAt(ticks));
    const evicted = toEvict(entries, { ...recording, ticks }, 16, ticks);
    entries = entries.filter((entry) => !evicted.includes(entry));
  }
  const [first, ...own] = entries.map(({ ticks }) => ticks);
  assert.deepEqual([first, own.length, own.at(-1)], [200, 15, 360_000]);
  assert.ok(Math.max(...own.map((ticks, i) => ticks - (own[i - 1] ?? 0))) <= 48_000, own.join());
  assert.deepEqual(toEvict(entries, recording, 16, 8 * 24 * 3600 * 1000), entries);
});
