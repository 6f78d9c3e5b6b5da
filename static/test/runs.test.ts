// Runs that a browser keeps: written and read, the newest of a place, what goes when there is no room.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { replay } from "../src/core/host.ts";
import type { Reply } from "../src/core/protocol.ts";
import { FORMAT, type Recording } from "../src/core/recording.ts";
import { Journal } from "../src/page/runs/journal.ts";
import { entryOf, keep, type KeptRun, makeRoom, readRun, type Shelf, storedRuns, writeRun } from "../src/page/runs/store.ts";
import { Session } from "../src/worker/session.ts";
import { realLab } from "./labs.ts";

const recording: Recording = { format: FORMAT, lab: "ab".repeat(32), world: { members: 3 }, seed: 7, inputs: [[100, { type: "line", session: 1, text: "ls" }]], ticks: 200 };
const run = { id: 2, from: 1_000_000, recording };
const kept = (saved: number, draft = ""): KeptRun => ({ saved, run, branches: [{ id: 1, from: 0, recording }], draft, over: false });

const newest = (shelf: Shelf, place: string): string | null => storedRuns(shelf, [place])[0]?.name ?? null;

/** A browser's storage with room for so many characters. */
class Room implements Shelf {
  readonly texts = new Map<string, string>();
  constructor(private readonly chars = Infinity) {}
  get length(): number {
    return this.texts.size;
  }
  key(i: number): string | null {
    return [...this.texts.keys()][i] ?? null;
  }
  getItem(name: string): string | null {
    return this.texts.get(name) ?? null;
  }
  removeItem(name: string): void {
    this.texts.delete(name);
  }
  setItem(name: string, text: string): void {
    const others = [...this.texts].reduce((sum, [other, value]) => sum + (other === name ? 0 : other.length + value.length), 0);
    if (others + name.length + text.length > this.chars) {
      throw new Error("QuotaExceededError");
    }
    this.texts.set(name, text);
  }
}

test("a run comes back as it was written", () => {
  assert.deepEqual(readRun(writeRun(kept(5, "etcdctl pu"))), kept(5, "etcdctl pu"));
});

test("a recording that the first release has kept is a run", () => {
  const storage = JSON.parse(readFileSync("static/test/released/9c589c7/browser-storage.json", "utf8")) as Record<string, string>;
  const text = storage["quorumlab.recording.kill-the-leader"] ?? "";
  assert.deepEqual(readRun(text), { saved: 0, run: { id: 1, from: 0, recording: JSON.parse(text) as Recording }, branches: [], draft: "", over: false });
});

test("what cannot be understood is no run; a damaged branch leaves the others", () => {
  for (const text of ["", "{", "null", "[]", `{"version":2}`, `{"version":1,"run":{"id":1,"from":0,"recording":{}}}`]) {
    assert.equal(readRun(text), null, text);
  }
  const branches = [{ id: 1, from: 0, recording: { ...recording, ticks: -1 } }, { id: 3, from: 0, recording }];
  assert.deepEqual(readRun(JSON.stringify({ version: 1, run, branches }))?.branches.map(({ id }) => id), [3]);
});

test("two pages of one place have an entry each; the one written last is found", () => {
  const shelf = new Room();
  const [mine, theirs] = [entryOf("sandbox", 1_000), entryOf("sandbox", 1_000)];
  assert.notEqual(mine, theirs);
  keep(shelf, mine, writeRun(kept(1)));
  keep(shelf, theirs, writeRun(kept(2)));
  assert.equal(newest(shelf, "sandbox"), theirs);
  keep(shelf, mine, writeRun(kept(3)));
  assert.equal(newest(shelf, "sandbox"), mine);
  assert.equal(newest(shelf, "sandbox?members=5"), null);
});

test("without room the runs go that were left longest ago, and never progress", () => {
  const size = writeRun(kept(1)).length + 60;
  const shelf = new Room(4 * size);
  shelf.setItem("quorumlab.progress", "p".repeat(size));
  shelf.setItem("quorumlab.recording.quorum", JSON.stringify(recording));
  keep(shelf, entryOf("a", 1), writeRun(kept(20)));
  keep(shelf, entryOf("b", 1), writeRun(kept(10)));
  assert.ok(keep(shelf, entryOf("c", 1), writeRun(kept(30))));
  assert.ok(keep(shelf, entryOf("d", 1), writeRun(kept(40))));
  assert.deepEqual([newest(shelf, "quorum"), newest(shelf, "b")], [null, null]);
  assert.ok(newest(shelf, "a") !== null && newest(shelf, "d") !== null);
  const before = new Map(shelf.texts);
  assert.equal(keep(shelf, entryOf("e", 1), "x".repeat(5 * size)), false);
  assert.deepEqual(shelf.texts, before, "a run that can never fit costs no other");
  while (makeRoom(shelf));
  assert.equal(shelf.length, 1);
  assert.equal(shelf.getItem("quorumlab.progress")?.length, size);
});

test("the page's own journal of a run is its recording, to the same history", () => {
  const lab = realLab();
  const journal = new Journal();
  let now = 0;
  const post = (reply: Reply): void => journal.hear(reply);
  const session = new Session({ module: lab.module, lab: lab.sha256, world: { members: 3 }, seed: 7, speed: 1, hashed: true, post, clock: () => now });
  const pass = (millis: number): void => {
    for (const end = now + millis; now < end; ) {
      now = Math.min(end, now + Math.max(1, session.wait() ?? Infinity));
      session.slice();
    }
  };
  session.input({ type: "line", session: 1, text: "etcdctl put a b" });
  pass(2_000);
  session.input({ type: "lab", text: "kill leader" });
  assert.equal(journal.recording()?.inputs.length, 2, "what has entered is known at once");
  pass(2_000);
  session.visibility(true);
  const written = journal.recording() ?? assert.fail("no recording");
  assert.deepEqual(written, session.recording());
  assert.equal(replay(lab.module, lab.sha256, written).ticks, written.ticks);
});
