// Progress: joined, written to a file, read from one, and what is refused.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { type ExerciseProgress, merge, nothing, type Outcome, type Progress } from "../src/page/progress.ts";
import { fill, FileError, MAX_FILE_CHARS, readFile, take, writeFile } from "../src/page/progressfile.ts";
import { pseudo } from "../src/page/strings/locale.ts";

const mine: Progress = {
  version: 3,
  exercises: { a: { passed: true, attempts: 3, bestSeconds: 20, bestCommands: 4 }, b: { passed: false, attempts: 1, bestSeconds: 0, bestCommands: 0 } },
  lessons: { one: "opened", two: "read" },
  predictions: { "one.1": { answer: "mine", outcome: "yes" } },
  exams: { "2026-11-01T10:00:00.000Z": { points: 40, of: 60, seconds: 2400, passed: true } },
  answers: { "one.1": { right: true, at: 90, missed: 10, passes: 1, due: 200 } },
};
const theirs: Progress = {
  version: 3,
  exercises: { a: { passed: true, attempts: 2, bestSeconds: 30, bestCommands: 2 }, b: { passed: true, attempts: 5, bestSeconds: 9, bestCommands: 1 } },
  lessons: { one: "read", two: "opened", three: "opened" },
  predictions: { "one.1": { answer: "theirs", outcome: "no" }, "one.2": { answer: "theirs", outcome: null } },
  exams: { "2026-10-01T10:00:00.000Z": { points: 10, of: 60, seconds: 2700, passed: false } },
  answers: { "one.1": { right: true, at: 99, missed: 0, passes: 0, due: 0 } },
};

test("progress: the better of two is kept, whichever comes first", () => {
  const joined = merge(mine, theirs);
  assert.deepEqual(joined.exercises, { a: { passed: true, attempts: 3, bestSeconds: 20, bestCommands: 2 }, b: { passed: true, attempts: 5, bestSeconds: 9, bestCommands: 1 } });
  assert.deepEqual(joined.lessons, { one: "read", two: "read", three: "opened" });
  assert.deepEqual(joined.exercises, merge(theirs, mine).exercises);
  assert.deepEqual(joined.lessons, merge(theirs, mine).lessons);
  assert.equal(joined.predictions["one.1"]?.answer, "mine");
  assert.equal(joined.predictions["one.2"]?.answer, "theirs");
  assert.deepEqual(joined.answers, mine.answers, "a later answer on a device that never saw the miss is no review");
});

