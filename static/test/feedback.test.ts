/** How the page tracks rules, checks and reopened steps. */

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import type { Json } from "../src/core/json.ts";
import { project } from "../src/core/projection.ts";
import { parseRecording, type Recording, writeRecording } from "../src/core/recording.ts";
import { scoreOf } from "../src/core/score.ts";
import { acceptsCheck } from "../src/core/spec.ts";
import { regradedIn } from "../src/page/class/corrected.ts";
import { messageOf, sentence } from "../src/page/panels/message.ts";
import { strings } from "../src/page/strings.ts";

const start: Event = { t: 0, type: "exercise", steps: [{ id: "a", title: "A", points: 3 }], text: "One.\nTwo." };
const passed: Event = { t: 1, type: "step", step: "a", state: "passed" };
const active = (seen: string): Event => ({ t: 2, type: "step", step: "a", state: "active", seen });
const checked = (text: string): Event => ({ t: 3, type: "check", what: "requested", text });

function after(...events: Event[]) {
  const { exercise, notices } = project([start, ...events]);
  assert.ok(exercise);
  return { ...exercise, notices: notices.map(({ what }) => what) };
}

test("a reopened step loses its points and is announced once", () => {
  const run = after(passed, active("x"), active("y"));
  assert.deepEqual([scoreOf(run).points, run.steps[0]?.reopened, run.notices], [0, true, ["passed", "reopened"]]);
  assert.equal(after(passed, active("x"), passed).steps[0]?.reopened, false);
});

test("the final check is pending until it runs or the attempt ends", () => {
  const waiting: Event = { t: 1, type: "check", what: "final", state: "waiting" };
  assert.equal(after(waiting).finalCheckPending, true);
  assert.equal(after(waiting, { t: 2, type: "check", what: "final" }).finalCheckPending, false);
  assert.equal(after(waiting, { t: 2, type: "verdict" }).finalCheckPending, false);
});

test("a rule violation is current only while the grader names it", () => {
  const broken: Event[] = [passed, { t: 2, type: "violation", step: "a", text: "X. Y." }, active("X. Y.")];
  const outdated = (event: Event) => after(...broken, event).violations[0]?.outdated === true;
  assert.deepEqual([checked("X.\nY."), active("Y."), passed].map(outdated), [false, true, true]);
});

test("a never violation becomes outdated but keeps its cost", () => {
  const never: Event = { t: 1, type: "violation", step: "a", text: "X.", expected: "never: x", points: 1 };
  const outdated = (event: Event) => after(never, event).violations[0]?.outdated === true;
  assert.deepEqual([active("z"), checked("X."), checked("z"), passed].map(outdated), [false, false, true, true]);
  assert.equal(scoreOf(after(never, passed)).points, 2);
});

test("a check result becomes outdated after a command or a step", () => {
  assert.deepEqual(after(checked("X\nY")).lastCheck, { at: 3, unmet: ["X", "Y"], outdated: false });
  assert.equal(after(checked("X"), { t: 4, type: "command", session: 1 }).lastCheck?.outdated, true);
  assert.equal(after(checked("X"), passed).lastCheck?.outdated, true);
  const rebooting: Event = { t: 3, type: "check", what: "requested", state: "waiting" };
  assert.deepEqual(after(rebooting, passed).lastCheck, { at: 3, unmet: [], outdated: false, rebooting: true });
  assert.equal(after(rebooting, { t: 9, type: "check", what: "requested", why: "Y" }).lastCheck?.why, "Y");
});

test("a check that waits for the audit has no result yet", () => {
  assert.equal(after({ t: 3, type: "check", what: "requested", state: "auditing" }).lastCheck, null);
});

const typed: Event = { t: 1, type: "command", session: 1 };
const said = (t: number, what: "rule" | "step", text: string): Event => ({
  t,
  type: "feedback",
  what,
  step: "a",
  text,
});
const shown = (...events: Event[]) => messageOf(after(...events), false).lines.join(" ");

test("the message is the latest feedback, and the ones that it replaces are listed", () => {
  const events = [active("then. Now x"), said(0, "step", "x"), typed, said(1e6, "rule", "Broken.")];
  assert.match(shown(...events.slice(0, 2)), /^Type commands/);
  assert.match(shown(...events), /^Broken\./);
  events.push(said(2e6, "step", "brief"), said(3e6, "step", "it took too long"));
  assert.equal(shown(...events), "Not met yet. It took too long.");
  assert.deepEqual(
    after(...events).earlier.map(({ text }) => text),
    ["Broken."],
  );
});

test("a check's result is the message only until the feedback changes", () => {
  const events = [active("x"), said(0, "step", "x"), typed, checked("A: x")];
  assert.equal(shown(...events), "A: x.");
  assert.equal(shown({ t: 0, type: "step", step: "a", expected: "A" }, checked("A: no")), "Goal: No.");
  assert.equal(shown(...events, said(4, "step", "y")), "Not met yet. y.");
});

test("a finding starts with a capital letter, unless it starts with a name or code", () => {
  for (const words of ["do not wipe a disk yet", "restore it first", "wait: it is starting", "a key is missing"]) {
    assert.match(sentence(words), /^[A-Z]/);
  }
  const names = ["m1 is down", "backup.db is empty", "`get` fails", "web has no pods", "test-1 is gone"];
  for (const text of [...names, "no-quorum is set", "check.sh failed", "run/x is missing"]) {
    assert.equal(sentence(text), `${text}.`);
  }
});

