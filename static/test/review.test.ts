// The review's schedule, items and sessions, the placement quiz, the next step on the home page, and its counts.

import assert from "node:assert/strict";
import test from "node:test";
import { withActivity, withDoneLessons } from "../src/page/activity.ts";
import { nextStep, onward, type Situation } from "../src/page/course/next.ts";
import type { Outline } from "../src/page/course/outline.ts";
import { standingOf } from "../src/page/course/standing.ts";
import { summarize } from "../src/page/course/summary.ts";
import { unfinishedOf } from "../src/page/course/unfinished.ts";
import { newSitting } from "../src/page/exam/sitting.ts";
import { type Rating, withEntry } from "../src/page/oncall/history.ts";
import { merge, nothing, type Progress, withAnswer, withAttempt, withPrediction } from "../src/page/progress.ts";
import { dueOf, itemsOf, outstanding } from "../src/page/review/items.ts";
import { drawQuiz, goalsOf, suggest } from "../src/page/review/placement.ts";
import { type Answer, answered, isDue } from "../src/page/review/schedule.ts";
import { asSession, newSession, resultsOf, todayOf, withSkip } from "../src/page/review/session.ts";
import { entryOf, writeRun } from "../src/page/runs/store.ts";
import { inMemory } from "../src/page/scorm/shelves.ts";

/** A local time. Daylight saving time starts within these days in Europe and North America. */
const day = (n: number, hour = 12): number => new Date(2027, 2, 1 + n, hour).getTime();

const IDS = [..."abcdefghijkl"];
const track = (id: string, steps: string, exam = false) => ({
  id,
  title: id,
  exam,
  steps: steps.split(" ").map((step) => {
    const lesson = step.slice(0, 1);
    return { lesson, ...(step !== lesson && { exercise: step }), title: step, url: step, minutes: 5 };
  }),
});
/** Lesson a has the exercises a1 and a2, lesson b shows a2 too, and lesson c teaches an exam task and a cause. */
const outline: Outline = {
  lessons: IDS.map((id, i) => ({
    id,
    title: id,
    url: id,
    part: 1 + Math.floor(i / 6),
    exercises: { a: ["a1", "a2"], b: ["a2"] }[id] ?? [],
    questions: [`${id}.1`, `${id}.q`],
  })),
  exercises: ["a1", "a2"].map((id) => ({ id, title: id, lesson: "a" })),
  examTasks: [{ id: "task", title: "task", lesson: "c" }],
  causes: [{ id: "disk", lesson: "c" }],
  tracks: [track("intro", "a a1 b"), track("cka", "b c d e f", true), track("ops", "e g h i j k l")],
  firstTrack: "intro",
  pass: 66,
};

const result = (passed: boolean) => ({ passed, attempts: 1, bestSeconds: 0, bestCommands: 0 });
const read = (ids: string): Progress["lessons"] => Object.fromEntries([...ids].map((id) => [id, "read"]));
const missing = (keys: readonly string[], at: number, from = nothing): Progress =>
  keys.reduce((progress, key) => withAnswer(progress, key, false, at), from);
const keysOf = (items: readonly { readonly key: string }[]): string[] => items.map(({ key }) => key);

/** Answers in order, as [right, time], and when the item is due after them. */
const histories: [string, [boolean, number][], number][] = [
  ["a right answer schedules nothing", [[true, day(0)]], 0],
  ["a miss comes back the next day", [[false, day(0)]], day(1, 0)],
  ["but not right after midnight", [[false, day(0, 23)]], day(1, 3)],
  [
    "answering again immediately does not advance it",
    [
      [false, day(0)],
      [true, day(0, 13)],
    ],
    day(1, 0),
  ],
  [
    "an early review delays one that is almost due",
    [
      [false, day(0)],
      [true, day(0, 23)],
    ],
    day(1, 3),
  ],
  [
    "then after 3 days",
    [
      [false, day(0)],
      [true, day(1)],
    ],
    day(4, 0),
  ],
  [
    "then after 7",
    [
      [false, day(0)],
      [true, day(1)],
      [true, day(4)],
    ],
    day(11, 0),
  ],
  [
    "then after 21",
    [
      [false, day(0)],
      [true, day(1)],
      [true, day(4)],
      [true, day(11)],
    ],
    day(32, 0),
  ],
  [
    "then it retires",
    [
      [false, day(0)],
      [true, day(1)],
      [true, day(4)],
      [true, day(11)],
      [true, day(32)],
    ],
    0,
  ],
  [
    "a late review counts once",
    [
      [false, day(0)],
      [true, day(90)],
      [true, day(90, 13)],
    ],
    day(93, 0),
  ],
  [
    "a miss starts over",
    [
      [false, day(0)],
      [true, day(1)],
      [true, day(4)],
      [false, day(11)],
    ],
    day(12, 0),
  ],
  [
    "a miss under a clock that was years ahead",
    [
      [false, day(999)],
      [true, day(0)],
    ],
    day(3, 0),
  ],
];

