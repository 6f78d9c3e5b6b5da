/** The rules that tell whether a run is in the state that a lesson's step assumes. */

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import type { Reply, StartRequest } from "../src/core/protocol.ts";
import { FORMAT, type Input, type Recording, type StampedInput, TICK_MICROS } from "../src/core/recording.ts";
import {
  isShellEvent,
  observedRun,
  type Run,
  runUpTo,
  type ShellEvent,
  unobservedRun,
} from "../src/core/steps/actions.ts";
import { type Deviation, deviationAt, type Lesson, positionOf, routeTo } from "../src/core/steps/position.ts";
import { matchesShown } from "../src/core/steps/shown.ts";
import { begin, optionsOf } from "../src/worker/requests.ts";
import { Session, type Start } from "../src/worker/session.ts";
import { Typing } from "../src/worker/typing.ts";
import { labByHash, realLab } from "./labs.ts";

const [PUT, GET, KILL, RETRY] = ["etcdctl put a 1", "etcdctl get a", "lab kill leader", "etcdctl put a 2"];
const DEL = "etcdctl del a";
const blocks = [[PUT], [GET], ["# fail over", KILL, "", RETRY], [GET]];
const lesson: Lesson = { world: { members: 3 }, blocks, optional: [false, true, false, true] };
const start: Recording = { format: FORMAT, lab: "today", world: lesson.world, seed: 1, inputs: [], ticks: 0 };
const interrupt: Input = { type: "interrupt", session: 1 };
const line = (text: string, session = 1): Input => ({ type: "line", session, text });
const began = (n: number, text: string, session = 1) => ({ type: "command", session, n, text }) as const;
const exited = (n: number, session = 1) => ({ type: "exit", session, n }) as const;
const effect = (n: number, session = 1) => ({ type: "effect", session, n }) as const;
const OUTSIDE_EFFECT = { type: "effect" } as const;
const change = (command: string): Deviation => ({ is: "change", command });

/** Inputs and events. A string stands for those of a whole command, whose number is its index. */
type Script = (string | object)[];

/** Returns a run in which the items of a script happen one second apart. */
function runOf(script: Script, more: Partial<Recording> = {}): Run {
  const inputs: StampedInput[] = [];
  const events: ShellEvent[] = [];
  for (const [n, item] of script.entries()) {
    const tick = 100 * (n + 1);
    for (const part of typeof item === "string" ? partsOf(n, item) : [item]) {
      if (isShellEvent(part as Event)) {
        events.push({ ...part, t: tick * TICK_MICROS } as ShellEvent);
      } else {
        inputs.push([tick, part as Input]);
      }
    }
  }
  return observedRun({ ...start, inputs, ticks: 5000, ...more }, events, "today");
}

function partsOf(n: number, text: string): object[] {
  const effects = [PUT, KILL, RETRY, DEL].includes(text.trim().replace("  ", " ")) ? [effect(n)] : [];
  return [...text.split("\n").map((one) => line(one)), began(n, text), ...effects, exited(n)];
}

const deviation = (run: Run, step: number, of = lesson) => deviationAt(of, step, positionOf(of, run));

