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
  /** When it began, in milliseconds since 1970. Absent in what earlier releases stored. */
  readonly began?: number;
  /** Absent until its exercise has a verdict. */
  readonly result?: Result;
}

const RESULTS = ["passed", "failed", "revealed"] as const;
export type Result = (typeof RESULTS)[number];

/** Marks a run that the learner did not make in this browser. */
export interface Received {
  readonly from: "link" | "file";
  /** How many inputs it came with. */
  readonly inputs: number;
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
  /** The course ID of the person who made it. Absent in what earlier releases stored. */
  readonly learner?: string;
  readonly received?: Received;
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

/** writeRun is an entry's text; its time comes first, to be read without the rest. */
export function writeRun({ saved, run, branches, draft, over, edits, learner, received }: KeptRun): string {
  return JSON.stringify({ version: VERSION, saved, run, branches, draft, over, ...editsOf(edits), learner, received });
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
    return { saved: Number(kept.saved) || 0, run, branches, draft: typeof kept.draft === "string" ? kept.draft : "", over: kept.over === true, ...editsOf(kept.edits), ...ownerOf(kept) };
  } catch {
    return null;
  }
}

function editsOf(value: unknown): { edits?: Edits } {
  const texts = Object.entries(typeof value === "object" ? (value ?? {}) : {}).filter(([, text]) => typeof text === "string");
  return texts.length === 0 ? {} : { edits: Object.fromEntries(texts) };
}

function ownerOf({ learner, received }: Partial<KeptRun>): Pick<KeptRun, "learner" | "received"> {
  return {
    ...(typeof learner === "string" && { learner }),
    ...(received && { received: { from: received.from === "file" ? "file" : "link", inputs: Number(received.inputs) || 0 } }),
  };
}

function branchOf(value: unknown): Branch | null {
  try {
    const { id, from, recording, began, result } = value as Branch;
    const notes = { ...(typeof began === "number" && { began }), ...(result && RESULTS.includes(result) && { result }) };
    return Number.isInteger(id) && id > 0 && from >= 0 ? { id, from, recording: checkRecording(recording), ...notes } : null;
  } catch {
    return null;
  }
}

/** entryOf is the name of an entry that no other page uses. */
export function entryOf(place: string, now: number): string {
  const chance = Math.floor(Math.random() * 36 ** 4);
  return `${RUNS}${place}.${now.toString(36)}${chance.toString(36).padStart(4, "0")}`;
}

/** A run that was kept, and the name of its entry. */
export interface Found {
  readonly name: string;
  readonly kept: KeptRun;
}

/** Returns the readable entries of some places. Those of the first place come first, and within a place the newest. */
export function storedRuns(shelf: Shelf, places: readonly string[]): Found[] {
  return places.flatMap((place) => {
    const prefix = `${RUNS}${place}.`;
    const entries = names(shelf, prefix).filter((name) => !name.slice(prefix.length).includes("."));
    return [...entries.reverse(), `${RECORDINGS}${place}`]
      .map((name) => ({ name, kept: readRun(shelf.getItem(name) ?? "") }))
      .filter((found): found is Found => found.kept !== null)
      .map(({ name, kept }) => ({ name, kept: dated(kept) }))
      .sort((a, b) => b.kept.saved - a.kept.saved);
  });
}

/** Of a run that an earlier release stored, only the time of its entry is known. */
function dated(kept: KeptRun): KeptRun {
  const withTime = (run: Branch): Branch => ({ began: kept.saved, ...run });
  return { ...kept, run: withTime(kept.run), branches: kept.branches.map(withTime) };
}

/** Writes an entry, and removes the oldest runs if there is no room. If it still does not fit, they are put back. */
export function keep(shelf: Shelf, name: string, text: string, mayEvict = true): boolean {
  const removed = new Map<string, string>();
  for (;;) {
    try {
      shelf.setItem(name, text);
      return true;
    } catch {
      const spare = mayEvict ? (largestCopy(shelf) ?? oldestRun(shelf, name)) : undefined;
      if (spare === undefined) {
        removed.forEach((was, other) => shelf.setItem(other, was));
        return false;
      }
      removed.set(spare, shelf.getItem(spare) ?? "");
      shelf.removeItem(spare);
    }
  }
}

/** Removes the largest copy of sent work. Returns false if there is none. */
export function dropCopy(shelf: Shelf): boolean {
  return remove(shelf, largestCopy(shelf));
}

/** Removes a copy of sent work, or else the run that was left longest ago. Returns false if there is none. */
export function makeRoom(shelf: Shelf): boolean {
  return remove(shelf, largestCopy(shelf) ?? oldestRun(shelf, ""));
}

function remove(shelf: Shelf, name: string | undefined): boolean {
  if (name !== undefined) {
    shelf.removeItem(name);
  }
  return name !== undefined;
}

function largestCopy(shelf: Shelf): string | undefined {
  const sizeOf = (name: string): number => shelf.getItem(name)?.length ?? 0;
  return names(shelf, PREFIX + COPIES).sort((a, b) => sizeOf(b) - sizeOf(a))[0];
}

function oldestRun(shelf: Shelf, but: string): string | undefined {
  const [oldest] = names(shelf, PREFIX)
    .filter((name) => name !== but && (name.startsWith(RUNS) || name.startsWith(RECORDINGS)) && shelf.getItem(name) !== "")
    .map((name) => ({ name, saved: savedAt(shelf, name) }))
    .sort((a, b) => a.saved - b.saved);
  return oldest?.name;
}

function names(shelf: Shelf, prefix: string): string[] {
  return Array.from({ length: shelf.length }, (_, i) => shelf.key(i) ?? "").filter((name) => name.startsWith(prefix));
}

function savedAt(shelf: Shelf, name: string): number {
  return Number(/^\{"version":\d+,"saved":(\d+)/.exec((shelf.getItem(name) ?? "").slice(0, 64))?.[1] ?? 0);
}
