// The instant of a run that is shown: its head, and earlier ones, frame by frame.

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import { Pace } from "../src/page/pace.ts";
import { Readings } from "../src/page/readings.ts";
import { View } from "../src/page/runs/view.ts";

const world: Event = { t: 0, type: "world", members: ["m1", "m2", "m3"], epoch: "2026-11-23T12:00:00Z", addresses: {} };
const leads = (member: string, t: number, term: number): Event => ({ t, type: "role", member, role: "leader", term });

/** A run of one second in which m1 led, and then m2; told has what its audience heard since. */
function second(): { view: View; pace: Pace; told: string[] } {
  const told: string[] = [];
  const pace = new Pace(() => undefined);
  const view = new View(pace, {
    happened: (event) => told.push(`happened ${event.t}`),
    shown: (event) => told.push(`shown ${event.t}`),
    reset: () => told.push("reset"),
  });
  view.playhead.push([world, leads("m1", 300_000, 1), leads("m2", 700_000, 2)], 1_000_000);
  view.leap();
  pace.pause();
  told.length = 0;
  return { view, pace, told };
}

const termOf = (view: View, member: string): number | undefined => view.state.members.get(member)?.term;

test("one looks at the instant asked for last, once a frame, and the end is the head again", () => {
  const { view, pace, told } = second();
  view.look(100_000);
  view.look(400_000);
  assert.deepEqual([view.now, view.aim], [1_000_000, 400_000]);
  view.advance(16);
  assert.deepEqual([pace.live.value, view.now, termOf(view, "m1"), termOf(view, "m2")], [false, 400_000, 1, 0]);
  view.look(1_000_000);
  view.advance(16);
  assert.deepEqual([pace.live.value, view.now, termOf(view, "m2")], [true, 1_000_000, 2]);
  assert.deepEqual(told, ["reset", "reset"]);
});

test("what has happened passes by again at the pace that is set, and says when time is to go on", () => {
  const { view, pace, told } = second();
  view.turn(200_000);
  pace.setSpeed(2);
  assert.equal(view.advance(100), false, "time stands still");
  pace.play();
  assert.equal(view.advance(100), false);
  assert.deepEqual([view.now, told.splice(0)], [400_000, ["reset", "shown 300000"]]);
  assert.equal(view.advance(300), true);
  assert.deepEqual([pace.live.value, told], [true, ["shown 700000", "reset"]]);
});

test("steps through what has happened end at its head, where time stands still", () => {
  const { view, pace } = second();
  view.turn(200_000);
  view.step("tick");
  assert.equal(view.now, 210_000);
  view.step("event");
  assert.deepEqual([view.now, termOf(view, "m1")], [300_000, 1]);
  view.step("event");
  view.step("event");
  assert.deepEqual([view.now, pace.live.value, pace.playing.value], [1_000_000, true, false]);
});

test("what happens while one looks back enters the head and is not shown", () => {
  const { view, told } = second();
  view.turn(400_000);
  view.happen(leads("m3", 1_000_000, 3));
  assert.deepEqual([told, termOf(view, "m3")], [["reset", "happened 1000000"], 0]);
  view.toHead();
  assert.equal(termOf(view, "m3"), 3);
});

test("while time stands still, panels are never behind the events that are shown", () => {
  const { view, pace, told } = second();
  pace.hear({ type: "status", phase: "paused", tick: 0, now: 0, speed: 0, actual: 0, behind: false, ahead: 0, memoryBytes: 0 });
  view.playhead.push([leads("m3", 61_000_000, 3)], 61_000_000);
  while (told.length === 0) {
    view.advance(16);
  }
  assert.equal(view.readings.clock.value, 61_000_000);
});

test("panels are told ten times a second, and of another State even if its version is the same", () => {
  const source = { now: 0, end: 0, state: { version: 1 } };
  const readings = new Readings(source);
  const versions = Array.from({ length: 60 }, (_, i) => {
    source.state.version++;
    readings.frame(1_000 + (i * 1_000) / 60);
    return readings.version.value;
  });
  assert.equal(versions.at(-1), 10);
  readings.update();
  const before = readings.version.value;
  readings.update();
  assert.equal(readings.version.value, before);
  readings.forget();
  readings.update();
  assert.equal(readings.version.value, before + 1);
});

test("a hidden setup has no faults on the timeline, and cannot be rewound to", () => {
  const fault = (t: number, text: string): Event => ({ t, type: "fault", verb: "disk", text });
  const timeline = (exercise: Event): [number, boolean[]] => {
    const { view } = second();
    view.clear();
    const ready: Event = { t: 600_000, type: "ready" };
    view.playhead.push([world, exercise, fault(300_000, "setup")], 500_000);
    view.leap();
    assert.equal(view.inHiddenSetup.value, "state" in exercise);
    view.playhead.push([ready, fault(800_000, "own")], 1_000_000);
    view.leap();
    view.advance(0);
    assert.equal(view.inHiddenSetup.value, false);
    view.turn(0);
    return [view.now, ["setup", "own"].map((word) => view.chronicle.marks.some(({ text }) => text.includes(word)))];
  };
  assert.deepEqual(timeline({ t: 0, type: "exercise" }), [0, [true, true]]);
  assert.deepEqual(timeline({ t: 0, type: "exercise", state: "hidden" }), [600_000, [false, true]]);
});
