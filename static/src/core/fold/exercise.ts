/** How far the exercise is. */

import type { Step } from "../event.ts";
import type { State, StepView, ViolationView } from "../state.ts";
import { deriveFeedback, outdateCheck, setFeedback } from "./feedback.ts";
import type { Handlers } from "./handlers.ts";
import { notice } from "./notices.ts";

export const exercise: Handlers = {
  exercise(state, event) {
    state.exercise = {
      id: event.what ?? "",
      title: event.title ?? "",
      steps: (event.steps ?? []).map(newStep),
      rules: lines(event.text),
      violations: [],
      finalCheckPending: false,
      lastCheck: null,
      feedback: null,
      earlier: [],
      emitsFeedback: false,
      attempted: false,
      verdict: null,
    };
  },

  step(state, event) {
    const id = event.step ?? "";
    const step = state.exercise?.steps.find((candidate) => candidate.id === id);
    if (step === undefined) {
      return;
    }
    const was = step.state;
    step.state = event.state ?? "active";
    step.expected = event.expected ?? "";
    step.seen = event.seen ?? "";
    const decided = step.state === "passed" || step.state === "failed";
    step.at = decided ? (event.at ?? event.t) : 0;
    step.earned = step.state === "passed" ? step.points : (event.points ?? 0);
    // While a default rule is broken, its step names the violation.
    outdateViolations(state, (old) => old.expected === "" && old.step === id && !step.seen.includes(old.text));
    if (was !== step.state && (step.state === "passed" || step.state === "holding")) {
      // No step advances while a `never` condition is true.
      outdateViolations(state, (old) => old.expected !== "");
    }
    deriveFeedback(state, event.t);
    if (was === step.state) {
      return;
    }
    outdateCheck(state);
    if (decided) {
      step.reopened = false;
      notice(state, event.t, "step", step.state, { text: step.title });
    } else if (was === "passed") {
      step.reopened = true;
      notice(state, event.t, "step", "reopened", { text: step.title });
    }
  },

  feedback(state, event) {
    if (state.exercise === null) {
      return;
    }
    const { what, step = "", text = "" } = event;
    state.exercise.emitsFeedback = true;
    setFeedback(state, event.t, what === undefined ? null : { at: event.t, about: what, step, text });
  },

  check(state, event) {
    if (state.exercise === null || state.exercise.verdict !== null) {
      return;
    }
    if (event.what === "final") {
      state.exercise.finalCheckPending = event.state === "waiting";
      if (state.exercise.finalCheckPending) {
        notice(state, event.t, "check", "final", {});
      }
      return;
    }
    if (event.state === "auditing") {
      return; // the answer follows the audit's writes
    }
    const unmet = lines(event.text);
    const details = event.state === "waiting" ? { rebooting: true } : event.why ? { why: event.why } : {};
    outdateViolations(state, (old) => !unmet.join(" ").includes(old.text.replaceAll("\n", " ")));
    deriveFeedback(state, event.t);
    outdateCheck(state);
    state.exercise.lastCheck = { at: event.t, unmet, outdated: false, ...details };
    notice(state, event.t, "check", "requested", { text: event.text ?? "" });
  },

  violation(state, event) {
    outdateViolations(state, (old) => old.text === event.text);
    state.exercise?.violations.push({
      at: event.t,
      text: event.text ?? "",
      step: event.step ?? "",
      expected: event.expected ?? "",
      seen: event.seen ?? "",
      costs: event.points ?? 0,
    });
    deriveFeedback(state, event.t);
    notice(state, event.t, "violation", "", { text: event.text ?? "" });
  },

  verdict(state, event) {
    if (state.exercise === null) {
      return;
    }
    state.exercise.finalCheckPending = false;
    setFeedback(state, event.t, null);
    state.exercise.lastCheck = null;
    outdateViolations(state, () => event.passed === true);
    state.exercise.verdict = {
      at: event.t,
      passed: event.passed ?? false,
      points: event.points ?? 0,
      of: event.of ?? 0,
      seconds: event.seconds ?? 0,
      commands: event.commands ?? 0,
      unavailableMs: event.unavailableMs ?? 0,
      revealed: event.revealed ?? false,
    };
    notice(state, event.t, "verdict", event.passed === true ? "passed" : "failed", { text: state.exercise.title });
  },
};

function outdateViolations({ exercise }: State, matches: (violation: ViolationView) => boolean): void {
  for (const violation of exercise?.violations.filter(matches) ?? []) {
    violation.outdated = true;
  }
}

function lines(text = ""): string[] {
  return text.split("\n").filter((line) => line !== "");
}

function newStep(step: Step): StepView {
  return {
    id: step.id,
    title: step.title,
    points: step.points ?? 1,
    hints: step.hints ?? [],
    state: "waiting",
    expected: "",
    seen: "",
    at: 0,
    earned: 0,
  };
}
