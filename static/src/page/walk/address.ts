/** Names a step of a walkthrough, so that a presenter's followers can derive the same one from their copy of the run. */

import { signal } from "@preact/signals";

export interface Address {
  /** From `idOf`. */
  readonly topic: string;
  /** The steps tell of the run up to this instant, in microseconds. */
  readonly until: number;
  readonly step: number;
}

/** The step that this page shows, or "". */
export const walkShown = signal("");
/** The step that the presenter shows, while this page follows one, or "". */
export const walkPresented = signal("");

export function writeAddress({ topic, until, step }: Address): string {
  return `walk ${topic} ${until} ${step}`;
}

export function readAddress(address: string): Address | null {
  const [, topic, until, step] = /^walk (\S+) (\d+) (\d+)$/.exec(address) ?? [];
  return topic === undefined ? null : { topic, until: Number(until), step: Number(step) };
}

export function isWalk(address: string): boolean {
  return readAddress(address) !== null;
}
