/** What the home and review pages read from the page and the browser, besides the progress. */

import type { Situation } from "../course/next.ts";
import type { Outline } from "../course/outline.ts";
import { isObject } from "../progress.ts";
import { at } from "../site.ts";
import { read, readJson, remove, write } from "../storage.ts";
import { asSession, type Session } from "./session.ts";

const SESSION = "review.session";
const QUIZ = "review.quiz";
const START = "review.start";
const ERASED = "review.erased";

/** Returns null on a page without an outline. */
export function readOutline(): Outline | null {
  const text = document.getElementById("outline")?.textContent;
  return text ? (JSON.parse(text, (name, value) => (name === "url" ? at(value) : value)) as Outline) : null;
}

export const readSession = (): Session | null => asSession(readJson(SESSION));

export const writeSession = (session: Session): void => write(SESSION, JSON.stringify(session));

/** A quiz in progress, or its result. */
export interface QuizState {
  readonly seed: number;
  readonly right: readonly boolean[];
}

export function readQuiz(): QuizState | null {
  const { seed, right } = readJson<Record<string, unknown>>(QUIZ) ?? {};
  const valid = typeof seed === "number" && Number.isSafeInteger(seed) && seed >= 0 && Array.isArray(right);
  return valid ? { seed, right: right.map(Boolean) } : null;
}

export const writeQuiz = (state: QuizState): void => write(QUIZ, JSON.stringify(state));

export function readStart(): Situation["start"] {
  const start = readJson(START);
  return isObject(start) ? { track: String(start.track), lesson: String(start.lesson) } : null;
}

export const writeStart = (start: Situation["start"]): void => write(START, JSON.stringify(start));

/** Returns when the learner last erased their progress, or 0. */
export const erasedAt = (): number => Number(read(ERASED)) || 0;

/** Makes the home page treat the learner as new, although their runs remain. */
export function eraseReview(): void {
  [SESSION, QUIZ, START, "track"].forEach(remove);
  write(ERASED, String(Date.now()));
}
