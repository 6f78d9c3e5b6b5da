/**
 * What the browser keeps for a learner: progress, and how the page is laid
 * out; runs/store.ts keeps runs. A browser may refuse to keep anything (private windows,
 * full disks, policies); then all of this lasts as long as the page.
 */

import { type Activity, withActivity, withDoneLessons } from "./activity.ts";
import { withCarried } from "./carried.ts";
import {
  type Attempt,
  type ExamProgress,
  type ExerciseProgress,
  isObject,
  type LessonProgress,
  merge,
  nothing,
  type Prediction,
  type Progress,
  withAnswer,
  withAttempt,
  withPrediction,
} from "./progress.ts";
import { fill, take } from "./progressfile.ts";
import { dropCopy, makeRoom } from "./runs/store.ts";

const PREFIX = "quorumlab.";
const PROGRESS = "progress";
export const PROGRESS_KEY = PREFIX + PROGRESS;

/** What the browser refused to keep. */
const memory = new Map<string, string>();

/** read gives the text kept under a name, or null. */
export function read(name: string): string | null {
  try {
    return memory.get(name) ?? localStorage.getItem(PREFIX + name);
  } catch {
    return null;
  }
}

/** Stores a text, in place of copies of sent work if necessary. If the browser refuses, it lasts as long as the page. */
export function write(name: string, text: string): void {
  while (!writeIfRoom(name, text)) {
    if (!free(dropCopy)) {
      memory.set(name, text);
      return;
    }
  }
}

/** Stores a text without giving up anything else, and reports whether it could. */
export function writeIfRoom(name: string, text: string): boolean {
  try {
    localStorage.setItem(PREFIX + name, text);
    memory.delete(name);
    return true;
  } catch {
    return false;
  }
}

/** Returns the parsed value under a name, or null if there is none or it is damaged. */
export function readJson<T>(name: string): T | null {
  return parse(read(name)) as T | null;
}

/** Like write, but also gives up the oldest saved runs, which can be played again. */
export function writeImportant(name: string, text: string): void {
  write(name, text);
  while (memory.has(name) && free(makeRoom)) {
    write(name, text);
  }
}

/** Reports whether a value will be lost when the page closes. */
export function isVolatile(name: string): boolean {
  return memory.has(name);
}

export function remove(name: string): void {
  memory.delete(name);
  try {
    localStorage.removeItem(PREFIX + name);
  } catch {
    // There is none.
  }
}

/** Returns the stored names that start with a prefix. */
export function names(prefix: string): string[] {
  const all = new Set([...memory.keys()].map((name) => PREFIX + name));
  try {
    for (let i = 0; i < localStorage.length; i++) {
      all.add(localStorage.key(i) ?? "");
    }
  } catch {
    // The browser stores nothing.
  }
  return [...all].filter((key) => key.startsWith(PREFIX + prefix)).map((key) => key.slice(PREFIX.length));
}

/** readProgress gives what can be read of what is kept, whatever version has written it. */
export function readProgress(): Progress {
  return parseProgress(read(PROGRESS));
}

/** Returns what can be read of stored progress, which is nothing if it is damaged. */
export function parseProgress(text: string | null): Progress {
  const kept = parse(text);
  return withCarried(isObject(kept) ? take(kept).progress : nothing);
}

function parse(text: string | null): unknown {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}

/** What this tab has written last, and when. */
let written: { readonly progress: Progress; readonly at: number } | null = null;
/** Two tabs that write within this time may not have seen each other's. */
const RACE_MS = 1000;

const writeListeners: (() => void)[] = [];

/** writeProgress keeps progress; rows that only a later version understands stay as they are. */
export function writeProgress(changed: Progress): void {
  const progress = withDoneLessons(changed); // a command, an answer or an import can each finish a lesson
  written = { progress, at: Date.now() };
  writeImportant(PROGRESS, JSON.stringify(fill(progress, parse(read(PROGRESS)))));
  for (const listener of writeListeners) {
    listener();
  }
}

/** Tells when this tab has written the progress, which `onProgress` does not. */
export function onWrite(listener: () => void): void {
  writeListeners.push(listener);
}

/** Reports whether something was removed. A browser can refuse all access to its storage. */
function free(removeOne: (shelf: Storage) => boolean): boolean {
  try {
    return removeOne(localStorage);
  } catch {
    return false;
  }
}

/** forgetProgress erases it here and in other tabs. */
export function forgetProgress(): void {
  written = null;
  remove(PROGRESS);
}

/** onProgress tells when another tab has changed the progress that both show. */
export function onProgress(changed: () => void): void {
  addEventListener("storage", ({ key }) => {
    if (key === PROGRESS_KEY || key === null) {
      joinRace();
      changed();
    }
  });
}

/** Browsers lock nothing: of two tabs that wrote at once, the one that hears of the other puts back what is missing of its own. */
function joinRace(): void {
  const theirs = read(PROGRESS);
  if (theirs === null || written === null || Date.now() - written.at > RACE_MS) {
    written = null;
    return;
  }
  const progress = parseProgress(theirs);
  const joined = merge(progress, written.progress);
  if (JSON.stringify(joined) !== JSON.stringify(merge(progress, progress))) {
    writeProgress(joined);
  }
}

/** Browsers throw away what they were not asked to keep when the disk is full. Firefox asks the learner, so there must be something to lose. */
function askToKeep(): void {
  if (!asked && navigator.storage?.persist !== undefined) {
    asked = true;
    void navigator.storage.persisted().then((kept) => kept || navigator.storage.persist()).catch(() => undefined);
  }
}

let asked = false;

/** keepAttempt adds an attempt to the progress that is kept. */
export function keepAttempt(id: string, attempt: Attempt): ExerciseProgress {
  const progress = withAttempt(readProgress(), id, attempt);
  writeProgress(progress);
  if (attempt.passed) {
    askToKeep();
  }
  return progress.exercises[id] as ExerciseProgress;
}

/** Notes that a lesson was opened or is done. Done is never taken back. */
export function keepLesson(id: string, how: LessonProgress): void {
  const progress = readProgress();
  if (how === "read" || progress.lessons[id] !== "read") {
    writeProgress({ ...progress, lessons: { ...progress.lessons, [id]: how } });
  }
}

export function keepActivity(lesson: string, what: Activity): void {
  writeProgress(withActivity(readProgress(), lesson, what));
}

/** keepPrediction notes what a learner has predicted, and how it turned out. */
export function keepPrediction(id: string, prediction: Prediction): void {
  writeProgress(withPrediction(readProgress(), id, prediction));
}

/** Records the answer to a marked question. A miss schedules it for review. */
export function keepAnswer(id: string, right: boolean): void {
  writeProgress(withAnswer(readProgress(), id, right, Date.now()));
}

/** keepExam notes what came of a sitting of the exam. */
export function keepExam(began: string, exam: ExamProgress): void {
  const progress = readProgress();
  writeProgress({ ...progress, exams: { ...progress.exams, [began]: exam } });
  askToKeep();
}
