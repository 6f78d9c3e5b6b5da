/** What counts as progress: passed exercises, best attempts, lessons opened and read, predictions made; and the better of two. */

import { type Answer, answered, isDue, UNDATED } from "./review/schedule.ts";

/** How far a learner has come with one exercise. */
export interface ExerciseProgress {
  readonly passed: boolean;
  readonly attempts: number;
  /** Of the best passed attempt, in virtual time; 0 before one. */
  readonly bestSeconds: number;
  readonly bestCommands: number;
}

/** "read" means done, which takes more than reaching the end (see activity.ts). Every release stores these words. */
export type LessonProgress = "opened" | "read";

/** How a prediction turned out; null while nobody has judged it. */
export type Outcome = "yes" | "partly" | "no" | null;

export interface Prediction {
  readonly answer: string;
  readonly outcome: Outcome;
}

/**
 * Progress, and each row of it, may hold fields that this version does not
 * know: another version wrote them, and they are kept with the rest.
 */
export interface Progress {
  /** Higher than VERSION where a later version of the site has written it. */
  readonly version: number;
  readonly exercises: Readonly<Record<string, ExerciseProgress>>;
  /** Lessons opened, and those done. */
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** By lesson and number: leader-and-followers.1 */
  readonly predictions: Readonly<Record<string, Prediction>>;
  /** Sittings of the exam, by when they began (ISO 8601). */
  readonly exams: Readonly<Record<string, ExamProgress>>;
  /**
   * By the ID of a marked question, or by exerciseKey. Earlier releases retain this as an unknown field.
   * Read it with answerOf to include their misses.
   */
  readonly answers: Readonly<Record<string, Answer>>;
  /** Finished incidents, which oncall/history.ts validates. Earlier releases retain this as an unknown field. */
  readonly incidents?: unknown;
  /** What was done before the tracks last grew, which carried.ts validates. Earlier releases retain this too. */
  readonly carried?: unknown;
  /** What was done on each lesson's page, which activity.ts validates. Earlier releases retain this too. */
  readonly activity?: unknown;
}

/** What came of one sitting of the exam; seconds are of real time. */
export interface ExamProgress {
  readonly points: number;
  readonly of: number;
  readonly seconds: number;
  readonly passed: boolean;
}

/** Version 1 had no predictions, version 2 no exams. */
export const VERSION = 3;

export const nothing: Progress = { version: VERSION, exercises: {}, lessons: {}, predictions: {}, exams: {}, answers: {} };

/** An attempt at an exercise that has come to its verdict. */
export interface Attempt {
  readonly passed: boolean;
  readonly revealed: boolean;
  readonly seconds: number;
  readonly commands: number;
}

const noAttempt: ExerciseProgress = { passed: false, attempts: 0, bestSeconds: 0, bestCommands: 0 };

/** withAttempt is progress after one more attempt; a revealed solution earns nothing. */
export function withAttempt(progress: Progress, id: string, attempt: Attempt, now = Date.now()): Progress {
  const before = progress.exercises[id] ?? noAttempt;
  const counts = attempt.passed && !attempt.revealed;
  const after: ExerciseProgress = {
    ...before,
    passed: before.passed || counts,
    attempts: before.attempts + 1,
    bestSeconds: counts ? least(before.bestSeconds, attempt.seconds) : before.bestSeconds,
    bestCommands: counts ? least(before.bestCommands, attempt.commands) : before.bestCommands,
  };
  // Watching the solution of a passed exercise is no miss, unless the exercise was due for review.
  const answer = answerOf(progress, exerciseKey(id));
  const curious = before.passed && attempt.revealed && !(answer !== undefined && isDue(answer, now));
  const scheduled = curious ? progress : withAnswer(progress, exerciseKey(id), counts, now);
  return { ...scheduled, exercises: { ...progress.exercises, [id]: after } };
}

const EXERCISE = "exercise:";

export const exerciseKey = (id: string): string => EXERCISE + id;

