// The exam: what a sitting is worth and when it ends; the grader's word that the page does not hear; exercises that are somebody's own.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import { personal } from "../src/core/personal.ts";
import { fold } from "../src/core/projection.ts";
import { emptyState } from "../src/core/state.ts";
import type { Reply } from "../src/core/protocol.ts";
import { scoreOf } from "../src/core/score.ts";
import { Sealed } from "../src/page/exam/sealed.ts";
import { end, left, newSitting, percent, readSitting, scoreOfTask, total, withTask } from "../src/page/exam/sitting.ts";

const MINUTE = 60_000;
const tasks = [
  { id: "a", points: 6 },
  { id: "b", points: 4 },
];

const told: readonly Event[] = [
  { t: 0, type: "exercise", what: "a", title: "A", steps: [{ id: "one", title: "One", points: 4 }, { id: "two", title: "Two", points: 2 }] },
  { t: 10, type: "step", step: "one", state: "active" },
  { t: 20, type: "step", step: "one", state: "passed", at: 20 },
  { t: 30, type: "step", step: "two", state: "active", points: 1 },
  { t: 40, type: "violation", text: "damage", points: 2 },
  { t: 45, type: "check", what: "final", state: "waiting" },
];

function attempt(events: readonly Event[]) {
  const state = emptyState();
  events.forEach((event) => fold(state, event));
  assert.ok(state.exercise);
  return state.exercise;
}

test("an attempt is worth its passed steps and parts of others, less what damage costs, and never less than nothing", () => {
  assert.deepEqual(scoreOf(attempt(told.slice(0, 2))), { points: 0, of: 6 });
  assert.deepEqual(scoreOf(attempt(told.slice(0, 3))), { points: 4, of: 6 });
  assert.deepEqual(scoreOf(attempt(told.slice(0, 4))), { points: 5, of: 6 });
  assert.deepEqual(scoreOf(attempt(told)), { points: 3, of: 6 });
  assert.deepEqual(scoreOf(attempt([...told, { t: 50, type: "violation", text: "damage", points: 9 }])), { points: 0, of: 6 });
});

test("a sitting ends by its clock, whoever looks when", () => {
  const sitting = newSitting("x", tasks, 45, 1_000);
  assert.equal(left(sitting, 1_000), 45 * MINUTE);
  assert.equal(left(sitting, 1_000 + 46 * MINUTE), 0);
  assert.equal(end(sitting, 1_000 + 99 * MINUTE).ended, sitting.ends);
  assert.equal(end(end(sitting, 5_000), 9_000).ended, 5_000);
});

test("tasks that were not opened count, and earn nothing", () => {
  const sitting = withTask(newSitting("x", tasks, 45, 0), 0, { result: attempt(told) });
  assert.deepEqual(sitting.tasks.map(scoreOfTask), [
    { points: 3, of: 6 },
    { points: 0, of: 4 },
  ]);
  assert.equal(percent(total(sitting)), 30);
  assert.equal(percent({ points: 659, of: 1000 }), 65);
});

test("what was kept is read again, also where there are more tasks now; of unknown tasks, another version or damaged it is none", () => {
  const sitting = withTask(newSitting("x", tasks, 45, 0), 1, { flagged: true, result: attempt(told) });
  assert.deepEqual(readSitting(JSON.stringify(sitting), ["a", "b"]), sitting);
  for (const text of [null, "", "{", JSON.stringify({ ...sitting, version: 2 }), "7"]) {
    assert.equal(readSitting(text, ["a", "b"]), null);
  }
  assert.deepEqual(readSitting(JSON.stringify(sitting), ["new", "b", "a"]), sitting);
  assert.equal(readSitting(JSON.stringify(sitting), ["a", "new"]), null);
});

test("a sealed page hears everything but the grader; the exam hears that too, also when a run is told anew", () => {
  const heard: string[] = [];
  let say: (reply: Reply) => void = () => undefined;
  const sealed = new Sealed({ send: () => undefined, listen: (reply) => (say = reply) });
  sealed.listen(
    (reply) => heard.push(...(reply.type === "events" ? reply.events.map(({ type }) => type) : [])),
    () => undefined,
  );
  const events = [...told, { t: 50, type: "prompt", session: 1, text: "$ " } as Event];
  sealed.open = false;
  say({ type: "events", events, tick: 1, now: 50 });
  assert.deepEqual(heard.splice(0), ["exercise", "prompt"]);
  assert.equal(sealed.attempt?.steps[0]?.state, "passed");
  say({ type: "started", lab: "", world: { members: 3 }, seed: 1 });
  assert.equal(sealed.attempt, null);
  sealed.open = true;
  say({ type: "events", events, tick: 1, now: 50 });
  assert.equal(heard.length, events.length);
  assert.equal(sealed.attempt === null ? 0 : scoreOf(sealed.attempt).points, 3);
});

test("an exercise that is somebody's own is the same as in Go", () => {
  const vectors = JSON.parse(readFileSync("internal/course/exercises/testdata/personal.json", "utf8")) as { exercise: string; learner: string; variants: number; variant: number; seed: number }[];
  for (const { exercise, learner, variants, variant, seed } of vectors) {
    assert.deepEqual(personal(exercise, learner, variants), { variant, seed });
  }
});

test("every task that an earlier exam had is a task still: somebody may have begun it", () => {
  for (const id of ["exam-backup", "exam-registry", "exam-space", "exam-maintenance", "exam-replace", "exam-certificate", "exam-restore", "exam-diagnose"]) {
    assert.match(readFileSync(`exercises/${id}/exercise.yaml`, "utf8"), /^kind: exam$/m, id);
  }
});
