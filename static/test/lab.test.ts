// The page's side of a world, with a Worker that is played by hand.

import assert from "node:assert/strict";
import test from "node:test";
import type { Phase, Reply, Request } from "../src/core/protocol.ts";
import { FORMAT, type Recording, type StampedInput } from "../src/core/recording.ts";
import type { Lab as PageLab } from "../src/page/lab.ts";
import { Labs } from "../src/page/labs.ts";

// What of a page a Lab asks for.
let draw: (at: number) => void = () => undefined;
Object.assign(globalThis, { document: { addEventListener: () => undefined, hidden: false }, requestAnimationFrame: (next: typeof draw) => (draw = next) });
const { Lab } = await import("../src/page/lab.ts");

const source = { url: "/lab.wasm", sha256: "ab".repeat(32), bytes: 1 };
const released = { url: "/old.wasm", sha256: "cd".repeat(32), bytes: 1, made: "2026-12-17", version: "20261217.1203" };
const recording: Recording = { format: FORMAT, lab: source.sha256, world: { members: 3 }, seed: 1, inputs: [[100, { type: "line", session: 1, text: "ls" }]], ticks: 100 };

function desk(): { lab: PageLab; sent: Request[]; say: (reply: Reply) => void; status: (phase: Phase, speed: number, tick?: number) => void } {
  const sent: Request[] = [];
  let say: (reply: Reply) => void = () => undefined;
  const lab = new Lab({ send: (request) => sent.push(request), listen: (reply) => (say = reply) }, new Labs(source, [released]));
  const status = (phase: Phase, speed: number, tick = 100): void =>
    say({ type: "status", phase, tick, now: tick * 10_000, speed, actual: 1, behind: false, ahead: 0, memoryBytes: 0 });
  return { lab, sent, say: (reply) => say(reply), status };
}

function resumed(): ReturnType<typeof desk> {
  const at = desk();
  at.lab.runs.resume(recording);
  at.say({ type: "started", lab: source.sha256, world: recording.world, seed: 1 });
  at.say({ type: "ready", tick: 90, now: 900_000 });
  at.status("paused", 0);
  return at;
}

test("a run that is resumed goes on where its recording ends", () => {
  const { lab, sent, status } = resumed();
  assert.deepEqual(sent.at(-1), { type: "pace", speed: 1 });
  status("running", 1);
  assert.equal(lab.playing.value, true);
});

test("a run is replayed by the lab that made it, and a fresh one takes today's", () => {
  const { lab, sent, say } = desk();
  const old = { ...recording, lab: released.sha256 };
  const labOf = (request: Request | undefined): string => (request?.type === "start" ? request.lab.url : "");
  lab.runs.open(old, null);
  assert.equal(labOf(sent.at(-1)), "/old.wasm");
  say({ type: "started", lab: old.lab, world: old.world, seed: 1 });
  assert.equal(lab.runs.made.value, "20261217.1203");
  lab.runs.restart();
  assert.equal(labOf(sent.at(-1)), "/lab.wasm");
  say({ type: "started", lab: source.sha256, world: old.world, seed: 1 });
  assert.equal(lab.runs.made.value, null);
});

test("a recording whose lab did not arrive is asked for again, and no fresh world begins in its place", () => {
  const { lab, sent, say } = desk();
  lab.runs.open(recording, 500_000);
  const [asked] = sent;
  say({ type: "failed", during: "start", text: "offline" });
  lab.runs.restart();
  assert.deepEqual(sent.at(-1), asked);
});

test("what is done while a run is replayed enters where it ends", () => {
  const { lab, sent, say, status } = desk();
  lab.runs.comeBack({ id: 2, from: 0, recording }, [{ id: 1, from: 0, recording }]);
  say({ type: "started", lab: source.sha256, world: recording.world, seed: 1 });
  say({ type: "ready", tick: 90, now: 900_000 });
  lab.act("kill m1");
  assert.equal(sent.length, 1);
  status("paused", 0, 101);
  assert.deepEqual(sent.slice(1), [{ type: "input", input: { type: "lab", text: "kill m1" } }, { type: "pace", speed: 1 }]);
  assert.equal(lab.pace.returned.value, false);
  assert.deepEqual([lab.runs.shown.value.id, lab.runs.left.value.length], [2, 1]);
});

