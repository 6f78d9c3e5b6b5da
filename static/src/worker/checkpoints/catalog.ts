/** Which stored checkpoints a recording can use, and which ones to evict. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { canonicalJson, type Json } from "../../core/json.ts";
import { bootJson, type Recording } from "../../core/recording.ts";

/** What is known of a checkpoint without reading it. `prefix` and `ticks` identify it. */
export interface Entry {
  /** A hash of the lab, the world, the seed and the inputs so far. */
  readonly prefix: string;
  readonly ticks: number;
  /** Shared by the checkpoints of a run and of its branches. */
  readonly run: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  readonly bytes: number;
}

export interface Candidate {
  readonly entry: Entry;
  /** How many of the recording's inputs it contains. */
  readonly inputs: number;
}

/** The `run` of the checkpoints that were saved for steps of a lesson before the learner reached them. */
export const PREPARED_RUN = "prepared";

const MAX_PER_RECORDING = 20;
/** The latest checkpoint of so many runs is evicted last, because it makes a reload fast. An exam has one per task. */
const PROTECTED_RUNS = 16;
const MAX_AGE_MS = 7 * 24 * 3600 * 1000;

/** Returns the prefix before each input of a recording, and after the last one. */
export function prefixesOf({ lab, world, seed, inputs }: Recording): string[] {
  const hash = sha256.create().update(utf8ToBytes(`${lab} ${bootJson(world, seed)}\n`));
  const digest = (): string => bytesToHex(hash.clone().digest());
  const prefixes = [digest()];
  for (const [tick, input] of inputs) {
    hash.update(utf8ToBytes(`${tick} ${canonicalJson(input as Json)}\n`));
    prefixes.push(digest());
  }
  return prefixes;
}

/** Returns the checkpoints that a replay of a recording passes, the latest first. */
export function candidatesOf(entries: readonly Entry[], recording: Recording): Candidate[] {
  const inputsOf = new Map(prefixesOf(recording).map((prefix, inputs) => [prefix, inputs]));
  return entries
    .map((entry) => ({ entry, inputs: inputsOf.get(entry.prefix) ?? -1 }))
    .filter(({ entry, inputs }) => inputs >= 0 && entry.ticks <= (recording.inputs[inputs]?.[0] ?? Infinity))
    .filter(({ entry }) => entry.ticks <= recording.ticks)
    .sort((a, b) => b.entry.ticks - a.entry.ticks || b.inputs - a.inputs);
}

/**
 * Returns the entries to remove, so that the rest takes at most `budget` bytes. The checkpoints of `current` are
 * thinned out evenly, so that a branch from any instant has one nearby.
 */
export function toEvict(entries: readonly Entry[], current: Recording, budget: number, now: number): Entry[] {
  let kept = entries.filter(({ savedAt }) => now - savedAt < MAX_AGE_MS).sort((a, b) => b.savedAt - a.savedAt);
  const own = candidatesOf(kept, current).map(({ entry }) => entry);
  const latest = kept
    .filter((entry, i) => kept.findIndex(({ run }) => run === entry.run) === i)
    .slice(0, PROTECTED_RUNS);
  while (kept.length > 0) {
    const tooLarge = kept.reduce((sum, { bytes }) => sum + bytes, 0) > budget;
    if (!tooLarge && own.length <= MAX_PER_RECORDING) {
      break;
    }
    const other = tooLarge ? kept.findLast((entry) => !own.includes(entry) && !latest.includes(entry)) : undefined;
    const victim = other ?? (own.length > 1 ? own.splice(mostRedundant(own), 1)[0] : kept.at(-1));
    kept = kept.filter((entry) => entry !== victim);
  }
  return entries.filter((entry) => !kept.includes(entry));
}

/** Returns the index whose removal leaves the smallest gap. The first entry is the latest, and always stays. */
function mostRedundant(own: readonly Entry[]): number {
  const gaps = own.map((_, i) => (own[i - 1]?.ticks ?? Infinity) - (own[i + 1]?.ticks ?? 0));
  return gaps.indexOf(Math.min(...gaps));
}
