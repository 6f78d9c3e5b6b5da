// Explanations on the page: where their buttons go, what they link to, and when they count as hints.

import assert from "node:assert/strict";
import test from "node:test";
import type { Event, WhyEvent } from "../src/core/event.ts";
import { Explanations, MAX_EXPLANATIONS } from "../src/core/explanations.ts";
import type { Reply, Request } from "../src/core/protocol.ts";
import type { Input } from "../src/core/recording.ts";
import { Labs } from "../src/page/labs.ts";
import { covers, type Label, placePins } from "../src/page/timeline/placement.ts";
import { WhyHints } from "../src/page/why/hints.ts";
import { sectionOf } from "../src/page/why/lessons.ts";

const document = { addEventListener: () => undefined, getElementById: () => null, hidden: false };
Object.assign(globalThis, { document, requestAnimationFrame: () => undefined });
const { Lab } = await import("../src/page/lab.ts");
const { evidenceOf, panelFor, showEvidence } = await import("../src/page/why/evidence.ts");

const SECOND = 1_000_000;
const source = { url: "/lab.wasm", sha256: "ab".repeat(32), bytes: 1 };

function sentence(fields: Partial<WhyEvent> = {}): WhyEvent {
  return {
    type: "why",
    t: SECOND,
    id: 1,
    n: 1,
    of: 1,
    verb: "command",
    state: "symptom",
    text: "It failed.",
    ...fields,
  };
}

/** Starts an exercise with a hidden fault, in a lab whose Worker the test plays. */
function exercise(spec: Record<string, string | boolean | Record<string, never>> = { fault: "lab kill m1" }) {
  const sent: Request[] = [];
  let say: (reply: Reply) => void = () => undefined;
  const lab = new Lab({ send: (request) => sent.push(request), listen: (reply) => (say = reply) }, new Labs(source));
  const name = { id: "repair", sha256: "cd".repeat(32) };
  const workshop = { hints: true, hintCost: 10, guest: false };
  const hints = new WhyHints(lab, { allowed: () => workshop, isGuest: () => workshop.guest });
  const happen = (events: Event[], ...inputs: Input[]): void => {
    say({ type: "events", events, tick: 1000, now: 10 * SECOND, inputs: inputs.map((input) => [0, input]) });
    lab.catchUp();
  };
  lab.runs.start({ world: { members: 3 }, seed: 1 });
  say({ type: "started", lab: source.sha256, world: { members: 3 }, seed: 1, exercise: name });
  happen([{ type: "world", t: 0, members: ["m1", "m2"], epoch: "", addresses: {} }], {
    type: "exercise",
    ...name,
    spec,
  });
  say({ type: "ready", tick: 90, now: 900_000 });
  const speed = { speed: 1, actual: 1, behind: false, ahead: 0, memoryBytes: 0 };
  say({ type: "status", phase: "running", tick: 1000, now: 10 * SECOND, ...speed });
  const inputs = () => sent.flatMap((request) => (request.type === "input" ? [request.input] : []));
  const restarted = () => say({ type: "started", lab: source.sha256, world: { members: 3 }, seed: 1, exercise: name });
  return { lab, hints, workshop, happen, restarted, sent, inputs };
}

test("sentences are grouped by explanation, and only the oldest explanations are dropped", () => {
  const all = new Explanations();
  all.add(sentence({ id: 1, verb: "election" }));
  all.add(sentence({ id: 1, verb: "election", n: 2 }));
  all.add(sentence({ id: 2, verb: "asked" }));
  assert.equal(all.get(1)?.length, 2);
  assert.deepEqual(all.onTimeline(), [sentence({ id: 1, verb: "election" })]);
  for (let id = 3; id <= MAX_EXPLANATIONS + 1; id++) {
    all.add(sentence({ id }));
  }
  assert.deepEqual([all.get(1), all.get(2)?.length], [undefined, 1]);
});

test("crowded timeline buttons give way to the current explanation, and then to outages", () => {
  const at = (id: number, verb: WhyEvent["verb"], seconds: number) => sentence({ id, verb, t: seconds * SECOND });
  const all = [at(1, "outage", 10), at(2, "election", 11), at(3, "election", 100), at(4, "outage", 101)];
  const scale = { begin: 0, length: 100 * SECOND, width: 400 };
  const placed = (now: number) => placePins(all, scale, now * SECOND, 40).map((pin) => `${pin.sentence.id}@${pin.x}`);
  assert.deepEqual(placed(100), ["1@40", "3@380"]);
  assert.deepEqual(placed(11), ["2@44", "3@380"]);
});

