/** What the exam's clock shows: the time until work is worth less, which a due date can make shorter than the attempt. */

import { left, type Sitting } from "./sitting.ts";

export interface Countdown {
  readonly ms: number;
  /** "due" while the clock runs to the due date, and "late" once that has passed. */
  readonly phase: "attempt" | "due" | "late";
  /** What late work earns. */
  readonly percent: number;
}

/** A pause stops the attempt's time, but not the approach of the due date. */
export function countdown(sitting: Sitting, now: number): Countdown {
  const ms = left(sitting, now);
  const { at = Infinity, percent = 100 } = sitting.due ?? {};
  if (percent === 100 || at - now >= ms) {
    return { ms, phase: "attempt", percent };
  }
  if (at > now) {
    return { ms: at - now, phase: "due", percent };
  }
  return { ms: percent === 0 ? 0 : ms, phase: "late", percent };
}
