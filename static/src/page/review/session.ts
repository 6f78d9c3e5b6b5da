/** One review of about five minutes. It stores no results: they follow from the progress, in any tab. */

import { isObject } from "../progress.ts";
import { type Item, isAsked } from "./items.ts";
import { startOfDay } from "./schedule.ts";

/** A question takes about 40 seconds, with its explanation. */
export const MAX_QUESTIONS = 8;

export interface Step {
  readonly key: string;
  /** The time of the item's latest answer when the session began. Any other time is an answer in the session. */
  readonly before: number;
  readonly skipped?: boolean;
}

export interface Session {
  /** Also the seed of its puzzles and of the order of choices. */
  readonly began: number;
  readonly steps: readonly Step[];
}

/** Takes the first questions, and then one exercise or incident. Items that were skipped last time go to the back. */
export function newSession(items: readonly Item[], last: Session | null, now: number): Session {
  const skipped = ({ key }: Item): number => Number(last?.steps.some((step) => step.key === key && step.skipped) ?? 0);
  const queue = [...items].sort((a, b) => skipped(a) - skipped(b));
  const chosen = [...queue.filter(isAsked).slice(0, MAX_QUESTIONS), ...queue.filter((i) => !isAsked(i)).slice(0, 1)];
  return { began: now, steps: chosen.map(({ key, answer }) => ({ key, before: answer.at })) };
}

export interface Result {
  readonly item: Item;
  readonly state: "open" | "skipped" | "right" | "wrong";
}

/** Returns how each step stands. `items` must include retired ones. Steps whose item is gone are left out. */
export function resultsOf({ steps }: Session, items: readonly Item[]): Result[] {
  return steps.flatMap(({ key, before, skipped }): Result[] => {
    const item = items.find((item) => item.key === key);
    if (item === undefined) {
      return [];
    }
    const { at, right } = item.answer;
    return [{ item, state: at !== before ? (right ? "right" : "wrong") : skipped ? "skipped" : "open" }];
  });
}

export function withSkip(session: Session, key: string): Session {
  return { ...session, steps: session.steps.map((step) => (step.key === key ? { ...step, skipped: true } : step)) };
}

/** Returns how today's review stands. A session of another day does not count. */
export function todayOf(session: Session | null, items: readonly Item[], now: number): "none" | "open" | "finished" {
  const results = session !== null && startOfDay(session.began) === startOfDay(now) ? resultsOf(session, items) : [];
  return results.length === 0 ? "none" : results.some(({ state }) => state === "open") ? "open" : "finished";
}

/** Returns null if the stored value is not a session. */
export function asSession(value: unknown): Session | null {
  const { began, steps } = isObject(value) ? value : ({} as Record<string, unknown>);
  const isStep = (step: unknown) => isObject(step) && typeof step.key === "string";
  return Number.isSafeInteger(began) && Array.isArray(steps) && steps.every(isStep) ? (value as Session) : null;
}
