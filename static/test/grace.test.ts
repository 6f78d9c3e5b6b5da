// The time that a run of an exercise gets when it is given away.

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import { settled } from "../src/core/grace.ts";
import { History } from "../src/core/history.ts";
import { emptyState } from "../src/core/state.ts";
import { FORMAT, type Input, type Recording } from "../src/core/recording.ts";

const exercise: Input = { type: "exercise", id: "x", sha256: "ab".repeat(32), spec: { steps: [{ id: "a", holdMicros: 5_000_000 }, { id: "b" }] } };

function run(inputs: readonly Input[], events: readonly Event[]): number {
  const recording: Recording = { format: FORMAT, lab: "ab".repeat(32), world: { members: 3 }, seed: 1, inputs: inputs.map((input) => [0, input] as const), ticks: 2_000 };
  const history = new History();
  for (const event of events) {
    history.push(event, emptyState());
  }
  return settled(recording, history).ticks;
}

const command: Event = { t: 10_000_000, type: "command", session: 1, n: 1, text: "lab heal" };
const exit: Event = { t: 11_000_000, type: "exit", session: 1, n: 1, code: 0 };
const verdict: Event = { t: 12_000_000, type: "verdict", passed: true };

const cases: { name: string; inputs: readonly Input[]; events: readonly Event[]; want: number }[] = [
  { name: "after its last command", inputs: [exercise], events: [command, exit], want: 1_100 + 3_000 + 500 },
  { name: "from now on while a command runs", inputs: [exercise], events: [exit, command], want: 2_000 + 3_000 + 500 },
  { name: "from now on if only another terminal's command exited", inputs: [exercise], events: [command, { ...exit, session: 2 }], want: 2_000 + 3_000 + 500 },
  { name: "past the final check while a command runs", inputs: [{ ...exercise, spec: { version: 2 } }], events: [command], want: 1_000 + 9_000 + 3_000 },
  { name: "within the limit of a recording", inputs: [exercise], events: [{ ...exit, t: 7_199_000_000 }], want: 720_000 },
  { name: "none once the verdict is given", inputs: [exercise], events: [command, exit, verdict, exit], want: 2_000 },
  { name: "none if nothing was typed", inputs: [exercise], events: [], want: 2_000 },
  { name: "none without an exercise", inputs: [], events: [command, exit], want: 2_000 },
];

for (const { name, inputs, events, want } of cases) {
  test(`a run gets its time: ${name}`, () => assert.equal(run(inputs, events), want));
}
