/**
 * Runs that the browser keeps, so that nobody loses one to a reload, to the
 * Back button or to a tab that died. Each page that runs a world has an entry
 * of its own, so two tabs never write over each other's run.
 *
 * A browser holds some five million characters for a site. When they are full
 * copies of sent workshop work go first, then the run that was left longest ago;
 * nothing else is ever given up.
 */

import { checkRecording, parseRecording, type Recording } from "../../core/recording.ts";

/** A run that was left for another one, and can be gone back to. */
export interface Branch {
  /** Counts from 1 in the order in which runs began. */
  readonly id: number;
  /** Where it left the run before it, in microseconds; 0 for the first. */
  readonly from: number;
  readonly recording: Recording;
}

/** A run as it was left, with those that it came from. */
export interface KeptRun {
  /** Milliseconds since 1970. */
  readonly saved: number;
  readonly run: Branch;
  readonly branches: readonly Branch[];
  /** What was typed and not yet entered. */
  readonly draft: string;
  /** Its exercise has come to a verdict. */
  readonly over: boolean;
  /** Unsaved text in the editors of the run and its branches; absent if there is none. */
  readonly edits?: Edits;
}

export type Edits = Readonly<Record<string, string>>;

/** What a run is kept in: localStorage, or a Map in tests. */
export type Shelf = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

/** The version of an entry's own layout. */
const VERSION = 1;
const PREFIX = "quorumlab.";
const RUNS = `${PREFIX}run.`;
/** The first release kept recordings alone, the last of a place. */
const RECORDINGS = `${PREFIX}recording.`;
/** Starts the names, after PREFIX, of the copies of work that a workshop server has confirmed. */
export const COPIES = "class.sent.";
/** More than this of one place are of tabs long closed. */
const MAX_OF_A_PLACE = 3;

/** writeRun is an entry's text; its time comes first, to be read without the rest. */
export function writeRun({ saved, run, branches, draft, over, edits }: KeptRun): string {
  return JSON.stringify({ version: VERSION, saved, run, branches, draft, over, ...editsOf(edits) });
}

/** readRun takes an entry's text, or a recording alone; null if it cannot be understood. Of its branches those are left out that cannot. */
export function readRun(text: string): KeptRun | null {
  try {
    const kept = JSON.parse(text) as Partial<KeptRun> & { readonly version?: number };
    if (kept.version === undefined) {
      return { saved: 0, run: { id: 1, from: 0, recording: parseRecording(text) }, branches: [], draft: "", over: false };
    }
    const run = branchOf(kept.run);
    if (kept.version !== VERSION || run === null) {
      return null;
    }
    const branches = Array.isArray(kept.branches) ? kept.branches.map(branchOf).filter((branch) => branch !== null) : [];
    return { saved: Number(kept.saved) || 0, run, branches, draft: typeof kept.draft === "string" ? kept.draft : "", over: kept.over === true, ...editsOf(kept.edits) };
  } catch {
    return null;
  }
}

function editsOf(value: unknown): { edits?: Edits } {
  const texts = Object.entries(typeof value === "object" ? (value ?? {}) : {}).filter(([, text]) => typeof text === "string");
  return texts.length === 0 ? {} : { edits: Object.fromEntries(texts) };
}

function branchOf(value: unknown): Branch | null {
  try {
    const { id, from, recording } = value as Branch;
    return Number.isInteger(id) && id > 0 && from >= 0 ? { id, from, recording: checkRecording(recording) } : null;
  } catch {
    return null;
  }
}

/** entryOf is the name of an entry that no other page uses. */
export function entryOf(place: string, now: number): string {
  const chance = Math.floor(Math.random() * 36 ** 4);
  return `${RUNS}${place}.${now.toString(36)}${chance.toString(36).padStart(4, "0")}`;
}

/** newest is the name of the entry that was written last for a place; null if there is none. */
export function newest(shelf: Shelf, place: string): string | null {
  const old = `${RECORDINGS}${place}`;
  return entriesOf(shelf, place).at(-1)?.name ?? ((shelf.getItem(old) ?? "") === "" ? null : old);
}

/** A run that was kept, and the name of its entry. */
export interface Found {
  readonly name: string;
  readonly kept: KeptRun;
}

/** Returns the latest readable run of a place that is accepted, or null. */
export function latestRun(shelf: Shelf, place: string, accepts: (kept: KeptRun) => boolean): Found | null {
  const newestFirst = entriesOf(shelf, place).map(({ name }) => name).reverse();
  for (const name of [...newestFirst, `${RECORDINGS}${place}`]) {
    const kept = readRun(shelf.getItem(name) ?? "");
    if (kept !== null && accepts(kept)) {
      return { name, kept };
    }
  }
  return null;
}

/** keep writes an entry, and lets the oldest runs go if there is no room; false if it is too large all the same. */
export function keep(shelf: Shelf, place: string, name: string, text: string): boolean {
  const others = entriesOf(shelf, place).filter((entry) => entry.name !== name);
  others.slice(0, Math.max(0, others.length + 1 - MAX_OF_A_PLACE)).forEach((entry) => shelf.removeItem(entry.name));
  for (;;) {
    try {
      shelf.setItem(name, text);
      return true;
    } catch {
      if (!makeRoom(shelf, name)) {
        return false;
      }
    }
  }
}

/** Removes the largest copy of sent work. Returns false if there is none. */
export function dropCopy(shelf: Shelf): boolean {
  const sizeOf = (name: string): number => shelf.getItem(name)?.length ?? 0;
  const [copy] = names(shelf, PREFIX + COPIES).sort((a, b) => sizeOf(b) - sizeOf(a));
  if (copy !== undefined) {
    shelf.removeItem(copy);
  }
  return copy !== undefined;
}

/** Removes a copy of sent work, or else the run that was left longest ago, except one. Returns false if there is none. */
export function makeRoom(shelf: Shelf, but = ""): boolean {
  if (dropCopy(shelf)) {
    return true;
  }
  const [oldest] = names(shelf, PREFIX)
    .filter((name) => name !== but && (name.startsWith(RUNS) || name.startsWith(RECORDINGS)) && shelf.getItem(name) !== "")
    .map((name) => ({ name, saved: savedAt(shelf, name) }))
    .sort((a, b) => a.saved - b.saved);
  if (oldest !== undefined) {
    shelf.removeItem(oldest.name);
  }
  return oldest !== undefined;
}

/** entriesOf are those of a place, the newest last. */
function entriesOf(shelf: Shelf, place: string): { readonly name: string; readonly saved: number }[] {
  const prefix = `${RUNS}${place}.`;
  return names(shelf, prefix)
    .filter((name) => !name.slice(prefix.length).includes("."))
    .map((name) => ({ name, saved: savedAt(shelf, name) }))
    .sort((a, b) => a.saved - b.saved);
}

function names(shelf: Shelf, prefix: string): string[] {
  return Array.from({ length: shelf.length }, (_, i) => shelf.key(i) ?? "").filter((name) => name.startsWith(prefix));
}

function savedAt(shelf: Shelf, name: string): number {
  return Number(/^\{"version":\d+,"saved":(\d+)/.exec((shelf.getItem(name) ?? "").slice(0, 64))?.[1] ?? 0);
}