/** Returns an item's record. A wrong prediction or a failed exercise that has none is an undated miss. */
export function answerOf({ answers, predictions, exercises }: Progress, key: string): Answer | undefined {
  const missed = key.startsWith(EXERCISE)
    ? exercises[key.slice(EXERCISE.length)]?.passed === false
    : ["no", "partly"].includes(predictions[key]?.outcome ?? "");
  return answers[key] ?? (missed ? UNDATED : undefined);
}

export function withAnswer(progress: Progress, key: string, right: boolean, now: number): Progress {
  return { ...progress, answers: { ...progress.answers, [key]: answered(answerOf(progress, key), right, now) } };
}

/** Replaces a prediction. An undated miss moves to the answers, because only the old prediction records it. */
export function withPrediction(progress: Progress, id: string, prediction: Prediction): Progress {
  const answer = answerOf(progress, id);
  const answers = answer === undefined ? progress.answers : { ...progress.answers, [id]: answer };
  return { ...progress, answers, predictions: { ...progress.predictions, [id]: prediction } };
}

/** least leaves out what is 0: there was no attempt. */
function least(before: number, now: number): number {
  return before === 0 || now === 0 ? before + now : Math.min(before, now);
}

/**
 * merge joins the progress of two browsers, or of two tabs: the better of each
 * row. Whichever comes first, the result is the same to the order of its names.
 */
export function merge(one: Progress, other: Progress): Progress {
  return {
    ...(both(rowsOf(one), rowsOf(other), either) as unknown as Progress),
    version: Math.max(one.version, other.version),
    exercises: both(one.exercises, other.exercises, betterExercise),
    lessons: both(one.lessons, other.lessons, (a, b) => (a === "read" ? a : b)),
    predictions: both(one.predictions, other.predictions, higher(({ outcome }) => [[null, "no", "partly", "yes"].indexOf(outcome)])),
    exams: both(one.exams, other.exams, higher(({ passed, points, of, seconds }) => [Number(passed), of === 0 ? 0 : points / of, -seconds])),
    // Only a review on a device that knew of a miss can make up for it.
    answers: both(one.answers, other.answers, higher(({ missed, passes, at }) => [missed, passes, at])),
  };
}

type Rows<T> = Readonly<Record<string, T>>;

const rowsOf = (value: object): Rows<unknown> => value as Rows<unknown>;

/** both has the rows of two tables, joined where both have one. */
function both<T>(one: Rows<T>, other: Rows<T>, join: (a: T, b: T) => T): Record<string, T> {
  const names = [...new Set([...Object.keys(one), ...Object.keys(other)])].sort();
  const row = (name: string): T => {
    const [a, b] = [one[name] as T, other[name] as T];
    return !Object.hasOwn(one, name) ? b : !Object.hasOwn(other, name) ? a : join(a, b);
  };
  return Object.fromEntries(names.map((name) => [name, row(name)]));
}

/** Each figure is a best of its own. */
function betterExercise(a: ExerciseProgress, b: ExerciseProgress): ExerciseProgress {
  return {
    ...(both(rowsOf(a), rowsOf(b), either) as unknown as ExerciseProgress),
    passed: a.passed || b.passed,
    attempts: Math.max(a.attempts, b.attempts),
    bestSeconds: least(a.bestSeconds, b.bestSeconds),
    bestCommands: least(a.bestCommands, b.bestCommands),
  };
}

/** higher takes the row whose figures, the weightiest first, are higher: it is one result and not mixed with another. */
function higher<T>(figures: (row: T) => readonly number[]): (a: T, b: T) => T {
  return (a, b) => {
    const others = figures(b);
    const difference = figures(a).map((figure, i) => figure - (others[i] ?? 0)).find((n) => n !== 0);
    return difference === undefined ? later(a, b) : difference > 0 ? a : b;
  };
}

/** either joins what this version does not know, so that it does not matter which comes first. */
function either(a: unknown, b: unknown): unknown {
  return isObject(a) && isObject(b) ? both(a, b, either) : later(a, b);
}

function later<T>(a: T, b: T): T {
  return JSON.stringify(a) < JSON.stringify(b) ? b : a;
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
