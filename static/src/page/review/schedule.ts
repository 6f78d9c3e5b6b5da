/** When a missed item comes back. Times are milliseconds since 1970, and days are the learner's calendar days. */

/** The days until each review. An item retires after the last one, and a miss starts over. */
export const INTERVALS: readonly number[] = [1, 3, 7, 21];

/** An answer that was seen this recently is not recalled, so nothing is due sooner, even across midnight. */
const FRESH_MS = 4 * 3_600_000;

/** The learner's record for one question or exercise. */
export interface Answer {
  /** Whether the latest answer was right, and when it was given. */
  readonly right: boolean;
  readonly at: number;
  /** The time of the latest miss, or 0 if there was none. It never decreases, so that merges prefer the newer miss. */
  readonly missed: number;
  /** The reviews that were passed since that miss. */
  readonly passes: number;
  /** 0 if the item was never missed, or has retired. */
  readonly due: number;
}

/** A miss from a release that stored no dates. It is due, and older than every dated miss. */
export const UNDATED: Answer = { right: false, at: 1, missed: 1, passes: 0, due: 1 };

/** Returns the record after an answer. A right answer advances the schedule only if the item was due. */
export function answered(before: Answer | undefined, right: boolean, now: number): Answer {
  const { missed = 0, passes = 0, due = 0 } = before ?? {};
  if (!right) {
    return { right, at: now, missed: Math.max(now, missed + 1), passes: 0, due: dueAfter(0, now) };
  }
  if (before !== undefined && isDue(before, now)) {
    return { right, at: now, missed, passes: passes + 1, due: dueAfter(passes + 1, now) };
  }
  return { right, at: now, missed, passes, due: due && Math.max(due, now + FRESH_MS) };
}

function dueAfter(passes: number, now: number): number {
  const days = INTERVALS[passes];
  return days === undefined ? 0 : Math.max(startOfDay(now, days), now + FRESH_MS);
}

/** Returns the start of the day that is some days after a time. */
export function startOfDay(time: number, days = 0): number {
  const date = new Date(time);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
}

/** An answer from the future comes from a wrong clock. It is due, because its date might never arrive. */
export function isDue({ at, due }: Answer, now: number): boolean {
  return due > 0 && (due <= now || at > now + FRESH_MS);
}