/** A small chance of its own, so that a failure can be had again. */
function chance(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** anyProgress has few names, so that two of it often share them, and fields of another version. */
function anyProgress(seed: number): Progress {
  const below = chance(seed);
  const rows = <T>(row: () => T): Record<string, T> => Object.fromEntries(["a", "b", "c", "d"].filter(() => below(3) > 0).map((name) => [name, row()]));
  const extra = (): object => (below(3) > 0 ? {} : { later: below(2) > 0 ? below(20) : { [`x${below(3)}`]: below(3), list: [below(3)] } });
  return {
    ...extra(),
    version: 3,
    exercises: rows(() => {
      const passed = below(2) > 0;
      return { ...extra(), passed, attempts: below(4) + 1, bestSeconds: passed ? below(5) + 1 : 0, bestCommands: passed ? below(5) + 1 : 0 };
    }),
    lessons: rows(() => (below(2) > 0 ? "read" : "opened")),
    predictions: rows(() => ({ ...extra(), answer: `answer ${below(3)}`, outcome: ([null, "no", "partly", "yes"] as const)[below(4)] as Outcome })),
    exams: rows(() => ({ points: below(4), of: 4, seconds: below(5), passed: below(2) > 0 })),
    answers: rows(() => ({ right: below(2) > 0, at: below(3), missed: below(3), passes: below(3), due: below(3) })),
  };
}

const noWorse = (best: number, was: number): boolean => was === 0 || (best > 0 && best <= was);

function assertNoWorse(joined: Progress, was: Progress): void {
  for (const [id, row] of Object.entries(was.exercises)) {
    const now = joined.exercises[id] as ExerciseProgress;
    assert.ok(now.passed >= row.passed && now.attempts >= row.attempts && noWorse(now.bestSeconds, row.bestSeconds) && noWorse(now.bestCommands, row.bestCommands), id);
  }
  for (const [id, row] of Object.entries(was.lessons)) {
    assert.ok(row === "opened" || joined.lessons[id] === "read", id);
  }
  const order: Outcome[] = [null, "no", "partly", "yes"];
  for (const [id, { outcome }] of Object.entries(was.predictions)) {
    assert.ok(order.indexOf(joined.predictions[id]?.outcome ?? null) >= order.indexOf(outcome), id);
  }
  for (const [id, { passed, points }] of Object.entries(was.exams)) {
    const now = joined.exams[id];
    assert.ok(now !== undefined && (now.passed > passed || (now.passed === passed && now.points >= points)), id);
  }
}

test("progress: joined in whatever order and however often, it is the same, and never worse than before", () => {
  for (let seed = 0; seed < 2000; seed++) {
    const [a, b, c] = [anyProgress(3 * seed), anyProgress(3 * seed + 1), anyProgress(3 * seed + 2)];
    const joined = merge(a, b);
    assert.equal(JSON.stringify(joined), JSON.stringify(merge(b, a)), `seed ${seed}: the order`);
    assert.deepEqual(merge(a, a), a, `seed ${seed}: with itself`);
    assert.deepEqual(merge(joined, a), joined, `seed ${seed}: again`);
    assert.deepEqual(merge(joined, c), merge(a, merge(b, c)), `seed ${seed}: three of them`);
    assert.deepEqual(merge(a, nothing), a);
    assertNoWorse(joined, a);
    assertNoWorse(joined, b);
  }
});

test("progress: a file gives back what was written", () => {
  assert.deepEqual(readFile(writeFile(mine, new Date(0))), { progress: mine, damaged: [], runs: [] });
});

test("progress: runs that were taken along from a workshop come with the file, and one that is damaged alone stays out", () => {
  const run = { place: "elections", recording: { format: 1, lab: "a".repeat(64), world: { members: 3 }, seed: 7, inputs: [], ticks: 9 } };
  const text = JSON.stringify({ kind: "quorum-lab-progress", ...mine, runs: [run, { ...run, place: "../x" }, { place: "elections" }] });
  assert.deepEqual(readFile(text), { progress: mine, damaged: ["runs.2", "runs.3"], runs: [run] });
});

test("progress: version 1 had no predictions, version 2 no exams", () => {
  const { predictions, exams, ...old } = mine;
  assert.deepEqual(take({ ...old, version: 1 }), { progress: { ...mine, predictions: {}, exams: {} }, damaged: [] });
  assert.deepEqual(take({ ...old, predictions, version: 2 }), { progress: { ...mine, exams: {} }, damaged: [] });
  assert.equal(Object.keys(merge(mine, theirs).exams).length, 2);
  assert.equal(Object.keys(exams).length, 1);
});

const file = (fields: Record<string, unknown>): string => JSON.stringify({ kind: "quorum-lab-progress", version: 3, lessons: { one: "read" }, ...fields });

const damages: { name: string; fields: Record<string, unknown>; damaged: string; left?: unknown }[] = [
  { name: "exercises are a list", fields: { exercises: [] }, damaged: "exercises" },
  { name: "an exercise without its best", fields: { exercises: { a: { passed: true, attempts: 1 } } }, damaged: "exercises.a", left: { passed: true, attempts: 1, bestSeconds: 0, bestCommands: 0 } },
  { name: "a negative time", fields: { exercises: { a: { passed: true, attempts: 1, bestSeconds: -1, bestCommands: 1 } } }, damaged: "exercises.a", left: { passed: true, attempts: 1, bestSeconds: 0, bestCommands: 1 } },
  { name: "an exercise that is a word", fields: { exercises: { a: "passed" } }, damaged: "exercises.a" },
  { name: "a lesson that was eaten", fields: { lessons: { one: "read", two: "eaten" } }, damaged: "lessons.two" },
  { name: "a prediction without an answer", fields: { predictions: { "one.1": { outcome: "yes" } } }, damaged: "predictions.one.1" },
  { name: "an answer without dates", fields: { answers: { "one.1": { right: false } } }, damaged: "answers.one.1" },
  {
    name: "an answer whose date does not exist",
    fields: { answers: { "one.1": { right: false, at: 1, missed: 1, passes: 0, due: 1e300 } } },
    damaged: "answers.one.1",
  },
  { name: "without a version", fields: { version: "two" }, damaged: "version" },
];

for (const { name, fields, damaged, left } of damages) {
  test(`progress: damaged, and the rest is kept: ${name}`, () => {
    const taken = readFile(file(fields));
    assert.deepEqual(taken.damaged, [damaged]);
    assert.deepEqual(taken.progress, { ...nothing, exercises: left === undefined ? {} : { a: left }, lessons: { one: "read" } });
  });
}

const refused: { name: string; text: string; why: FileError["why"]; detail?: string }[] = [
  { name: "no JSON", text: "hello", why: "json" },
  { name: "another file", text: "{}", why: "other" },
  { name: "a list", text: "[]", why: "other" },
  { name: "too large", text: " ".repeat(MAX_FILE_CHARS + 1), why: "size" },
  { name: "of a later version", text: file({ version: 4 }), why: "newer", detail: "4" },
  { name: "nothing that can be read", text: file({ lessons: 7, exercises: { a: null } }), why: "damaged", detail: "exercises.a" },
];

for (const { name, text, why, detail = "" } of refused) {
  test(`progress: refused: ${name}`, () => {
    assert.throws(() => readFile(text), (error) => error instanceof FileError && error.why === why && error.detail === detail);
  });
}

test("progress: what another version wrote survives being read and written by this one", () => {
  const kept = { version: 4, streak: 7, exercises: { a: { passed: true, attempts: 1, bestSeconds: 9, bestCommands: 2, stars: 3 } }, lessons: { one: "mastered" } };
  const { progress } = take(kept);
  const written = fill({ ...progress, lessons: { ...progress.lessons, two: "read" } }, kept);
  assert.deepEqual(written, { ...kept, lessons: { one: "mastered", two: "read" }, predictions: {}, exams: {}, answers: {} });
});

test("progress: what the release of December 2026 left in a browser is read whole", () => {
  const storage = JSON.parse(readFileSync("static/test/testdata/storage-9c589c7.json", "utf8")) as Record<string, string>;
  assert.deepEqual(take(JSON.parse(storage["quorumlab.progress"] ?? "") as Record<string, unknown>), {
    progress: {
      ...nothing,
      exercises: { "kill-the-leader": { passed: true, attempts: 1, bestSeconds: 14, bestCommands: 3 } },
      lessons: { "leader-and-followers": "opened" },
    },
    damaged: [],
  });
});

test("progress: a name from a file is no key of an object's own making", () => {
  const { progress: read } = readFile(file({ lessons: JSON.parse('{"__proto__":"read","constructor":"read"}') as unknown }));
  assert.equal(Object.hasOwn(read.lessons, "constructor"), true);
  assert.equal(({} as Record<string, unknown>)["read"], undefined);
});

test("the language for tests marks words, and leaves figures alone", () => {
  assert.deepEqual(["Run", "1:02.345", "", "2 of 3"].map(pseudo), ["⟦Rúñ~⟧", "1:02.345", "", "⟦2 óf 3~~⟧"]);
});
