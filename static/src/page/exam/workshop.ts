/** The exam in a workshop. The server owns the clock, the attempts and the result. */

import type { Recording } from "../../core/recording.ts";
import type { Score } from "../../core/score.ts";
import { member } from "../class/member.ts";
import { enqueue, isRefused, waiting } from "../class/outbox.ts";
import { assigned, forgetAssignments, isAssigned } from "../class/room.ts";
import { type Item, refreshStatus, status } from "../class/status.ts";
import { ask } from "../course/dialog.ts";
import { strings } from "../strings.ts";
import { sealedTask } from "./sealedtasks.ts";
import { newSitting, type Sitting } from "./sitting.ts";
import { termsOf } from "./terms.ts";

export function examItems(): readonly Item[] {
  return status.value?.items.filter(({ kind }) => kind === "exam") ?? [];
}

/** Adds up the points in the gradebook. */
export function gradedScore(items: readonly Item[]): Score {
  const hundredths = items.reduce((sum, { points }) => sum + Math.round(points * 100), 0);
  return { points: hundredths / 100, of: items.reduce((sum, { most }) => sum + most, 0) };
}

/** Returns the server's latest attempt in this browser's time, or null if this page has not heard of one. */
export function serverAttempt(): Sitting | null {
  const { exam, received } = status.value ?? {};
  if (exam?.attempt === undefined || received === undefined) {
    return null;
  }
  const { id, elapsedMs, leftMs, stopped, reopenings, number } = exam.attempt;
  const tasks = examItems().map(({ key, most }) => ({ id: key, points: most }));
  const ends = received + leftMs;
  const clock = {
    ends,
    ended: leftMs > 0 ? null : ends,
    paused: stopped === "paused" ? leftMs : undefined,
    due: exam.dueInMs === undefined ? undefined : { at: received + exam.dueInMs, percent: exam.latePercent ?? 100 },
    reopenings,
  };
  return {
    ...newSitting(id, tasks, 0, received - elapsedMs),
    ...clock,
    number,
    managed: true,
    ...(exam.sealed && { sealed: true }),
  };
}

/** Reports whether the server no longer has this browser's attempt, because it was restored from an older backup. */
export function isLost({ managed, name, number = 1 }: Sitting): boolean {
  const { exam, received } = status.value ?? {};
  const { id, number: latest = Infinity } = exam?.attempt ?? { number: 0 };
  return managed === true && exam !== undefined && received !== undefined && id !== name && latest < number;
}

/** Reports whether staff have yet to release scores, checks and solutions. */
export const isWithheld = (): boolean => status.value?.exam?.withheld === true;

/** If the learner takes longer than this to confirm, they are shown any change to the terms. */
const TERMS_LIFE_MS = 60_000;

/** Asks the server for an attempt, which then arrives in the status. Returns an error message, or "". */
export async function startAttempt(): Promise<string> {
  for (let accepted = ""; ;) {
    const exam = (await refreshStatus()).body?.exam;
    if (exam === undefined) {
      return strings.examUnreachable;
    }
    const { text, limiting } = termsOf(exam);
    if (exam.blocked !== undefined || (exam.attempt?.leftMs ?? 0) > 0) {
      return ""; // the page now shows the reason, or the attempt
    }
    if (!limiting || text === accepted) {
      break;
    }
    const asked = Date.now();
    if (!(await ask({ title: strings.examStartTitle, text, yes: strings.examBegin }))) {
      return "";
    }
    if (Date.now() - asked < TERMS_LIFE_MS) {
      break;
    }
    accepted = text;
  }
  const { body, error } = await refreshStatus("exam", {});
  return body === null ? (error?.message ?? strings.examUnreachable) : "";
}

/** Fetches the attempt's version of every task, so that the learner can change tasks during an outage. */
export function prefetchTasks({ tasks, name, sealed }: Sitting): void {
  forgetAssignments();
  for (const { id } of tasks) {
    void (sealed ? sealedTask(name, id) : assigned(id));
  }
}

/** Returns the position of the task that the address names, once: a reload must stay at the learner's current task. */
export function takeLinkedTask({ tasks }: Sitting): number | undefined {
  const address = new URL(location.href);
  const at = tasks.findIndex(({ id }) => id === address.searchParams.get("exam-task"));
  if (at < 0) {
    return undefined;
  }
  address.searchParams.delete("exam-task");
  history.replaceState(history.state, "", address);
  return at;
}

/** Reports whether the server has work on a task of the running attempt, from any device. */
export function openedAnywhere(id: string): boolean {
  return status.value?.exam?.attempt?.opened.includes(id) === true;
}

/** Submits the settled runs, and then ends the attempt if the learner did. The server knows every other end. */
export function submitAttempt(sitting: Sitting, recordingOf: (id: string) => Recording | null): void {
  for (const { id } of sitting.tasks) {
    const recording = recordingOf(id);
    if (recording !== null && isAssigned(id)) {
      enqueue(id, { kind: "runs", body: recording, attempt: sitting.managed ? sitting.name : undefined });
    }
  }
  if (sitting.managed && sitting.finished) {
    enqueue("exam", { kind: "exam", body: { finish: sitting.name, reopenings: sitting.reopenings ?? 0 } });
  }
}

/** Returns why the result is not final yet, or "". */
export function pendingResult(): string {
  const unsent = waiting.value.filter((upload) => upload.learner === member() && !isRefused(upload));
  const states = examItems().map(({ state }) => state);
  if (unsent.some(({ problem }) => problem)) {
    return strings.examUnsent;
  }
  if (unsent.length > 0 || states.includes("verifying") || states.includes("saved")) {
    return strings.examVerifying;
  }
  return states.includes("review") ? strings.examNeedsApproval : "";
}
