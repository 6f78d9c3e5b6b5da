/** The sentence that sums up a run in the Share dialog. */

import { type Reign, tell } from "../../core/chronicle.ts";
import type { Verdict } from "../../core/state.ts";
import { strings } from "../strings.ts";

/**
 * Returns the sentence, and the instant up to which it describes the run. A graded run is described as on its result
 * card: up to the result, and with the grader's time, which does not count a leader that has lost its quorum.
 */
export function storyOf(reigns: readonly Reign[], now: number, verdict: Verdict | null): { text: string; end: number } {
  const end = verdict?.at ?? now;
  const { parts, withoutMicros } = tell(reigns, end);
  const led = parts.filter(({ leader }) => leader !== "");
  const leaders = new Set(led.flatMap(({ leader }) => leader.split(", ")));
  const terms = new Set(led.map(({ term }) => term));
  const seconds = verdict === null ? withoutMicros / 1e6 : verdict.unavailableMs / 1000;
  const without = seconds === 0 ? "" : strings.secondsText(seconds);
  return { text: strings.shareStory(leaders.size, terms.size, without), end };
}