test("a run of an earlier lab gets its message from steps and violations", () => {
  const never: Event = { t: 1, type: "violation", step: "a", text: "X.", expected: "never: x" };
  assert.equal(shown(typed, active("no leader")), "Not met yet. No leader.");
  assert.match(shown(typed, active("no leader"), never), /^X\./);
  assert.match(shown(typed, never, { t: 1, type: "verdict" }), /^X\./);
});

test("an attempt with a failed goal is not passed, whatever else the grader says", () => {
  const failed: Event = { t: 2, type: "step", step: "a", state: "failed", seen: "too late" };
  for (const later of [typed, said(3, "rule", "Broken."), checked("X")]) {
    assert.equal(messageOf(after(failed, later), false).title, "Not passed: goal 1 has failed");
  }
});

test("a broken rule and a failed attempt name starting over, once", () => {
  const fatal = (text: string): Event[] => [
    { t: 1, type: "violation", step: "a", text, expected: "never: x" },
    { t: 1, type: "verdict" },
  ];
  assert.equal(shown(typed, said(1, "rule", "A key is gone.")), "A key is gone. If you cannot undo this, start over.");
  assert.equal(shown(typed, ...fatal("You paid twice.")), "You paid twice. Start over to pass the exercise.");
  assert.equal(shown(typed, said(1, "rule", "Wiped. Start over.")), "Wiped. Start over.");
  assert.equal(shown(typed, ...fatal("Wiped. Start over.")), "Wiped. Start over.");
});

test("long feedback is shortened to one cause and its next action, and the rest stays available", () => {
  const ran = `when you ran \`${"x. ".repeat(50)}\``;
  const damage = `m2 has been down since 0:08, ${ran}. Run \`lab start m2\`. 2 more things are broken.`;
  const repair = "m2 has been down since 0:08. Run `lab start m2`.";
  const paused = "m2 has been paused since 0:08, when you ran `lab pause m2`. Run `lab resume m2`.";
  const lost = "The key a was deleted. ";
  const command = `Run \`iptables -D ${"-j DROP ".repeat(15)}\` there.`;
  const cases: [Event, string | undefined][] = [
    [said(1, "step", "m1 is down. Start it"), undefined],
    [said(1, "rule", damage), repair],
    [said(1, "rule", lost + damage), repair],
    [said(1, "rule", lost.repeat(5) + paused), paused],
    [said(1, "rule", lost.repeat(9)), `${lost}If you cannot undo this, start over.`],
    [said(1, "rule", `${lost}${"That is bad. ".repeat(12)}Start over.`), `${lost}Start over.`],
    [said(1, "step", `\`${"w".repeat(200)}\` is wrong`), `\`${"w".repeat(148)}…\``],
    [
      said(1, "step", `m1 ${"drops all ".repeat(9)}packets. ${command}`),
      `m1 ${"drops all ".repeat(5)}drops… ${command}`,
    ],
    [said(1, "step", "m1 printed:\none\ntwo"), "m1 printed: one two"],
    [checked(`m1 is wrong. Wipe it\n${"m1 and m2 are apart.\n".repeat(2)}`), "m1 is wrong. Wipe it."],
    [checked(`m1 and m2 are apart.\n${damage}`), repair],
    [{ ...checked("m1 is down"), why: `It was killed, ${ran}.` } as Event, "m1 is down. It was killed."],
  ];
  for (const [event, brief] of cases) {
    assert.equal(messageOf(after(active("x"), typed, event), false).brief, brief);
  }
  assert.ok(shown(typed, said(1, "rule", damage)).startsWith(damage));
});

test("a name at the start of a message keeps its case", () => {
  assert.deepEqual(["m1 is down", "etcd runs", "a disk", "anonymous users"].map(sentence), [
    "m1 is down.",
    "etcd runs.",
    "A disk.",
    "anonymous users.",
  ]);
});

test("checks are recorded, and offered only where the lab accepts them", () => {
  const [current, earlier] = ["ab".repeat(32), "cd".repeat(32)];
  const run = (lab: string, spec: Json): Recording => ({
    format: 1,
    lab,
    world: { members: 3 },
    seed: 1,
    ticks: 9,
    inputs: [
      [0, { type: "exercise", id: "x", sha256: lab, spec }],
      [5, { type: "check" }],
    ],
  });
  assert.deepEqual(parseRecording(writeRecording(run(current, {}))), run(current, {}));
  assert.equal(acceptsCheck(run(current, {}), current), true);
  assert.equal(acceptsCheck(run(earlier, {}), current), false);
  assert.equal(acceptsCheck(run(earlier, { version: 2 }), current), true);
  assert.equal(acceptsCheck(run(current, { version: 2, exam: true }), current), false);
});

test("each line of a spoken check ends with one period", () => {
  const notice = project([start, checked("m1 is down. Start it.\nm2 is down")]).notices.at(-1);
  assert.ok(notice);
  assert.equal(strings.notice(notice), "The check found 2 problems. m1 is down. Start it. m2 is down");
});

test("a run's checks are outdated by a later version in effect, and by credit", () => {
  const regraded = (specs: string, spec: string, kind: string) =>
    regradedIn({ specs: [...specs], spec, notices: [{ kind }] }).join("");
  assert.equal(regraded("ab", "b", "version"), "a");
  assert.equal(regraded("abc", "b", "version"), "a", "c was withdrawn");
  assert.equal(regraded("aba", "a", "version"), "b", "the original was uploaded again");
  assert.equal(regraded("a", "a", "text"), "");
  assert.equal(regraded("ab", "b", "credit"), "ab");
});