for (const [name, answers, due] of histories) {
  test(`schedule: ${name}`, () => {
    const answer = answers.reduce<Answer | undefined>(
      (was, [right, at]) => answered(was, right, at),
      undefined,
    ) as Answer;
    assert.equal(answer.due, due);
    assert.equal(isDue(answer, answer.at), false);
    assert.equal(isDue(answer, day(2000)), due > 0);
  });
}

test("the newer miss wins a merge, even after the clock was set back", () => {
  const ahead = withAnswer(missing(["a.q"], day(900)), "a.q", true, day(901));
  const corrected = missing(["a.q"], day(0), ahead);
  assert.deepEqual(merge(ahead, corrected).answers, corrected.answers);
});

test("misses from earlier releases are due, and IDs that left the course are ignored", () => {
  const said = (outcome: "yes" | "partly" | "no" | null) => ({ answer: "", outcome });
  const released: Progress = {
    ...nothing,
    predictions: { "a.1": said("no"), "b.1": said("partly"), "c.1": said("yes"), "d.1": said(null), "z.1": said("no") },
    exercises: { a1: result(false), a2: result(true), gone: result(false) },
  };
  const due = (progress: Progress) => keysOf(dueOf(outstanding(outline, progress), day(0)));
  assert.deepEqual(due(missing(["z.q"], day(-9), released)), ["a.1", "exercise:a1", "b.1"]);
  assert.deepEqual(due(withPrediction(released, "a.1", said("yes"))), due(released));
  assert.equal(withAnswer(released, "a.1", true, day(0)).answers["a.1"]?.due, day(3, 0));
});

test("an exercise comes back if it failed or needed its solution, but not if that was watched after a pass", () => {
  const due = (...attempts: ("pass" | "fail" | "solution")[]) => {
    const add = (progress: Progress, how: string, i: number) =>
      withAttempt(
        progress,
        "a1",
        { passed: how !== "fail", revealed: how === "solution", seconds: 1, commands: 1 },
        day(i),
      );
    return outstanding(outline, attempts.reduce(add, nothing))[0]?.answer.due;
  };
  assert.deepEqual([due("pass"), due("pass", "solution")], [undefined, undefined]);
  assert.deepEqual([due("fail"), due("solution"), due("solution", "pass")], [day(1, 0), day(1, 0), day(4, 0)]);
});

test("an unresolved incident comes back, and a resolved one with its cause is the review", () => {
  const after = (...ratings: Rating[]) => {
    const add = (progress: Progress, rating: Rating, i: number) =>
      withEntry(progress, { number: i, causes: ["disk", "gone"], rating }, new Date(day(i)));
    return outstanding(outline, ratings.reduce(add, nothing)).map(({ key, answer }) => [key, answer.due]);
  };
  assert.deepEqual(after("good", "fair"), []);
  assert.deepEqual(after("good", "poor"), [["incident:disk", day(2, 0)]]);
  assert.deepEqual(after("poor", "fair"), [["incident:disk", day(4, 0)]]);
});

test("a session has eight questions and one exercise, follows the progress, and ends with the day", () => {
  let progress = missing(["exercise:a1", "exercise:a2", "exercise:task", ...IDS.map((id) => `${id}.q`)], day(0));
  let session = newSession(outstanding(outline, progress), null, day(1));
  const asked = ["a.q", "b.q", "c.q", "exercise:task", "d.q", "e.q", "f.q", "g.q"];
  assert.deepEqual(keysOf(session.steps), [...asked, "exercise:a1"]);

  progress = missing(["c.q"], day(1), withAnswer(progress, "b.q", true, day(1)));
  session = withSkip(session, "a.q");
  const items = itemsOf(outline, progress);
  const states = resultsOf(session, items).map(({ state }) => state);
  assert.deepEqual(states.slice(0, 4), ["skipped", "right", "wrong", "open"]);
  assert.equal(todayOf(session, items, day(1, 20)), "open");
  assert.equal(todayOf(keysOf(session.steps).reduce(withSkip, session), items, day(1, 20)), "finished");
  assert.equal(todayOf(session, items, day(2)), "none");
  assert.equal(todayOf(session, [], day(1)), "none", "the progress was erased");
  assert.ok(!keysOf(newSession(items, session, day(2)).steps).includes("a.q"), "a skipped item gives way");

  assert.deepEqual(asSession(JSON.parse(JSON.stringify(session))), session);
  assert.deepEqual([null, 7, { began: 1 }, { began: 1, steps: [null] }].map(asSession), [null, null, null, null]);
});