test("a Why? button covers a time by the text's extent, not by its tick", () => {
  const covered = (x: number, label: Label) => covers({ sentence: sentence({ id: 1 }), x }, 40, label);
  const first: Label = { x: 3, anchor: "start", text: "0:00" };
  assert.deepEqual([covered(42, first), covered(54, first)], [true, false]);
  const zoomed: Label = { x: 200, anchor: "middle", text: "10:11.250" };
  assert.deepEqual([covered(140, zoomed), covered(155, zoomed), covered(245, zoomed)], [false, true, true]);
});

test("a sentence links only to a lesson that the course has", () => {
  const lessons = [{ id: "elections", title: "", url: "" }];
  assert.deepEqual(sectionOf("/lessons/elections/#votes", { lessons, lesson: "elections" }), {
    anchor: "votes",
    here: true,
  });
  assert.equal(sectionOf("/lessons/space/#quota", { lessons: [], lessonIds: ["space"] })?.here, false);
  assert.equal(sectionOf("/lessons/space/#quota", { lessons }), null);
  assert.equal(sectionOf("//example.com/lessons/elections/", { lessons }), null);
});

test("evidence opens the panel that has it, or else the diagram, and sends the simulation no input", () => {
  const { lab, happen, inputs } = exercise();
  happen([
    { type: "command", t: 2 * SECOND, session: 2, text: "lab kill m1" },
    { type: "log", t: 3 * SECOND, member: "m2", text: "{}" },
    { type: "scrape", t: 6 * SECOND, member: "m2" },
  ]);
  const panel = (what: NonNullable<WhyEvent["what"]>, seconds: number, member = "m2") => {
    showEvidence(lab, { what, at: seconds * SECOND, member });
    assert.deepEqual([lab.now, lab.spotlight.value?.members], [seconds * SECOND, [member]]);
    return lab.spotlight.value?.evidence?.panel;
  };
  assert.deepEqual([panel("terminal", 2), panel("log", 3), panel("chart", 6)], [2, "logs", "dashboard"]);
  assert.deepEqual([panel("diagram", 6), panel("log", 3, "m1"), panel("chart", 5)], [null, null, null]);
  assert.equal(lab.spotlight.value?.resume, true, "time was running before the first of these");
  assert.deepEqual(inputs(), []);
});

test("terminal evidence is in the explanation's terminal, and never in a blank one", () => {
  const { lab, happen } = exercise();
  happen([
    { type: "command", t: 2 * SECOND, session: 1, text: "put" },
    { type: "command", t: 3 * SECOND, session: 2, text: "get" },
    { type: "clear", t: 4 * SECOND, session: 1 },
  ]);
  const panel = (session: number, s: number) => panelFor(lab.history, { what: "terminal", session, at: s * SECOND });
  assert.deepEqual([panel(1, 3), panel(2, 2), panel(1, 4), panel(2, 4)], [1, null, null, 2]);
});

test("an input at evidence goes to the present, where time continues", () => {
  for (const seconds of [2, 10]) {
    const { lab, inputs } = exercise();
    showEvidence(lab, { what: "diagram", at: seconds * SECOND });
    lab.act("heal");
    assert.deepEqual(inputs(), [{ type: "lab", text: "heal" }]);
    assert.deepEqual([lab.now, lab.playing.value, lab.spotlight.value], [10 * SECOND, true, null]);
  }
});

test("an exam's explanations appear only in a run that is opened for review, and are not hints", () => {
  const { lab, happen, restarted } = exercise({ exam: true });
  const recording = lab.journal.recording() ?? assert.fail("no recording");
  const explained = () => {
    restarted();
    happen([{ ...sentence({ granted: true }), type: "review" }]);
    assert.equal(lab.chronicle.explanations.hasHints, false);
    return lab.chronicle.explanations.get(1) !== undefined;
  };
  for (const leave of [
    () => lab.runs.open(recording, null),
    () => lab.runs.resume(recording),
    () => lab.runs.start({ world: { members: 3 }, seed: 1 }),
  ]) {
    lab.runs.open(recording, null, true);
    assert.equal(explained(), true);
    leave();
    assert.equal(explained(), false, String(leave));
  }
});

test("an open incident shows no evidence", () => {
  const { lab } = exercise();
  lab.concealed.value = true;
  showEvidence(lab, { what: "diagram", at: SECOND, member: "m1" });
  assert.deepEqual([lab.explains, lab.live.value, lab.spotlight.value], [false, true, null]);
});