test("one who comes back finds time standing still, until something is entered", () => {
  const { lab, sent, say, status } = desk();
  lab.runs.comeBack({ id: 1, from: 0, recording }, []);
  say({ type: "started", lab: source.sha256, world: recording.world, seed: 1 });
  say({ type: "ready", tick: 90, now: 900_000 });
  const whole = { ...recording, ticks: 101 }; // its last line entered at its last tick, and is heard in the next
  assert.deepEqual(sent, [{ type: "start", lab: source, recording: whole, untilTick: 101 }]);
  status("paused", 0, 101);
  assert.deepEqual([lab.pace.returned.value, lab.playing.value, sent.length], [true, false, 1]);
  lab.input({ type: "line", session: 1, text: "ls" });
  assert.deepEqual([lab.pace.returned.value, lab.playing.value], [false, true]);
});

test("what is typed while looking back begins another run there, and the run that was left can be gone back to", async () => {
  const { lab, sent, say, status } = resumed();
  say({ type: "events", events: [{ type: "ready", t: 900_000, leader: "m1" }], tick: 200, now: 2_000_000 });
  draw(20_000);
  lab.look(1_500_000);
  draw(20_020);
  assert.deepEqual([lab.live.value, lab.now], [false, 1_500_000]);
  lab.input({ type: "line", session: 1, text: "pwd" });
  assert.deepEqual(sent.at(-1), { type: "export" });
  const later: StampedInput = [180, { type: "lab", text: "kill m1" }];
  say({ type: "recording", recording: { ...recording, inputs: [...recording.inputs, later], ticks: 200 }, events: 1, sha256: "" });
  await new Promise(setImmediate);
  assert.deepEqual(sent.at(-1), { type: "start", lab: source, recording: { ...recording, ticks: 150 }, untilTick: 150 });
  const { id, from } = lab.runs.shown.value;
  assert.deepEqual([id, from, lab.runs.left.value.map((run) => run.id)], [2, 1_500_000, [1]]);
  say({ type: "started", lab: source.sha256, world: recording.world, seed: 1 });
  status("paused", 0, 150);
  assert.deepEqual(sent.slice(-2), [{ type: "input", input: { type: "line", session: 1, text: "pwd" } }, { type: "pace", speed: 1 }]);
});

test("after a rewind, a command at the present resumes time, unless the learner had paused it", () => {
  for (const paused of [false, true]) {
    const { lab, say } = resumed();
    say({ type: "events", events: [{ type: "ready", t: 900_000, leader: "m1" }], tick: 200, now: 2_000_000 });
    draw(25_000);
    if (paused) {
      lab.pause();
    }
    lab.look(1_500_000);
    draw(25_020);
    lab.look(1_200_000);
    lab.toNow();
    assert.equal(lab.playing.value, false);
    lab.input({ type: "line", session: 1, text: "pwd" });
    assert.deepEqual([lab.playing.value, lab.pace.held.value], [!paused, paused]);
  }
});

test("the run of another lab plays from its beginning, and the world hears nothing of it", async () => {
  const { lab, sent, say } = resumed();
  const theirs = { ...recording, lab: "ef".repeat(32) };
  const news: string[] = [];
  lab.onNews(({ type }) => news.push(type));
  lab.runs.watch(theirs, [{ type: "ready", t: 900_000, leader: "m1" }, { type: "fault", t: 1_500_000, verb: "kill", members: ["m1"] }]);
  const before = sent.length;
  draw(30_000);
  assert.deepEqual([lab.live.value, lab.now, lab.playing.value], [false, 900_000, false]);
  lab.play();
  lab.act("kill m2");
  say({ type: "events", events: [{ type: "fault", t: 1_000_000, verb: "kill", members: ["m3"] }], tick: 101, now: 1_010_000 });
  draw(30_100);
  assert.deepEqual([lab.now, lab.history.count, news, sent.length - before], [1_000_000, 2, [], 0]);
  assert.equal(await lab.recording(), theirs);
});