test("the quiz spreads its questions over the course, and suggests where the first gap is", () => {
  for (let seed = 0; seed < 50; seed++) {
    const ids = drawQuiz(outline, seed).map(({ id }) => id);
    assert.deepEqual(ids, [...new Set(ids)].sort());
    assert.match(ids.join(" "), /^a\.q( .\.q){6} [kl]\.q$/);
  }
  const asked = outline.lessons.slice(0, 8).map((lesson) => ({ id: "", lesson }));
  // A question is answered correctly (+) or wrongly (-), or is skipped.
  const suggestion = (answers: string, course = outline, goal = ""): string => {
    const right = [...answers].map((answer) => answer === "+");
    const chances = [...answers].map((answer) => (answer === " " ? 0 : 1 / 3));
    const chosen = course.tracks.find(({ id }) => id === goal);
    const { track, lesson, why } = suggest(course, asked, { right, chances }, chosen);
    return `${track?.id ?? "course"} ${lesson.id} ${why}`;
  };
  assert.equal(suggestion("+----+--"), "intro a beginner");
  assert.equal(suggestion("++++--++"), "cka e gap");
  assert.equal(suggestion("++++-+--"), "ops e gap");
  assert.equal(suggestion("++++++++"), "ops i expert");
  assert.equal(suggestion("++-+++++", { ...outline, tracks: [] }), "course c gap");
  assert.equal(suggestion("--------", { ...outline, tracks: [] }), "course a beginner");
  assert.equal(suggestion("++++----"), "intro a beginner");
  assert.equal(suggestion("++++    "), "ops e gap");
  assert.equal(suggestion("++++--++", outline, "ops"), "ops e gap");
  assert.equal(suggestion("+----+--", outline, "ops"), "ops e beginner");
});

test("the quiz names a module, and skips no lesson that the answers do not cover", () => {
  const modules = [0, 5, 8].map((first, i) => ({ id: `m${i + 1}`, title: "", first }));
  const goal = { ...track("all", "a a1 b c d e f g h i j k l"), modules };
  const course = { ...outline, tracks: [goal] };
  const asked = outline.lessons.filter(({ id }) => "bdgijl".includes(id)).map((lesson) => ({ id: "", lesson }));
  const starts = { "-+++++": "m1 a", "+-++++": "m1 c", "++-+++": "m2 e", "+++-++": "m3 h", "+++++-": "m3 k" };
  for (const [answers, expected] of Object.entries({ ...starts, "------": "m1 a", "++++++": "m2 e" })) {
    const right = [...answers].map((answer) => answer === "+");
    for (const chosen of [goal, undefined]) {
      const { module, lesson } = suggest(course, asked, { right, chances: right.map(() => 1 / 4) }, chosen);
      assert.equal(`${module?.id} ${lesson.id}`, expected, answers);
    }
  }
});

test("the quiz offers the long tracks as goals, and asks only about the goal, in its order", () => {
  const course = { ...outline, tracks: [track("short", "a a1 b"), track("long", "l k a2 c d e f")] };
  const goals = goalsOf(course);
  assert.deepEqual(goals, course.tracks.slice(1));
  assert.equal(String(drawQuiz(course, 1, goals[0]).map(({ lesson }) => lesson.id)), "l,k,c,d,e,f");
});

test("the quiz sends a guesser to the beginning at least nine times in ten, whatever the numbers of choices", () => {
  for (const choices of ["22222222", "33333333", "44444444", "23232345", "222333", "22332000"]) {
    const chances = [...choices].map((count) => (count === "0" ? 0 : 1 / Number(count)));
    const asked = chances.map((_, i) => ({ id: "", lesson: outline.lessons[i] ?? assert.fail() }));
    let toBeginning = 0;
    for (let outcome = 0; outcome < 2 ** chances.length; outcome++) {
      const right = chances.map((_, i) => (outcome >> i) % 2 === 1);
      const probability = chances.reduce((product, chance, i) => product * (right[i] ? chance : 1 - chance), 1);
      toBeginning += suggest(outline, asked, { right, chances }).why === "beginner" ? probability : 0;
    }
    assert.ok(toBeginning >= 0.9, `${choices}: ${toBeginning}`);
  }
});

