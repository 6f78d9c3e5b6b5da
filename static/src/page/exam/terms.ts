/** What a learner must know before they use an exam attempt. */

import type { ExamStatus } from "../class/status.ts";
import { strings } from "../strings.ts";

const MINUTE_MS = 60_000;

export interface Terms {
  readonly text: string;
  /** Attempts are limited, or this one would be shorter or worth less than usual. */
  readonly limiting: boolean;
}

/** Describes an attempt that starts now. Minutes are rounded down, so that they never promise too much. */
export function termsOf(status: ExamStatus): Terms {
  const { minutes, attemptsLeft, closesInMs = Infinity, dueInMs = Infinity, latePercent = 100 } = status;
  const short = closesInMs < minutes * MINUTE_MS;
  const late = latePercent < 100 && dueInMs < Math.min(closesInMs, minutes * MINUTE_MS);
  const sentences: string[] = [];
  if (late && dueInMs > 0) {
    sentences.push(strings.examLateAfter(Math.floor(dueInMs / MINUTE_MS), minutes, latePercent));
  } else {
    const closing = strings.examCutShort(Math.floor(closesInMs / MINUTE_MS), minutes);
    sentences.push(short ? closing : strings.examBeginNote(minutes), ...(late ? [strings.examLate(latePercent)] : []));
  }
  if (late && dueInMs > 0 && short && latePercent > 0) {
    sentences.push(strings.examClosesIn(Math.floor(closesInMs / MINUTE_MS)));
  }
  if (attemptsLeft !== undefined) {
    sentences.push(strings.examAttemptsLeft(attemptsLeft));
  }
  return { text: sentences.join(" "), limiting: short || late || attemptsLeft !== undefined };
}
