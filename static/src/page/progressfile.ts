/** Progress as text: a file that learners save and load, and what the browser keeps. What is damaged in it costs nothing else. */

import { checkRecording, type Recording } from "../core/recording.ts";
import { type ExamProgress, type ExerciseProgress, isObject, type LessonProgress, type Outcome, type Prediction, type Progress, VERSION } from "./progress.ts";
import type { Answer } from "./review/schedule.ts";
import { readText } from "./savedtext.ts";

/** What a file of progress says it is. */
const KIND = "quorum-lab-progress";
/** A thousand exercises and lessons take less, with the runs of a whole workshop. */
export const MAX_FILE_CHARS = 50_000_000;

/** writeFile is progress as the text of a file. */
export function writeFile(progress: Progress, at: Date): string {
  return `${JSON.stringify({ kind: KIND, saved: at.toISOString(), ...progress }, null, 2)}\n`;
}

/** Why a file is not read; `detail` is its version, or what of it is damaged. */
export class FileError extends Error {
  override readonly name = "FileError";
  constructor(
    readonly why: "size" | "encoding" | "json" | "other" | "newer" | "damaged",
    readonly detail = "",
  ) {
    super(`${why} ${detail}`.trim());
  }
}

/** A run that somebody has taken along from a workshop, and the page it belongs to. */
export interface TakenRun {
  readonly place: string;
  readonly recording: Recording;
}

/** Progress, and the entries that were not as they should be, such as exercises.kill-the-leader: left out, or taken as far as they can be read. */
export interface Taken {
  readonly progress: Progress;
  readonly damaged: readonly string[];
}

/** Reads a file that a learner has chosen, or rejects with a `FileError`. */
export async function openFile(file: Blob): Promise<ReturnType<typeof readFile>> {
  if (file.size > MAX_FILE_CHARS) {
    throw new FileError("size");
  }
  const text = await readText(file).catch(() => {
    throw new FileError("encoding");
  });
  return readFile(text);
}

/** readFile takes progress out of a file's text; throws FileError if there is none to take. */
export function readFile(text: string): Taken & { readonly runs: readonly TakenRun[] } {
  if (text.length > MAX_FILE_CHARS) {
    throw new FileError("size");
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new FileError("json");
  }
  if (!isObject(value) || value["kind"] !== KIND) {
    throw new FileError("other");
  }
  const { kind, saved, runs, ...fields } = value;
  const taken = take(fields);
  if (taken.progress.version > VERSION) {
    throw new FileError("newer", String(taken.progress.version));
  }
  const { exercises, lessons, predictions, exams, answers } = taken.progress;
  const tables = [exercises, lessons, predictions, exams, answers];
  if (taken.damaged.length > 0 && tables.every((rows) => Object.keys(rows).length === 0)) {
    throw new FileError("damaged", taken.damaged[0]);
  }
  const all = Array.isArray(runs) ? runs.map(runOf) : [];
  return { progress: taken.progress, damaged: [...taken.damaged, ...all.flatMap((run, i) => (run === null ? [`runs.${i + 1}`] : []))], runs: all.filter((run) => run !== null) };
}

function runOf(value: unknown): TakenRun | null {
  try {
    const { place, recording } = value as TakenRun;
    return /^[a-z0-9-]+$/.test(place) ? { place, recording: checkRecording(recording) } : null;
  } catch {
    return null;
  }
}

/** take reads what was kept or written, by any version. */
export function take(value: Readonly<Record<string, unknown>>): Taken {
  const damaged: string[] = [];
  /** Rows of a table; mend gives null for one of which nothing can be read. */
  const rows = <T>(table: string, fits: (row: unknown) => boolean, mend: (row: unknown) => T | null): Record<string, T> => {
    const kept = value[table] ?? {};
    if (!isObject(kept)) {
      damaged.push(table);
      return {};
    }
    const names = Object.keys(kept);
    damaged.push(...names.filter((name) => !fits(kept[name])).map((name) => `${table}.${name}`));
    const mended = names.map((name) => [name, mend(kept[name])] as const);
    return Object.fromEntries(mended.filter((entry): entry is readonly [string, T] => entry[1] !== null));
  };
  const version = figure(value["version"]);
  if (version === 0) {
    damaged.push("version");
  }
  const progress: Progress = {
    ...value,
    version: Math.max(VERSION, version),
    exercises: rows("exercises", isExercise, mendExercise),
    lessons: rows("lessons", isLesson, (row) => (isLesson(row) ? row : null)),
    predictions: rows("predictions", isPrediction, mendPrediction),
    exams: rows("exams", isExam, (row) => (isExam(row) ? row : null)),
    answers: rows("answers", isAnswer, (row) => (isAnswer(row) ? row : null)),
  };
  return { progress, damaged };
}

/** fill gives what is written, and whatever else was there: rows of a later version, which this one did not read. */
export function fill(written: unknown, kept: unknown): unknown {
  if (!isObject(written) || !isObject(kept)) {
    return written;
  }
  return Object.fromEntries([...Object.keys(kept), ...Object.keys(written)].map((name) => [name, Object.hasOwn(written, name) ? fill(written[name], kept[name]) : kept[name]]));
}

const isFigure = (value: unknown): value is number => typeof value === "number" && Number.isFinite(value) && value >= 0;

const figure = (value: unknown): number => (isFigure(value) ? value : 0);

function isExercise(row: unknown): row is ExerciseProgress {
  return isObject(row) && typeof row["passed"] === "boolean" && ["attempts", "bestSeconds", "bestCommands"].every((name) => isFigure(row[name]));
}

function mendExercise(row: unknown): ExerciseProgress | null {
  if (!isObject(row)) {
    return null;
  }
  const [attempts, bestSeconds, bestCommands] = [figure(row["attempts"]), figure(row["bestSeconds"]), figure(row["bestCommands"])];
  return { ...row, passed: row["passed"] === true, attempts, bestSeconds, bestCommands };
}

const isLesson = (row: unknown): row is LessonProgress => row === "opened" || row === "read";

const isOutcome = (value: unknown): value is Outcome => [null, "yes", "partly", "no"].includes(value as Outcome);

function isPrediction(row: unknown): row is Prediction {
  return isObject(row) && typeof row["answer"] === "string" && isOutcome(row["outcome"]);
}

function mendPrediction(row: unknown): Prediction | null {
  if (!isObject(row) || typeof row["answer"] !== "string") {
    return null;
  }
  return { ...row, answer: row["answer"], outcome: isOutcome(row["outcome"]) ? row["outcome"] : null };
}

/** The year 5000. Much later times are not valid dates. */
const MAX_TIME = 1e14;

function isAnswer(row: unknown): row is Answer {
  const fits = (value: unknown): boolean => isFigure(value) && Number.isInteger(value) && value < MAX_TIME;
  const figures = ["at", "missed", "passes", "due"];
  return isObject(row) && typeof row["right"] === "boolean" && figures.every((name) => fits(row[name]));
}

function isExam(row: unknown): row is ExamProgress {
  return isObject(row) && typeof row["passed"] === "boolean" && ["points", "of", "seconds"].every((name) => isFigure(row[name]));
}
