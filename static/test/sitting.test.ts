// A sitting of the exam on its page: tasks are left and come back to with their runs, one that an earlier release has kept goes on with its own tasks, and what was done before is no part of another.

import assert from "node:assert/strict";
import test, { mock } from "node:test";
import type { Reply, Request } from "../src/core/protocol.ts";
import type { Recording } from "../src/core/recording.ts";
import type { ExamConfig, LabConfig } from "../src/page/config.ts";
import type { Own } from "../src/page/course/variants.ts";
import { Labs } from "../src/page/labs.ts";

const texts = new Map<string, string>();
const shelf = {
  get length() {
    return texts.size;
  },
  key: (i: number) => [...texts.keys()][i] ?? null,
  getItem: (name: string) => texts.get(name) ?? null,
  setItem: (name: string, text: string) => void texts.set(name, text),
  removeItem: (name: string) => void texts.delete(name),
};
Object.assign(globalThis, {
  document: { addEventListener: () => undefined, hidden: false, getElementById: () => null, baseURI: "http://lab/", documentElement: { lang: "en", getAttribute: () => null } },
  requestAnimationFrame: () => 0,
  addEventListener: () => undefined,
  setInterval: () => 0,
  location: { href: "https://lab.test/exam/", pathname: "/exam/", search: "" },
  history: { state: null, replaceState: () => undefined },
  localStorage: shelf,
  sessionStorage: { getItem: () => null, setItem: () => undefined },
});
// The Keeper delays a save in proportion to the duration of the last one, which a busy machine lengthens.
mock.method(performance, "now", () => 0);
const { Lab } = await import("../src/page/lab.ts");
const { Keeper } = await import("../src/page/runs/keeper.ts");
const { Exam } = await import("../src/page/exam/exam.ts");
const { Sealed } = await import("../src/page/exam/sealed.ts");
const { setMember } = await import("../src/page/class/member.ts");
const { refreshStatus } = await import("../src/page/class/status.ts");

const lab = { url: "/lab.wasm", sha256: "ab".repeat(32), bytes: 1 };
const exercise = (id: string) => ({ id, lesson: id, points: 4, sha256: "cd".repeat(32), url: `/${id}.json`, world: { members: 3 }, solution: `/${id}.txt` });
const config = { lab, labs: [], releasedExercises: "", worker: "", exercises: [exercise("one"), exercise("two")], world: { members: 3 }, lessons: [], exam: { minutes: 45, pass: 66 } } as unknown as LabConfig & { exam: ExamConfig };
/** The exam has other tasks by now. */
const changed = { ...config, exercises: [exercise("three")], exam: { ...config.exam, earlier: config.exercises } };

function page(of = config) {
  const sent: Request[] = [];
  let say: (reply: Reply) => void = () => undefined;
  const seal = new Sealed({ send: (request) => void sent.push(request), listen: (reply) => (say = reply) });
  const world = new Lab(seal, new Labs(lab));
  const keeper = new Keeper(world, "exam");
  const begin = ({ world: members, seed, exercise: source }: Own): void => {
    world.runs.start({ world: members, seed, exercise: source });
  };
  const exam = new Exam(of, world, seal, keeper, { begin, resume: (recording) => world.runs.resume(recording), watch: () => undefined, play: () => undefined });
  /** The world that was asked for last stands, with what it was asked for and a line more. */
  const stand = (id: string, text: string): void => {
    const asked = sent.findLast((request) => request.type === "start");
    const recording = asked?.type === "start" ? asked.recording : undefined;
    const before = recording?.inputs ?? [[0, { type: "exercise", id, sha256: "cd".repeat(32), spec: {} }]];
    const tick = (recording?.ticks ?? 0) + 100;
    say({ type: "started", lab: lab.sha256, world: { members: 3 }, seed: 1, exercise: { id, sha256: "cd".repeat(32) } });
    say({ type: "events", events: [{ type: "exercise", t: 0, what: id, title: id, steps: [] }], tick, now: tick * 10_000, inputs: before });
    say({ type: "ready", tick, now: tick * 10_000 });
    say({ type: "status", phase: "paused", tick, now: tick * 10_000, speed: 0, actual: 0, behind: false, ahead: 0, memoryBytes: 0 });
    say({ type: "events", events: [], tick: tick + 1, now: (tick + 1) * 10_000, inputs: [[tick, { type: "line", session: 1, text }]] });
  };
  /** go answers what the page asks of the Worker when a task is left. */
  const go = async (at: number): Promise<void> => {
    const gone = exam.goTo(at);
    say({ type: "recording", recording: world.journal.recording() as Recording, events: 0, sha256: "" });
    await gone;
    await settled();
  };
  return { exam, stand, go };
}

