/** How a workshop exam's page follows the server's clock, and what it says before an attempt. */

import assert from "node:assert/strict";
import test from "node:test";
import { countdown } from "../src/page/exam/countdown.ts";
import { end, follow, left, newSitting, type Sitting } from "../src/page/exam/sitting.ts";
import { termsOf } from "../src/page/exam/terms.ts";

const MINUTE = 60_000;
const running: Sitting = { ...newSitting("attempt", [{ id: "task", points: 5 }], 60, 0), managed: true, reopenings: 0 };

test("a pause holds the time left, and a resumed attempt counts down again", () => {
  const paused = follow(running, { ...running, paused: 50 * MINUTE }, 10 * MINUTE);
  assert.equal(left(paused, 500 * MINUTE), 50 * MINUTE);
  assert.equal(left(follow(paused, { ...running, ends: 550 * MINUTE }, 500 * MINUTE), 510 * MINUTE), 40 * MINUTE);
});

test("an attempt ends when the learner asked, and a reopening does not end it again", () => {
  const ended = { ...end({ ...running, endRequested: 10 * MINUTE }, 30 * MINUTE), finished: true };
  assert.equal(ended.ended, 10 * MINUTE);
  const reopened = follow(ended, { ...running, reopenings: 1 }, 31 * MINUTE);
  assert.deepEqual([reopened.ended, reopened.endRequested], [null, undefined]);
});

test("an attempt that ran out in an offline browser continues if the server has more time", () => {
  const expired = end(running, 60 * MINUTE);
  assert.equal(follow(expired, { ...running, ends: 70 * MINUTE }, 61 * MINUTE).ended, null);
  assert.equal(follow(expired, { ...running, ends: 60 * MINUTE + 500 }, 60 * MINUTE), expired);
});

test("an attempt that the learner ended continues only when staff reopen it", () => {
  const finished = { ...end(running, MINUTE), finished: true };
  assert.equal(follow(finished, running, MINUTE), finished);
  assert.equal(follow(finished, { ...running, paused: MINUTE }, MINUTE), finished);
  assert.equal(follow(finished, { ...running, reopenings: 1 }, MINUTE).ended, null);
});

test("the terms give the real time and the late penalty", () => {
  assert.deepEqual(termsOf({ minutes: 90, closesInMs: 9.5 * MINUTE, dueInMs: -MINUTE, latePercent: 0 }), {
    text:
      "The exam closes soon: you have only 9 minutes instead of 90. The timer starts immediately. " +
      "The due date has passed, so this attempt earns no points.",
    limiting: true,
  });
  const { text } = termsOf({ minutes: 90, dueInMs: 30 * MINUTE, closesInMs: 40 * MINUTE, latePercent: 50 });
  assert.match(text, /only 30 minutes instead of 90.*only 50%.*closes in 40 minutes/);
  for (const harmless of [
    { dueInMs: -MINUTE, latePercent: 100 },
    { dueInMs: 91 * MINUTE, latePercent: 0 },
  ]) {
    assert.equal(termsOf({ minutes: 90, closesInMs: 100 * MINUTE, ...harmless }).limiting, false);
  }
});

test("the clock counts down to the moment when credit changes", () => {
  const shown = (percent: number, dueMinute: number, minute: number, change: Partial<Sitting> = {}) => {
    const server = { ...running, ...change, due: { at: dueMinute * MINUTE, percent } };
    const { ms, phase } = countdown(follow(running, server, minute * MINUTE), minute * MINUTE);
    return `${ms / MINUTE} ${phase}`;
  };
  assert.equal(shown(0, 10, 1), "9 due");
  assert.equal(shown(0, 10, 11), "0 late");
  assert.equal(shown(50, 10, 11), "49 late");
  assert.equal(shown(100, 10, 1), "59 attempt");
  assert.equal(shown(0, 60, 1), "59 attempt");
  assert.equal(shown(0, 70, 30, { paused: 50 * MINUTE }), "40 due");
  assert.equal(countdown(running, MINUTE).ms, 59 * MINUTE);
});
