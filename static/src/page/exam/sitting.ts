/** One sitting of the exam: what was begun, how each task stands, when it ends. It knows no DOM and no clock of its own. */

import type { ExerciseView } from "../../core/state.ts";
import { type Score, scoreOf } from "../../core/score.ts";

/** How a task was when it was left. */
export interface TaskResult {
  readonly steps: ExerciseView["steps"];
  readonly violations: ExerciseView["violations"];
}

export interface Task {
  readonly id: string;
  /** What it is worth. */
  readonly points: number;
  readonly flagged: boolean;
  /** null until it was opened. */
  readonly result: TaskResult | null;
  /** The saved run has work whose grace period may not have passed yet. */
  readonly unsettled?: boolean;
}

export interface Sitting {
  readonly version: 1;
  /** Names, values and seeds of its tasks follow from it. */
  readonly name: string;
  /** Real time, in milliseconds since 1970. */
  readonly began: number;
  readonly ends: number;
  /** When it was over; null while it goes on. */
  readonly ended: number | null;
  /** The place of the task that is being worked on, from 0. */
  readonly at: number;
  readonly tasks: readonly Task[];
  /** A workshop server owns the attempt, whose ID is `name`. */
  readonly managed?: boolean;
  /** Its tasks come only from the server, and each has one run. */
  readonly sealed?: boolean;
  /** While staff have paused the attempt: the time left, in milliseconds. */
  readonly paused?: number | undefined;
  /** The workshop's due date in this browser's time, and what later work earns. */
  readonly due?: { readonly at: number; readonly percent: number } | undefined;
  /** How often staff have reopened the attempt. */
  readonly reopenings?: number | undefined;
  /** Its place among the attempts on the server, from 1. */
  readonly number?: number | undefined;
  /** When the learner asked to end it, while its tasks are still settling. It is stored, so a reload cannot undo that. */
  readonly endRequested?: number | undefined;
  /** The learner ended it, so only a later reopening continues it. */
  readonly finished?: boolean;
}

export function newSitting(name: string, tasks: readonly { readonly id: string; readonly points: number }[], minutes: number, now: number): Sitting {
  return {
    version: 1,
    name,
    began: now,
    ends: now + minutes * 60_000,
    ended: null,
    at: 0,
    tasks: tasks.map(({ id, points }) => ({ id, points, flagged: false, result: null })),
  };
}

/** withTask changes one task. */
export function withTask(sitting: Sitting, at: number, change: Partial<Pick<Task, "flagged" | "result" | "unsettled">>): Sitting {
  return { ...sitting, tasks: sitting.tasks.map((task, place) => (place === at ? { ...task, ...change } : task)) };
}

/** left is what remains of the time, in milliseconds. */
export function left(sitting: Sitting, now: number): number {
  return sitting.paused ?? Math.max(0, sitting.ends - now);
}

/** An attempt with less time than this is not continued, because its end may only differ by the network's delay. */
const LEAST_MS = 2_000;

/** Applies the server's clock to this browser's copy of the same attempt, which it continues if that ended too early. */
export function follow(local: Sitting, server: Sitting, now: number): Sitting {
  const { began, ends, paused, due, number, reopenings = 0 } = server;
  const continues = server.ended === null && left(server, now) > LEAST_MS;
  if (local.ended !== null && !(continues && (!local.finished || reopenings > (local.reopenings ?? 0)))) {
    return local;
  }
  return { ...local, began, ends, paused, due, number, reopenings, ended: null, finished: false };
}

/** end closes a sitting; what is closed stays as it is. Nobody is given more than the time there was. */
export function end(sitting: Sitting, now: number): Sitting {
  const ended = Math.min(sitting.endRequested ?? now, sitting.ends);
  return sitting.ended === null ? { ...sitting, paused: undefined, endRequested: undefined, ended } : sitting;
}

/** scoreOfTask is nothing of its points for a task that was not opened. */
export function scoreOfTask({ result, points }: Task): Score {
  return { points: result === null ? 0 : scoreOf(result).points, of: points };
}

export function total(sitting: Sitting): Score {
  const scores = sitting.tasks.map(scoreOfTask);
  return { points: scores.reduce((sum, { points }) => sum + points, 0), of: scores.reduce((sum, { of }) => sum + of, 0) };
}

/** percent is rounded down: 65.9 does not pass at 66. */
export function percent({ points, of }: Score): number {
  return of === 0 ? 0 : Math.floor((points * 100) / of);
}

/** readSitting takes what was kept; null if there is none, it is of another version, or one of its tasks is not among those that are known. A later release may have others besides. */
export function readSitting(text: string | null, ids?: readonly string[]): Sitting | null {
  try {
    const kept = JSON.parse(text ?? "null") as Sitting | null;
    return kept?.version === 1 && kept.tasks.length > 0 && (kept.sealed || kept.tasks.every(({ id }) => ids?.includes(id) ?? true)) ? kept : null;
  } catch {
    return null;
  }
}
