/**
 * The format of cmi.suspend_data, which holds at most 4,096 characters: `1.ATTEMPT.KEYS`, with one key for each
 * completed step. A key is a hash of the step's ID, so it stays valid when an updated package adds or moves steps.
 * MaxSteps in server/site/build depends on these lengths.
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import type { TrackStep } from "../course/tracks.ts";

export interface Suspended {
  /** Identifies the LMS's attempt, for which SCORM has no ID. Empty if the LMS has no data. */
  readonly attempt: string;
  readonly done: readonly TrackStep[];
  /** The keys of completed steps that this package does not have. A later one may have them again. */
  readonly others?: string;
}

/** The limit of 4,096, rounded down to whole keys. */
const MAX_LENGTH = 4095;

/** Returns six characters that no LMS needs to escape. */
function shortKey(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes.subarray(0, 6)))
    .slice(0, 6)
    .replaceAll("+", "-")
    .replaceAll("/", "_");
}

function keyOf({ lesson, exercise }: TrackStep): string {
  return shortKey(sha256(utf8ToBytes(exercise === undefined ? `lesson ${lesson}` : `exercise ${exercise}`)));
}

export function newAttempt(): string {
  return shortKey(crypto.getRandomValues(new Uint8Array(6)));
}

export function encode({ attempt, done, others = "" }: Suspended): string {
  return `1.${attempt}.${done.map(keyOf).join("")}${others}`.slice(0, MAX_LENGTH);
}

/** Ignores data in any other format. */
export function decode(text: string, steps: readonly TrackStep[]): Suspended {
  const [, attempt = "", keys = ""] = /^1\.([\w-]{6})\.([\w-]*)/.exec(text) ?? [];
  const unmatched = new Set(keys.match(/.{6}/g));
  const done = steps.filter((step) => unmatched.delete(keyOf(step)));
  return { attempt, done, others: [...unmatched].join("") };
}
