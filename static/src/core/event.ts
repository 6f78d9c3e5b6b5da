/** The events that leave the simulation, and their decoder. lab/event declares them. */

import type { Event } from "./event-types.ts";

export type * from "./event-types.ts";

export type EventType = Event["type"];

/** The event of one type: `EventOf<"send">`. */
export type EventOf<Type extends EventType> = Extract<Event, { type: Type }>;

const decoder = new TextDecoder();

/**
 * decodeEvents reads lines (each ended by "\n") as a host has emitted them.
 * One decode and one parse serve all of them: that is several times cheaper
 * than line by line. The lines come from lab.wasm and are trusted to be JSON.
 */
export function decodeEvents(lines: Uint8Array): Event[] {
  if (lines.length === 0) {
    return [];
  }
  const text = decoder.decode(lines.subarray(0, lines.length - 1));
  return JSON.parse(`[${text.replaceAll("\n", ",")}]`) as Event[];
}