const exam = (points: number): Progress["exams"] => ({ t: { points, of: 100, seconds: 1, passed: points >= 66 } });
const intro = { lessons: read("ab"), exercises: { a1: result(true) } };
const all = { lessons: read(IDS.join("")), exercises: { a1: result(true), a2: result(true) } };
const { answers } = missing(["a.q"], day(0));
const today: Situation = { now: day(0), track: null, start: null, unfinished: null, review: "none" };

const steps: [string, Partial<Progress>, Partial<Situation>, string][] = [
  ["a new visitor", {}, {}, "start a"],
  ["no track", { lessons: read("c") }, {}, "continue d"],
  ["a track", { lessons: read("a") }, { track: "intro" }, "continue a1"],
  ["a track that is gone", { lessons: read("c") }, { track: "gone" }, "continue d"],
  ["the quiz's suggestion", {}, { track: "ops", start: { track: "ops", lesson: "h" } }, "continue h"],
  [
    "then what it skipped",
    { lessons: read("hijkl") },
    { track: "ops", start: { track: "ops", lesson: "h" } },
    "continue e",
  ],
  ["a miss that is not due", { answers }, { track: "ops" }, "start e"],
  ["a due review", { answers }, { now: day(1), track: "ops" }, "review"],
  ["one review a day", { answers }, { now: day(1), track: "ops", review: "finished" }, "start e"],
  ["unfinished work before it", { answers }, { now: day(1), unfinished: { is: "incident" } }, "incident"],
  ["a finished track", intro, { track: "intro" }, "next-track c"],
  ["a failed exam", { lessons: read("bcdef"), exams: exam(6) }, { track: "cka" }, "take-exam"],
  ["everything but the exam", all, { track: "intro" }, "take-exam"],
  ["everything but a miss", { ...all, exams: exam(70), answers }, { track: "intro" }, "missed"],
  ["everything", { ...all, exams: exam(70) }, { track: "cka" }, "end"],
];

for (const [name, progress, situation, expected] of steps) {
  test(`next step: ${name}`, () => {
    const next = nextStep(outline, standingOf(outline, { ...nothing, ...progress }), { ...today, ...situation });
    assert.equal("link" in next ? `${next.is} ${next.link.url}` : next.is, expected);
  });
}

test("a track is not complete while anything is missed or the exam is failed", () => {
  const end = (more: Partial<Progress>) => {
    const next = onward(outline, standingOf(outline, { ...nothing, ...intro, ...more }), today, outline.tracks[0]);
    return next.is === "end" ? next.complete : next.is;
  };
  const elsewhere = missing(["l.q"], day(0)).answers;
  const ends = [{}, { answers }, { answers: elsewhere }, { exams: exam(6) }].map(end);
  assert.deepEqual(ends, [true, "missed", false, false]);
});

test("unfinished work is a running exam, or else the latest run that is neither over, old nor erased", () => {
  const shelf = inMemory();
  const standing = standingOf(outline, { ...nothing, lessons: { a: "read", b: "read", c: "opened" } });
  const save = (place: string, saved: number, { exercise = "", over = false } = {}): void => {
    const named = exercise === "" ? {} : { exercise: { id: exercise, sha256: "b".repeat(64) } };
    const recording = {
      format: 1,
      lab: "a".repeat(64),
      world: { members: 3 },
      seed: 7,
      inputs: [[saved % 7, { type: "line", session: 1, text: `echo ${saved}` }]] as const,
      ticks: 9,
      ...named,
    };
    const run = { id: 1, from: 0, recording };
    shelf.setItem(entryOf(place, saved), writeRun({ saved, run, branches: [], draft: "", over }));
  };
  const found = (now = day(1), erased = 0) =>
    unfinishedOf(outline, standing, { shelf, scoped: (name) => name, learner: "", erased }, now)?.is;
  save("b", day(0, 1));
  assert.equal(found(), undefined, "a lesson that was read");
  save("c", day(0, 2));
  assert.equal(found(), "lesson");
  save("a", day(0, 3), { exercise: "a1" });
  assert.equal(found(), "exercise");
  save("on-call", day(0, 4));
  assert.equal(found(), "incident");
  save("on-call", day(0, 5), { over: true });
  assert.equal(found(), "exercise");
  shelf.setItem("quorumlab.exam", JSON.stringify(newSitting("x", [{ id: "task", points: 1 }], 60, day(0, 0))));
  assert.deepEqual([found(), found(day(9)), found(day(1), day(0, 6))], ["exam", undefined, undefined]);
});

