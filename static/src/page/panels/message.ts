/** Chooses the one message that an exercise's page shows. */

import type { ExerciseView, StepView, Verdict } from "../../core/state.ts";
import { strings } from "../strings.ts";
import { briefOf, isBrief } from "./brief.ts";

export interface Message {
  readonly tone: "plain" | "check" | "problem" | "good";
  readonly title: string;
  /** Paragraphs, in which backticks mark code. */
  readonly lines: readonly string[];
  /** Stands in for `lines` until the learner asks for them. Absent if they are short enough. */
  readonly brief?: string;
}

type Body = Pick<Message, "lines" | "brief">;

/** `findings` are the parts of `lines` that a brief must convey, and `advice` is its action if they name none. */
function bodyOf(lines: readonly string[], findings = lines, advice = ""): Body {
  const isShort = lines.length <= 1 && lines.every(isBrief);
  return isShort ? { lines } : { lines, brief: briefOf(findings, advice) };
}

export const isCurrent = ({ state }: StepView): boolean => state === "active" || state === "holding";

/**
 * Findings start in lower case. These words start a sentence. Any other may be a name that the exercise or the learner
 * chose, such as web or m1, whose spelling must not change.
 */
const COMMON_WORDS = new Set(
  `the a an no not none all only every each both some any another other either neither more fewer less most too
  there this that these those it its they you your nobody nothing something one two three four five six active acting
  at after before since until while when if in on for from with without first now still never always
  do use run wait start stop restart restore save verify check remove add make take bring keep leave try fix
  expected found`.split(/\s+/),
);

/** A whole first word, and not the start of a name such as no-quorum or check.sh. */
const FIRST_WORD = /^[a-z]+(?=['’]|[,:;.]?(?:\s|$))/;

export function sentence(clause: string): string {
  const [word = ""] = FIRST_WORD.exec(clause) ?? [];
  const text = COMMON_WORDS.has(word) ? clause.charAt(0).toUpperCase() + clause.slice(1) : clause;
  return /[.!?]$|\n/.test(text) ? text : `${text}.`;
}

/** Ends a text with a way out that always exists, unless its author has already named that one. */
function withWayOut(text: string, advice: string): Body {
  const finding = sentence(text);
  return /start over/i.test(text) ? bodyOf([finding]) : bodyOf([`${finding} ${advice}`], [finding], advice);
}

/** `paused` means that the simulation is at its present, and its time stands still. */
export function messageOf(run: ExerciseView, paused: boolean): Message {
  const { verdict, lastCheck, feedback } = run;
  if (verdict !== null) {
    return resultOf(run, verdict);
  }
  // The later goals are still graded, but nothing that they say can lead to a pass.
  const failed = run.steps.find(({ state }) => state === "failed");
  if (failed !== undefined) {
    const title = strings.goalFailed(run.steps.indexOf(failed) + 1);
    return { tone: "problem", title, ...withWayOut(failed.seen, strings.startOverToPass) };
  }
  if (run.finalCheckPending) {
    return {
      tone: "good",
      title: strings.goalsMet,
      lines: [paused ? strings.finalCheckPaused : strings.finalCheckPending],
    };
  }
  if (lastCheck?.rebooting) {
    return { tone: "check", title: strings.checkRebooting, lines: [] };
  }
  if (lastCheck !== null && !lastCheck.outdated) {
    const unmet = lastCheck.unmet.map((line) => byGoal(run, line));
    const why = lastCheck.why ? [lastCheck.why] : [];
    const lines = [...unmet.map(({ goal, reason }) => goal + reason), ...why];
    const findings = [...unmet.map(({ reason }) => reason), ...why];
    return { tone: "check", title: strings.checkSummary(lastCheck.unmet.length), ...bodyOf(lines, findings) };
  }
  if (feedback?.about === "rule") {
    return { tone: "problem", title: strings.ruleBroken, ...withWayOut(feedback.text, strings.undoOrStartOver) };
  }
  return goalOf(run);
}

/** The goals are listed next to the message, so a check's line names its goal by number instead of repeating it. */
function byGoal({ steps }: ExerciseView, line: string): { goal: string; reason: string } {
  const index = steps.findIndex(({ expected }) => expected !== "" && line.startsWith(`${expected}: `));
  if (index < 0) {
    return { goal: "", reason: sentence(line) };
  }
  const reason = line.slice(`${steps[index]?.expected}: `.length);
  return { goal: `${strings.goal(index + 1, steps.length)}: `, reason: sentence(reason) };
}

/** A step's title describes a state that is not true yet, so it never appears without the word "Goal". */
function goalOf(run: ExerciseView): Message {
  const step = run.steps.find(({ id }) => id === run.feedback?.step) ?? run.steps.find(isCurrent);
  if (step === undefined) {
    return { tone: "plain", title: strings.exerciseStarting, lines: [] };
  }
  const title = `${strings.goal(run.steps.indexOf(step) + 1, run.steps.length)}: ${step.title}`;
  const text = run.feedback?.text ?? "";
  if (step.state === "holding") {
    return { tone: "good", title, lines: [strings.goalHolding] };
  }
  if (!run.attempted || text === "") {
    return { tone: "plain", title, lines: [strings.gradedAsYouGo] };
  }
  const finding = sentence(text);
  if (step.reopened) {
    return { tone: "problem", title, ...bodyOf([`${strings.goalReopened} ${finding}`], [finding]) };
  }
  const line = `${strings.notMetYet} ${finding}`;
  return { tone: "plain", title, ...bodyOf([isBrief(line) ? line : finding]) };
}

function resultOf(run: ExerciseView, verdict: Verdict): Message {
  if (verdict.revealed) {
    return { tone: "plain", title: strings.verdictShown, lines: [strings.revealedNote] };
  }
  if (verdict.passed) {
    return { tone: "good", title: strings.verdictPassed, lines: [strings.verdictPoints(verdict)] };
  }
  const fatal = run.violations.findLast(({ at }) => at === verdict.at)?.text;
  const reason = fatal ?? run.steps.find(({ state }) => state === "failed")?.seen;
  const title = `${strings.verdictFailed}: ${strings.verdictPoints(verdict)}`;
  const body = reason === undefined ? { lines: [] } : withWayOut(reason, strings.startOverToPass);
  return { tone: "problem", title, ...body };
}
