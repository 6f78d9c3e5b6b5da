/** The rules that tell whether a run is in the state that a lesson's step assumes. */

import assert from "node:assert/strict";
import test from "node:test";
import type { Reply, StartRequest } from "../src/core/protocol.ts";
import { FORMAT, type Input, type Recording } from "../src/core/recording.ts";
import { type Deviation, deviationAt, type Lesson, positionOf, routeTo } from "../src/core/steps/position.ts";
import { isReadOnly } from "../src/core/steps/readonly.ts";
import { matchesShown } from "../src/core/steps/shown.ts";
import { begin, optionsOf } from "../src/worker/requests.ts";
import { Session, type Start } from "../src/worker/session.ts";
import { Typing } from "../src/worker/typing.ts";
import { labByHash, realLab } from "./labs.ts";

const [PUT, GET, KILL, RETRY] = ["etcdctl put a 1", "etcdctl get a", "lab kill leader", "etcdctl put a 2"];
const blocks = [[PUT], [GET], ["# fail over", KILL, "", RETRY], [GET]];
const lesson: Lesson = { world: { members: 3 }, blocks, typos: new Set(["asdf"]) };
const start: Recording = { format: FORMAT, lab: "today", world: lesson.world, seed: 1, inputs: [], ticks: 0 };
const interrupt: Input = { type: "interrupt", session: 1 };

function runOf(inputs: readonly (string | Input)[], more: Partial<Recording> = {}): Recording {
  const input = (one: string | Input): Input =>
    typeof one === "string" ? { type: "line", session: 1, text: one } : one;
  return { ...start, inputs: inputs.map((one, i) => [100 * (i + 1), input(one)]), ticks: 5000, ...more };
}

test("a step deviates exactly when the run has not just finished the steps before it", () => {
  const change = (command: string): Deviation => ({ is: "change", command });
  const cases: [string, (string | Input)[], number, Deviation | null][] = [
    ["the first step", [], 0, null],
    ["in order", [PUT, GET, "# fail over", KILL, "", RETRY], 3, null],
    ["typed by hand", [" etcdctl  put a 1", GET, KILL, RETRY], 3, null],
    ["after looking around", [PUT, "lab why", "cat", interrupt, { type: "lab", text: "status" }, GET], 2, null],
    ["after Tab", [{ type: "complete", session: 1, text: "etc", cursor: 3 }, PUT], 1, null],
    ["a read-only step again", [PUT, GET], 1, null],
    ["after a read-only step ran twice", [PUT, GET, GET], 2, null],
    ["a step again", [PUT, GET, KILL, RETRY], 2, { is: "repeat" }],
    ["a read from before a change", [PUT, GET, KILL, RETRY], 1, { is: "repeat" }],
    ["skipping a read-only step", [PUT], 2, null],
    ["after skipping it", [PUT, KILL, RETRY], 3, null],
    ["after a typo", [PUT, "asdf", GET], 2, null],
    ["skipped", [PUT], 3, { is: "skip", blocks: 2 }],
    ["an experiment", [PUT, "etcdctl del a", GET], 2, change("etcdctl del a")],
    ["a click in the diagram", [PUT, { type: "lab", text: "kill m2" }], 1, change("lab kill m2")],
    ["another terminal", [{ type: "line", session: 2, text: PUT }], 1, change(PUT)],
    ["a saved file", [PUT, { type: "save", session: 1, saved: "x" }], 1, change("")],
    ["half a step", [PUT, GET, KILL], 2, { is: "interrupted" }],
    ["Ctrl+C", [PUT, interrupt], 1, { is: "interrupted" }],
  ];
  for (const [name, inputs, step, expected] of cases) {
    assert.deepEqual(deviationAt(lesson, step, positionOf(lesson, runOf(inputs))), expected, name);
  }
  const at = (more: Partial<Recording>) => deviationAt(lesson, 0, positionOf(lesson, runOf([], more)))?.is;
  assert.equal(at({ exercise: { id: "x", sha256: "" } }), "exercise");
  assert.equal(at({ world: { members: 5 } }), "other cluster");
  const waiting = { ...lesson, blocks: [["lab wait 3s"], [PUT]] };
  assert.deepEqual(deviationAt(waiting, 1, positionOf(waiting, start)), { is: "skip", blocks: 1 });
});

test("a route keeps the longest usable part of a run, and types the rest", () => {
  const strayed = runOf([PUT, "lab kill m1", GET], { seed: 7 });
  const further = runOf([PUT, GET, KILL, RETRY], { seed: 8 });
  const route = (step: number, ...runs: Recording[]) => {
    const { recording, blocks } = routeTo(lesson, step, runs, start);
    return [recording.seed, recording.inputs.length, recording.ticks, blocks.length];
  };
  assert.deepEqual(route(3, strayed), [7, 1, 200, 2]);
  assert.deepEqual(route(3, runOf([PUT, KILL, RETRY])), [1, 1, 200, 2]);
  assert.deepEqual(route(2, strayed, further), [8, 2, 300, 0]);
  assert.deepEqual(route(3, strayed, further), [8, 4, 5000, 0]);
  assert.deepEqual(route(1, strayed, further), [7, 1, 200, 0]);
  assert.deepEqual(route(3, { ...further, lab: "an earlier one" }), [1, 0, 0, 3]);
});

test("only lines that certainly change nothing are read-only", () => {
  const readers = [
    "ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl get a --consistency=s",
    "etcdctl --endpoints=x endpoint status 2>/dev/null | cut -d, -f1",
    "kubectl get pods; ls",
    "etcdctl put --help",
  ];
  const writers = [
    "etcdctl put get 1",
    "etcdctl get a; etcdctl del a",
    "etcdctl get a && lab kill m1",
    "echo x > f",
    "echo $(lab kill m1)",
    "cat <<EOF",
    "echo 'open",
    "ls |",
    "A=1",
    "lab start all",
  ];
  assert.deepEqual([...readers, ...writers].filter(isReadOnly), readers);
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