test("the counts of the course, its parts and its tracks agree", () => {
  const exercises = { a2: result(true), a1: result(false), task: result(true), gone: result(true) };
  const standing = standingOf(outline, { ...nothing, lessons: { ...read("gz"), h: "opened" }, exercises, answers });
  assert.deepEqual(standing.lessons, { done: 2, of: 12 });
  assert.deepEqual(standing.exercises, { done: 1, of: 2 });
  assert.deepEqual(standing.questions, { done: 1, of: 24 });
  assert.deepEqual(standing.course, { done: 3, of: 14 });
  assert.deepEqual(
    [...standing.parts.values()],
    [
      { done: 2, of: 8 },
      { done: 1, of: 6 },
    ],
  );
  assert.deepEqual(standing.steps.get("intro"), [true, false, false]);
  assert.deepEqual(
    [..."abgh"].map((id) => standing.states.get(id)),
    ["read", "opened", "done", "opened"],
  );
});

test("a lesson is read at its end, and done once something in it was also run or answered", () => {
  const end = (progress: Progress) => withActivity(progress, "g", "end");
  const command = (progress: Progress) => withActivity(progress, "g", "command");
  const opened: Progress = { ...nothing, lessons: { g: "opened" } };
  const cases: [string, Progress, string][] = [
    ["only scrolled", end(opened), "read"],
    ["only a command", command(opened), "opened"],
    ["a command, then the end", end(command(opened)), "done"],
    ["the end, then a wrong answer", missing(["g.q"], day(0), end(opened)), "done"],
    ["an open prediction", withPrediction(end(opened), "g.1", { answer: "m1", outcome: null }), "done"],
    ["work in other lessons", missing(["gg.q"], day(0), withActivity(end(opened), "h", "command")), "read"],
    ["a half in each of two browsers", merge(end(opened), command(opened)), "done"],
    ["done in an earlier release", { ...nothing, lessons: read("g") }, "done"],
    ["damaged activity", { ...opened, activity: { g: null, h: [] } }, "opened"],
  ];
  const ops = outline.tracks[2] ?? assert.fail();
  for (const [name, changed, state] of cases) {
    const progress = withDoneLessons(changed);
    const { states, lessons, course } = standingOf(outline, progress);
    const step = summarize(outline, ops, progress).steps[1];
    const isDone = state === "done";
    assert.deepEqual(
      [states.get("g"), lessons.done, course.done, step?.done],
      [state, Number(state !== "opened"), Number(isDone), isDone],
      name,
    );
  }
});

test("a track's finish counts its questions, and offers an open step, the exam or the next track", () => {
  const [intro, cka] = outline.tracks;
  assert.ok(intro && cka);
  const answeredTwo = withAnswer(missing(["a.q"], day(0)), "a.1", true, day(0));
  const corrected = { ...withAnswer(answeredTwo, "a.q", true, day(0) + 1), lessons: read("ab") };
  const { steps, next } = summarize(outline, intro, corrected);
  assert.deepEqual(
    steps.map(({ done, right, missed, skipped }) => [done, right, missed, skipped]),
    [
      [true, 1, 1, 0],
      [false, 0, 0, 0],
      [true, 0, 0, 2],
    ],
  );
  assert.deepEqual(next, { is: "step", step: intro.steps[1] });
  const passed = { ...corrected, exercises: { a1: result(true) } };
  assert.deepEqual(summarize(outline, intro, passed).next, { is: "track", track: cka, step: cka.steps[1] });
  assert.deepEqual(summarize(outline, cka, { ...passed, lessons: read("bcdef") }).next, { is: "exam" });
});

test("a missed question keeps its schedule after its lesson has retired it", () => {
  const lessons = outline.lessons.map((lesson) => ({ ...lesson, retired: [`${lesson.id}.old`] }));
  const progress = missing(["a.old"], day(0));
  assert.deepEqual(keysOf(dueOf(outstanding({ ...outline, lessons }, progress), day(1))), ["a.old"]);
});
