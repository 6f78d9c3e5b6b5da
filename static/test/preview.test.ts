/** A long run that is watched while it is simulated, with a Worker that is played by hand. */

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import { MAX_EVENTS } from "../src/core/history.ts";
import type { Reply, Request } from "../src/core/protocol.ts";
import { FORMAT, type Input, type Recording, TICK_MICROS } from "../src/core/recording.ts";
import { Labs } from "../src/page/labs.ts";

let frame: (at: number) => void = () => undefined;
Object.assign(globalThis, {
  document: { addEventListener: () => undefined },
  requestAnimationFrame: (draw: typeof frame) => (frame = draw),
});
const { Lab } = await import("../src/page/lab.ts");

const source = { url: "", sha256: "ab".repeat(32), bytes: 1 };
const SECOND = 1_000_000;
const line = (text: string): Input => ({ type: "line", session: 1, text });
const recording: Recording = {
  format: FORMAT,
  lab: source.sha256,
  world: { members: 3 },
  seed: 1,
  inputs: [
    [500, line("early")],
    [50_000, line("late")],
  ],
  ticks: 60_000,
};

/** Opens the run. Its first prompt is at one second, and it ends at 600. */
function open(atSecond: number | null) {
  let say: (reply: Reply) => void = () => undefined;
  const sent: Request[] = [];
  const lab = new Lab({ send: (request) => sent.push(request), listen: (hear) => (say = hear) }, new Labs(source));
  let clockMs = 0;
  const simulate = (second: number, events: Event[] = []): void => {
    const [tick, now] = [(second * SECOND) / TICK_MICROS, second * SECOND];
    const phase = tick < recording.ticks ? "replaying" : "paused";
    say({ type: "events", events, tick, now });
    say({ type: "status", phase, tick, now, speed: 0, actual: 0, behind: false, ahead: 0, memoryBytes: 0 });
  };
  const wait = (seconds: number): void => {
    for (const end = clockMs + seconds * 1000; clockMs < end;) {
      clockMs += 250;
      frame(clockMs);
    }
  };
  lab.runs.open(recording, atSecond && atSecond * SECOND, false, true);
  say({ type: "started", lab: source.sha256, world: recording.world, seed: 1 });
  simulate(1, [{ type: "ready", t: SECOND }]);
  say({ type: "ready", tick: 100, now: SECOND });
  simulate(2, [{ type: "prompt", t: SECOND, session: 1, text: "$ " }]);
  assert.equal(lab.state.sessions.get(1)?.prompt, "$ ");
  sent.length = 0;
  const shown = (): string =>
    `${lab.now / SECOND}${lab.live.value ? " live" : ""}${lab.playing.value ? " playing" : ""}`;
  return { lab, sent, say, simulate, wait, shown };
}

test("a run that is left alone ends at the instant that its link names, and inputs wait for that instant", async () => {
  const toEnd = open(null);
  toEnd.simulate(100);
  toEnd.lab.input(line("mine"));
  assert.deepEqual([toEnd.shown(), toEnd.sent], ["1", []]);
  toEnd.simulate(600);
  assert.deepEqual([toEnd.shown(), toEnd.sent[0]], ["600 live playing", { type: "input", input: line("mine") }]);

  const { lab, simulate, shown } = open(200);
  simulate(100);
  assert.deepEqual([shown(), lab.runs.awaited.value], ["1", true]);
  simulate(300);
  assert.deepEqual([shown(), lab.runs.awaited.value, lab.arriving.value], ["200", false, true]);
  simulate(600);
  assert.deepEqual([shown(), lab.arriving.value], ["200", false]);
});

test("playing takes over, waits for the simulation, and never reaches the Worker", () => {
  const { lab, sent, simulate, wait, shown } = open(200);
  simulate(3);
  lab.play();
  wait(5);
  assert.equal(shown(), "3 playing");
  simulate(300);
  wait(1);
  lab.pause();
  simulate(600);
  assert.deepEqual([shown(), sent], ["4", []]);
});

test("a seek beyond the simulated part waits for it, even if play is pressed", () => {
  const { lab, simulate, shown } = open(200);
  lab.look(400 * SECOND);
  lab.play();
  simulate(300);
  assert.equal(shown(), "1 playing");
  simulate(500);
  assert.equal(shown(), "400 playing");
  lab.toNow();
  assert.equal(shown(), "400");
  simulate(600);
  assert.equal(shown(), "600 live");
});

test("sharing gives the whole run, and an input starts a branch that leaves the whole run behind", async () => {
  const { lab, sent, simulate } = open(null);
  simulate(100);
  const shared = lab.recording();
  lab.look(10 * SECOND);
  lab.input(line("mine"));
  await new Promise(setImmediate);
  const branch = { ...recording, inputs: recording.inputs.slice(0, 1), ticks: 1000 };
  assert.deepEqual(sent, [{ type: "start", lab: source, recording: branch, untilTick: 1000 }]);
  assert.deepEqual([await shared, lab.runs.left.value[0]?.recording], [recording, recording]);
  assert.deepEqual([lab.runs.preview.value, lab.runs.replay.release()], [null, [line("mine")]]);
});

test("a crash ends the preview", () => {
  const { lab, say, simulate, shown } = open(null);
  simulate(100);
  say({ type: "crash", text: "panic", recording });
  assert.deepEqual([shown(), lab.runs.preview.value, lab.health.value.is], ["100 live", null, "crashed"]);
});

test("the viewer moves on when the history forgets the instant that is shown", () => {
  const { lab, simulate, shown } = open(null);
  lab.step("tick");
  const event = (second: number): Event => ({ type: "deliver", t: second * SECOND, id: 0 });
  simulate(500, Array<Event>(MAX_EVENTS + 20_000).fill(event(400)));
  assert.equal(shown(), "400");
});
