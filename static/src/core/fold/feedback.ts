/** An attempt's one current message, and the ones before it. */

import type { ExerciseView, Feedback, State } from "../state.ts";

const MAX_EARLIER = 20;
/** A step's feedback that lasts less than this describes a passing state, such as an election, and is not listed. */
const BRIEF_MICROS = 3_000_000;

/** Replaces the current feedback. A check's result described the state before, so it becomes outdated too. */
export function setFeedback(state: State, t: number, next: Feedback | null): void {
  const run = state.exercise;
  const old = run?.feedback ?? null;
  if (run === null || (old?.text === next?.text && old?.step === next?.step)) {
    return;
  }
  if (old !== null && run.attempted && (old.about === "rule" || t - old.at >= BRIEF_MICROS)) {
    addEarlier(run, old);
  }
  outdateCheck(state);
  run.feedback = next;
}

/** For the labs of earlier releases, takes the feedback from the violations and steps that they report. */
export function deriveFeedback(state: State, t: number): void {
  const run = state.exercise;
  if (run === null || run.emitsFeedback) {
    return;
  }
  const broken = run.violations.findLast(({ outdated }) => outdated !== true);
  const step = run.steps.find(({ state }) => state === "active");
  if (broken !== undefined) {
    setFeedback(state, t, { at: t, about: "rule", step: broken.step, text: broken.text });
  } else {
    setFeedback(state, t, step === undefined ? null : { at: t, about: "step", step: step.id, text: step.seen });
  }
}

export function noteCommand(state: State): void {
  if (state.exercise !== null) {
    state.exercise.attempted = true;
  }
  outdateCheck(state);
}

export function outdateCheck({ exercise }: State): void {
  const check = exercise?.lastCheck;
  if (exercise === null || !check || check.rebooting || check.outdated) {
    return;
  }
  check.outdated = true;
  const text = [...check.unmet, check.why ?? ""].filter((line) => line !== "").join("\n");
  addEarlier(exercise, { at: check.at, about: "check", step: "", text });
}

/** Lists each text once, at its latest time. */
function addEarlier(run: ExerciseView, message: Feedback): void {
  if (message.text !== "") {
    run.earlier = [...run.earlier.filter(({ text }) => text !== message.text), message].slice(-MAX_EARLIER);
  }
}
