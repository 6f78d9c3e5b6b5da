/** Maps incident numbers to incidents, exactly as internal/course/exercises/numbers.go does. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

/** A number with ten digits belongs to the series that its first digit names. */
const SERIES_SIZE = 1_000_000_000;
/** The keys that the first series lacks. Released numbers must not select them. */
const ADDED_IN_SERIES = new Map([["members-restored-separately", 2]]);
export const FIRST_SERIES = [1, SERIES_SIZE - 1] as const;
export const LATER_SERIES = [2 * SERIES_SIZE, (Math.max(...ADDED_IN_SERIES.values()) + 1) * SERIES_SIZE - 1] as const;

export const LEVELS = ["easy", "medium", "hard"] as const;
export type Level = (typeof LEVELS)[number];

export const exerciseId = (level: Level): string => `on-call-${level}`;

export const levelOf = (number: number): Level => LEVELS[(number - 1) % LEVELS.length] as Level;

/** Returns null unless the text is an incident number. */
export function parseNumber(text: string): number | null {
  const number = Number(/^#?(\d+)$/.exec(text.trim())?.[1]);
  return [FIRST_SERIES, LATER_SERIES].some(([first, last]) => number >= first && number <= last) ? number : null;
}

const firstNumberOf = (key: string): number => (ADDED_IN_SERIES.get(key) ?? 0) * SERIES_SIZE;

/** Returns the index of a number's variant. Each variant's key is the IDs of its causes, joined by "+". */
export function pickVariant(keys: readonly string[], number: number): number {
  const reached = Math.max(number, Math.min(...keys.map(firstNumberOf)));
  const winner = [...new Set(keys)]
    .filter((key) => firstNumberOf(key) <= reached)
    .map((key) => ({ key, hash: bytesToHex(sha256(utf8ToBytes(`${number}\n${key}`))) }))
    .reduce((best, other) => (other.hash > best.hash ? other : best));
  const candidates = keys.flatMap((key, i) => (key === winner.key ? [i] : []));
  return candidates[Number.parseInt(winner.hash.slice(-8), 16) % candidates.length] as number;
}

/** Returns a random number for the wanted key. Its series has all keys, so the number does not reveal the cause. */
export function numberFor(level: Level, keys: readonly string[], wanted: string, random = Math.random): number {
  if (!keys.includes(wanted)) {
    throw new RangeError(`no ${level} incident has the cause ${wanted}`);
  }
  const rounds = Math.ceil(Math.max(...keys.map(firstNumberOf)) / LEVELS.length) + Math.floor(random() * 333_000);
  let number = rounds * LEVELS.length + LEVELS.indexOf(level) + 1;
  while (keys[pickVariant(keys, number)] !== wanted) {
    number += LEVELS.length;
  }
  return number;
}