const settled = (): Promise<void> => new Promise((done) => setTimeout(done, 20));
const lines = (recording: Recording | null): string[] => (recording?.inputs ?? []).flatMap(([, input]) => (input.type === "line" ? [input.text] : []));

test("a task is left and come back to with its run, also on a page that opens later; another sitting has none of it", async () => {
  const first = page();
  first.exam.begin();
  await settled();
  first.stand("one", "a");
  await first.go(1);
  first.stand("two", "b");
  await first.go(0);
  first.stand("one", "c");
  assert.deepEqual([lines(first.exam.recordingOf("one")), lines(first.exam.recordingOf("two"))], [["a", "c"], ["b"]]);
  const later = page();
  assert.equal(later.exam.goOn(), true);
  await settled();
  later.stand("one", "d");
  assert.deepEqual(lines(later.exam.recordingOf("one")), ["a", "c", "d"]);
  later.exam.begin();
  assert.deepEqual([later.exam.recordingOf("one"), later.exam.recordingOf("two")], [null, null]);
});

test("a sitting that the first release has kept goes on", async () => {
  const first = page();
  first.exam.begin();
  await settled();
  first.stand("one", "old");
  const recording = JSON.stringify(first.exam.recordingOf("one"));
  [...texts.keys()].filter((name) => name.startsWith("quorumlab.run.")).forEach((name) => texts.delete(name));
  texts.set("quorumlab.recording.exam.one", recording);
  const later = page();
  assert.equal(later.exam.goOn(), true);
  await settled();
  later.stand("one", "new");
  assert.deepEqual(lines(later.exam.recordingOf("one")), ["old", "new"]);
});

test("a sitting goes on with the tasks that it was begun with when the exam has others; the next one has those", async () => {
  const first = page();
  first.exam.begin();
  await settled();
  first.stand("one", "before");
  const later = page(changed);
  assert.equal(later.exam.goOn(), true);
  await settled();
  assert.deepEqual(later.exam.sitting.value?.tasks.map(({ id }) => id), ["one", "two"]);
  assert.equal(later.exam.own.value?.exercise.id, "one");
  later.stand("one", "after");
  assert.deepEqual(lines(later.exam.recordingOf("one")), ["before", "after"]);
  await later.go(1);
  assert.equal(later.exam.own.value?.exercise.id, "two");
  later.exam.begin();
  assert.deepEqual(later.exam.sitting.value?.tasks.map(({ id }) => id), ["three"]);
  assert.equal(later.exam.recordingOf("one"), null);
});

test("in a workshop, the server decides the exam's tasks and its end", async (t) => {
  const attempt = { id: "first", elapsedMs: 60_000, leftMs: 120_000, opened: [] };
  const items = ["one", "two"].map((key) => ({ key, kind: "exam", most: 4 }));
  t.mock.method(globalThis, "fetch", async (url: string) =>
    /(exam|runs)$/.test(url) ? Response.json({ items, exam: { minutes: 3, attempt } }) : new Response(null, { status: 204 }),
  );
  setMember("ana");
  t.after(() => setMember(""));
  const { exam } = page(changed);
  exam.followServer();
  for (attempt.leftMs of [120_000, 720_000]) {
    await refreshStatus();
    await settled();
    const { name, tasks = [], began = 0, ends = 0 } = exam.sitting.value ?? {};
    assert.deepEqual([name, tasks.map(({ id }) => id), ends - began], ["first", ["one", "two"], 60_000 + attempt.leftMs]);
  }
});
