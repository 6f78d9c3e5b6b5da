// What the Share dialog and the timeline say about a run.

import assert from "node:assert/strict";
import test from "node:test";
import { Chronicle, type Reign } from "../src/core/chronicle.ts";
import type { FaultEvent } from "../src/core/event.ts";
import { project } from "../src/core/projection.ts";
import { isIt } from "../src/core/until.ts";
import { storyOf } from "../src/page/share/story.ts";
import { strings } from "../src/page/strings.ts";

const SECOND = 1_000_000;

/** Each leader lasts one second. "" is a second without one. */
function reigns(...leaders: string[]): Reign[] {
  return leaders.map((leader, i) => ({ t: i * SECOND, leader, term: leader === "" ? 0 : i + 1 }));
}

test("a member that succeeds itself is one leader", () => {
  const text = (...leaders: string[]) => storyOf(reigns(...leaders), leaders.length * SECOND, null).text;
  const gap = strings.secondsText(1);
  assert.equal(text(""), "No leader has been elected yet.");
  assert.equal(text("", "m1"), "One leader, no interruption.");
  assert.equal(text("m1", "", "m1"), `One leader in two terms, ${gap} without a leader.`);
  assert.equal(text("m1", "", "m2"), `Two leaders, ${gap} without a leader.`);
  assert.equal(text("m1", "m1, m2"), "Two leaders, no interruption.");
});

test("a graded run has the time without a leader of its result card", () => {
  const verdict = { at: 3 * SECOND, passed: true, points: 1, of: 1, seconds: 3, commands: 1, revealed: false };
  const story = storyOf(reigns("m1", "", "m2", "", "m3"), 5 * SECOND, { ...verdict, unavailableMs: 1700 });
  assert.deepEqual(story, { text: `Two leaders, ${strings.secondsText(1.7)} without a leader.`, end: verdict.at });
});

const FAULTS = [
  ...["kill m1", "stop m1 m2", "pause m1", "wipe m1", "partition m1 m2,m3", "cut m1 m2 --one-way", "power node01 off"],
  ...["latency 50ms", "latency m1 m2 5ms --jitter 5ms", "loss m1 m2 20%", "loss 100%", "disk m1 full"],
  ...["firewall m1 2379 drop", "timeouts m1 3s", "clients pause", "site east off", "site east west cut"],
];
const REPAIRS = [
  ...["start m1 m2", "resume m1", "heal", "heal m1 m2", "power node01 on", "latency 5ms", "latency m1 m2 5ms"],
  ...["loss 0%", "loss m1 m2 0%", "disk m1,m2 ok", "firewall m1 2379 accept", "timeouts m1 m3 default"],
  ...["clients resume", "site east on", "site east west heal"],
];

test("a repair is not marked, announced or waited for as a fault", () => {
  for (const text of [...FAULTS, ...REPAIRS]) {
    const event = { type: "fault", t: 0, verb: text.split(" ")[0], text } as FaultEvent;
    const chronicle = new Chronicle();
    chronicle.hear(event);
    const isFault = FAULTS.includes(text);
    assert.equal(chronicle.marks[0]?.kind, isFault ? "fault" : "repair", text);
    assert.equal(isIt("fault", event), isFault, text);
    for (const sentence of [...chronicle.marks.map(strings.mark), ...project([event]).notices.map(strings.notice)]) {
      assert.equal(sentence.startsWith("Fault"), isFault && event.verb !== "site", sentence);
    }
  }
});