test("the explanations of a hidden fault are one hint, at the end of the run even if it is rewound", () => {
  const { lab, hints, sent, inputs } = exercise();
  const granted = sentence({ id: 7, granted: true });
  assert.deepEqual([hints.termsFor(sentence()), hints.termsFor(granted)], ["free", { cost: 10 }]);
  lab.turnTo(2 * SECOND);
  hints.count(granted);
  hints.count(sentence({ id: 8, granted: true }));
  assert.deepEqual(inputs(), [{ type: "hint", step: "why:" }]);
  assert.deepEqual([sent.at(-1), lab.now], [{ type: "step", by: "tick" }, 2 * SECOND]);
  assert.equal(hints.termsForLine("lab why"), "free");
});

test("a recorded hint is not counted again, as after a reload", () => {
  const { hints, happen } = exercise();
  happen([], { type: "hint", step: "why:" });
  assert.equal(hints.termsFor(sentence({ granted: true })), "free");
});

test("lab why in a loop counts once, and a failed command does not", () => {
  const { happen, inputs } = exercise();
  happen([sentence({ granted: true })]);
  assert.deepEqual(inputs(), []);
  happen([2, 3].map((id) => sentence({ id, verb: "asked", granted: true })));
  assert.deepEqual(inputs(), [{ type: "hint", step: "why:" }]);
});

test("the evidence in a chart is the first scrape after the explanation, not the start of the cause", () => {
  const { lab, happen } = exercise();
  const slow = sentence({ what: "chart", at: SECOND, t: 3 * SECOND });
  assert.equal(evidenceOf(lab.history, slow).at, 3 * SECOND);
  happen([2, 4, 9].map((seconds) => ({ type: "scrape", t: seconds * SECOND, member: "m1" })));
  assert.equal(evidenceOf(lab.history, slow).at, 4 * SECOND);
  assert.equal(evidenceOf(lab.history, { ...slow, what: "log" }).at, SECOND);
});

test("lab why is a hint if the lab found the cluster broken at the start", () => {
  const { hints, happen } = exercise({});
  happen([sentence({ verb: "outage", granted: true })]);
  assert.deepEqual(hints.termsForLine("lab why"), { cost: 10 });
});

test("a button's place in the terminal is after the output, also for lab why, which prints last", () => {
  const { lab, happen } = exercise();
  const at = { t: SECOND, session: 1 };
  happen([
    { type: "command", ...at, text: "put" },
    sentence({ session: 1 }),
    sentence({ session: 1, n: 2 }),
    { type: "exit", ...at },
    { type: "command", ...at, text: "lab why" },
    sentence({ session: 1, id: 2, verb: "asked" }),
    { type: "output", ...at, text: "Because." },
    { type: "exit", ...at },
  ]);
  const shown = lab.state.sessions.get(1)?.pieces.map(({ explanation, text }) => explanation ?? text);
  assert.deepEqual(shown, ["put", 1, "lab why", "Because.", 2]);
});

test("a workshop without hints refuses both ways to ask, until the exercise is passed", () => {
  const { hints, workshop, happen } = exercise();
  workshop.hints = false;
  const granted = sentence({ granted: true });
  for (const line of ["lab why", " lab  why | less", "etcdctl get a || lab why", "X=1 watch lab why"]) {
    assert.equal(hints.termsForLine(line), "off", line);
  }
  for (const line of ["lab why --help", "lab status"]) {
    assert.equal(hints.termsForLine(line), "free", line);
  }
  happen([{ type: "verdict", t: SECOND }]);
  assert.equal(hints.termsFor(granted), "off");
  happen([{ type: "verdict", t: SECOND, passed: true }]);
  assert.deepEqual([hints.termsFor(granted), hints.termsForLine("lab why")], ["free", "free"]);
});

test("nothing is counted without a hidden fault, in an incident, or in somebody else's run", () => {
  const granted = sentence({ granted: true });
  assert.equal(exercise({}).hints.termsForLine("lab why"), "free");
  assert.equal(exercise({ incident: {} }).hints.termsFor(granted), "free");
  const { lab, hints, workshop, inputs } = exercise();
  workshop.guest = true;
  hints.count(granted);
  workshop.guest = false;
  lab.following.value = { branch: () => undefined, confirm: () => undefined, controls: false };
  hints.count(granted);
  assert.deepEqual(inputs(), []);
});
