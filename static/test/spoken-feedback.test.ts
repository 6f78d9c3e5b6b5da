/** What a screen reader hears about the current goal. */

import assert from "node:assert/strict";
import test, { type TestContext } from "node:test";
import type { Event } from "../src/core/event.ts";
import { project } from "../src/core/projection.ts";
import type { Lab } from "../src/page/lab.ts";
import { announceFeedback } from "../src/page/panels/spoken-feedback.ts";

/** Starts an attempt, and records each text that the live region speaks. */
function listen(context: TestContext) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const events: Event[] = [{ t: 0, type: "exercise", steps: [{ id: "a", title: "A", points: 1 }], text: "Task" }];
  const spoken: string[] = [];
  let text = "";
  const region = {
    get textContent() {
      return text;
    },
    set textContent(next) {
      text = next;
      spoken.push(...(next === "" ? [] : [next]));
    },
  };
  const lab = {
    state: project(events),
    concealed: { value: false },
    tell: (_: Event): void => undefined,
    reset: (): void => undefined,
    onEvent: (listener: (event: Event) => void) => Object.assign(lab, { tell: listener }),
    onReset: (listener: () => void) => Object.assign(lab, { reset: listener }),
  };
  announceFeedback(lab as unknown as Lab, region as HTMLElement);
  const send = (event: Event, waitMs: number) => {
    events.push(event);
    lab.state = project(events);
    lab.tell(event);
    context.mock.timers.tick(waitMs);
  };
  const command = () => send({ t: 1, type: "command", session: 1, text: "lab start all" } as Event, 0);
  const feedback = (text: string, waitMs: number) =>
    send({ t: 1, type: "feedback", what: "step", step: "a", text }, waitMs);
  return { lab, region, spoken, send, command, feedback };
}

test("the feedback that lasts is spoken once, and a passing state is not", (context) => {
  const { spoken, command, feedback } = listen(context);
  command();
  feedback("no member leads a quorum", 1000);
  feedback("Run `lab kill leader`.", 10_000);
  assert.deepEqual(spoken, ["Run lab kill leader."]);
  feedback("the election took too long", 10_000);
  assert.deepEqual(spoken.slice(1), ["The election took too long."], "a change needs no command");
});

test("feedback with a counter is spoken once after a command", (context) => {
  const { spoken, command, feedback } = listen(context);
  command();
  for (let seconds = 1; seconds <= 10; seconds++) {
    feedback(`m1 has led for ${seconds} s`, 1000);
  }
  assert.deepEqual(spoken, ["m1 has led for 3 s."]);
});

test("feedback is removed when it no longer applies", (context) => {
  const { lab, region, spoken, send, command, feedback } = listen(context);
  command();
  feedback("m1 is down", 2000);
  lab.reset();
  assert.equal(region.textContent, "");
  feedback("m2 is down", 2000);
  send({ t: 2, type: "verdict" }, 0);
  assert.equal(region.textContent, "");
  assert.deepEqual(spoken, ["m1 is down.", "m2 is down."]);
});

test("nothing is spoken before the first command, or while the cause is concealed", (context) => {
  const { lab, spoken, command, feedback } = listen(context);
  feedback("m1 is down", 5000);
  lab.concealed.value = true;
  command();
  feedback("m2 is down", 5000);
  assert.deepEqual(spoken, []);
});