test("a step deviates exactly when the run has not just finished the steps before it", () => {
  const click = { type: "lab", text: "kill m2" };
  const save = { type: "save", session: 1, saved: "x" };
  const cat = [line("cat"), began(99, "cat")];
  const read = { type: "stdin", session: 1, text: PUT };
  const cases: [string, Script, number, Deviation | null][] = [
    ["the first step", [], 0, null],
    ["in order", [PUT, GET, line("# fail over"), KILL, line(""), RETRY], 3, null],
    ["typed by hand", [" etcdctl  put a 1", GET, KILL, RETRY], 3, null],
    ["after commands without an effect", [PUT, "lab staus", "for a in 1\ndo ls\ndone", click, save, GET], 2, null],
    ["after stopping one of them", [PUT, ...cat, interrupt, exited(99)], 1, null],
    ["after Ctrl+C at the prompt", [PUT, line("echo 'open"), interrupt], 1, null],
    ["after Tab", [{ type: "complete", session: 1, text: "etc", cursor: 3 }, PUT], 1, null],
    ["a step without an effect again", [PUT, GET], 1, null],
    ["after it ran twice", [PUT, GET, GET], 2, null],
    ["after it was stopped", [PUT, line(GET), began(99, GET), interrupt, exited(99)], 1, null],
    ["a step again", [PUT, GET, KILL, RETRY], 2, { is: "repeat" }],
    ["a read from before a change", [PUT, GET, KILL, RETRY], 1, { is: "repeat" }],
    ["skipping an optional step", [PUT], 2, null],
    ["after skipping it", [PUT, KILL, RETRY], 3, null],
    ["skipped", [PUT], 3, { is: "skip", blocks: 2 }],
    ["an experiment", [PUT, DEL, GET], 2, change(DEL)],
    ["an effect after later steps", [PUT, "ls", GET, effect(1)], 2, change("ls")],
    ["a click in the diagram", [PUT, save, click, OUTSIDE_EFFECT, save], 1, change("lab kill m2")],
    ["a saved file", [PUT, click, save, OUTSIDE_EFFECT], 1, change("")],
    ["another terminal", ["ls", line(PUT, 2), began(0, PUT, 2), effect(0, 2)], 1, change(PUT)],
    [
      "typed ahead",
      [...cat, line("a"), line("b"), exited(99), began(1, "a"), effect(1), began(2, "b")],
      0,
      change("a"),
    ],
    ["a step's line that a command read", [...cat, line(PUT), read, exited(99)], 1, { is: "skip", blocks: 1 }],
    ["that line again", [...cat, line(PUT), read, exited(99), PUT], 1, null],
    ["half a step", [PUT, GET, KILL], 2, { is: "interrupted" }],
    ["Ctrl+C after an effect", [line(PUT), began(0, PUT), effect(0), interrupt, exited(0)], 1, { is: "interrupted" }],
  ];
  for (const [name, script, step, expected] of cases) {
    assert.deepEqual(deviation(runOf(script), step), expected, name);
  }
  assert.equal(deviation(runOf([], { exercise: { id: "x", sha256: "" } }), 0)?.is, "exercise");
  assert.equal(deviation(runOf([], { world: { members: 5 } }), 0)?.is, "other cluster");
});

test("a block can be abandoned and typed again, and can include lines that have no event", () => {
  const [loop, add] = ["for a in 1\ndo ls\ndone", "etcdctl user add a"];
  const other = { ...lesson, blocks: [loop.split("\n"), [add, "secret"]], optional: [false, false] };
  const abandoned = [line("for a in 1"), interrupt, "for a in 1\ndo pwd\ndone"];
  const script = [...abandoned, loop, effect(3), line(add), began(9, add), line("secret"), effect(9), exited(9)];
  assert.deepEqual(positionOf(other, runOf(script)), { ends: [8, 10], lastChange: 1, left: null });
});

test("rewinding leaves out later actions, but not the effect of a running command", () => {
  const run = runOf([PUT, { type: "lab", text: "status" }, line("slow"), began(9, "slow"), effect(9), exited(9)]);
  assert.equal(deviation(runUpTo(run, 299), 1), null);
  assert.deepEqual(deviation(runUpTo(run, 400), 1), change("slow"));
});

test("in a lab that reports no effects, only the lesson's own lines are trusted", () => {
  const earlier = { lab: "an earlier one" };
  const put = [line(PUT), began(0, PUT), exited(0)];
  assert.equal(deviation(runOf(put, earlier), 1), null);
  assert.equal(deviation(runOf(put, earlier), 0)?.is, "repeat");
  assert.equal(deviation(runOf([...put, "ls"], earlier), 1)?.is, "unknown effect");
  assert.equal(deviation(runOf([PUT, "ls"], earlier), 1), null);
});

