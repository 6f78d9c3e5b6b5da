/**
 * Nine in ten events are about single messages, which only matter for looking back. A restored run therefore starts
 * with an outline that omits them, and the page gets the whole past afterwards.
 */

import { joined } from "../../core/globals.ts";

const NEWLINE = 10;
const COMMA = 44;
/** What follows the time in an event about a message. */
const TRAFFIC = ["send", "deliver"].map((type) => new TextEncoder().encode(`,"type":"${type}"`));
/** A batch takes the page a few milliseconds. */
const BATCH_BYTES = 128 << 10;

/** Returns the events without messages, except for the last part, which has those that are still on their way. */
export function outlineOf(past: readonly Uint8Array[]): Uint8Array {
  return joined(past.map((part, i) => (i < past.length - 1 ? withoutTraffic(part) : part)));
}

function withoutTraffic(lines: Uint8Array): Uint8Array {
  const kept: Uint8Array[] = [];
  for (let start = 0; start < lines.length;) {
    const end = lines.indexOf(NEWLINE, start) + 1 || lines.length;
    if (!isTraffic(lines, lines.indexOf(COMMA, start))) {
      kept.push(lines.subarray(start, end));
    }
    start = end;
  }
  return joined(kept);
}

function isTraffic(lines: Uint8Array, at: number): boolean {
  for (const type of TRAFFIC) {
    let same = 0;
    while (same < type.length && lines[at + same] === type[same]) {
      same++;
    }
    if (same === type.length) {
      return true;
    }
  }
  return false;
}

/** Splits events into batches of whole lines. */
export function batchesOf(past: readonly Uint8Array[]): Uint8Array[] {
  const batches: Uint8Array[] = [];
  for (const part of past) {
    for (let start = 0; start < part.length;) {
      const end = part.indexOf(NEWLINE, start + BATCH_BYTES) + 1 || part.length;
      batches.push(part.subarray(start, end));
      start = end;
    }
  }
  return batches;
}
