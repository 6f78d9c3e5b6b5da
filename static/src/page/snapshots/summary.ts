import type { ImportEvent } from "../../core/event.ts";
import { text } from "../strings/snapshots.ts";

/** Between the two files in docs/measurements.md, of which one is restored in seconds and the other is not. */
const SLOW_REVISIONS = 100_000;

/** Says what a snapshot contains, and what to expect of its restore. */
export function summaryOf({ state, keys = 0, rev = 0, n = 0, entries = 0 }: ImportEvent): string {
  const contents = state === "unreadable" ? [] : [text.contents(keys, rev, n)];
  return [...contents, ...(entries >= SLOW_REVISIONS ? [text.slow(entries)] : []), text.states[state]].join(" ");
}