test("a route keeps the longest usable part of a run, and types the rest", () => {
  const strayed = runOf([PUT, DEL, GET], { seed: 7 });
  const further = runOf([PUT, GET, KILL, RETRY], { seed: 8 });
  const looked = runOf([PUT, "ls", GET]);
  const route = (step: number, ...runs: Run[]) => {
    const { recording, blocks } = routeTo(lesson, step, runs, start);
    return [recording.seed, recording.inputs.length, recording.ticks, blocks.length];
  };
  assert.deepEqual(route(3, strayed), [7, 1, 100, 2]);
  assert.deepEqual(route(3, runOf([PUT])), [1, 1, 100, 2], "the time that has passed since makes no difference");
  assert.deepEqual(route(3, runOf([PUT, KILL, RETRY])), [1, 1, 100, 2]);
  assert.deepEqual(route(2, strayed, further), [8, 2, 300, 0]);
  assert.deepEqual(route(3, strayed, unobservedRun(further.recording)), [8, 4, 5000, 0]);
  assert.deepEqual(route(1, strayed, further), [7, 1, 200, 0]);
  assert.deepEqual(route(2, looked), [1, 3, 5000, 0]);
  assert.deepEqual(route(2, unobservedRun(looked.recording)), [1, 1, 200, 1]);
  assert.deepEqual(route(3, runOf([PUT, GET], { lab: "an earlier one" })), [1, 0, 0, 3]);
});

test("output matches what a lesson shows by the rules of lesson check", () => {
  const cases: [string, string, boolean][] = [
    ["OK  \n", "OK", true],
    ["m2 is killed\nOK\n", "… is killed\nOK", true],
    ["m2 is killed\nError: context deadline exceeded\n", "… is killed\nOK", false],
    ["a\nb\nc\n", "a\n…\nc", true],
    ["a\nc\n", "a\n…\nc\n…", true],
    ["a\nb\n", "a", false],
    ["aba", "ab…ba", false],
    ["x=1, y=2", "x=…, y=…", true],
    ["took = \nOK", "took = …\nOK", true],
    ["OK\nlab: note that the lab does not simulate this\n", "OK", true],
    ["x\n".repeat(5000), `${"…\nx\n".repeat(10)}y`, false],
  ];
  for (const [output, shown, expected] of cases) {
    assert.equal(matchesShown(output, shown), expected, JSON.stringify([output.slice(0, 60), shown]));
  }
});

test("blocks are typed a second apart, and a command that never ends stops the typing", () => {
  const typing = new Typing([["a", "b"], ["c"]]);
  const typed: [number, string][] = [];
  let tick = 0;
  for (; !typing.done; tick++) {
    const line = typing.next(true);
    typed.push(...(line === null ? [] : [[tick, line] as [number, string]]));
  }
  assert.equal(`${typed.join(" ")} ${tick}`, "100,a 101,b 202,c 303");
  const stuck = new Typing([["cat"]]);
  for (tick = 0; !stuck.done; tick++) {
    assert.equal(stuck.next(false), null);
  }
  assert.equal(tick, 60_001);
});

test("a restore that starts past its recording's end reports no pause before its blocks have run", () => {
  const lab = { url: "", sha256: realLab().sha256, bytes: 0 };
  const request: StartRequest = { type: "start", lab, recording: start, blocks: [] };
  const lines: Uint8Array[] = [];
  const restore = (blocks: string[][], image?: Start) => {
    const pauses: number[] = [];
    const post = (reply: Reply) => reply.type === "status" && reply.phase === "paused" && pauses.push(reply.tick);
    const more = { module: labByHash(lab.sha256), post, clock: () => 0, onLines: lines.push.bind(lines) };
    const session = new Session({ ...optionsOf(request), ...more }, image);
    begin(session, { ...request, blocks }, undefined, false);
    while (session.wait() !== undefined) {
      session.slice();
    }
    return { session, pauses };
  };
  const state = restore([]).session.state();
  const { session, pauses } = restore([[PUT]], { state, events: Buffer.concat(lines) });
  assert.equal(session.recording().inputs.length, 1);
  assert.deepEqual(pauses, [session.ticks]);
});
