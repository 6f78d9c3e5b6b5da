/**
 * Decides which run a page shows, and which others it lists. These functions read nothing but their arguments, so the
 * page of a run and the home page always agree.
 */

import { canonicalJson, type Json } from "../../core/json.ts";
import { type Recording, sameWorld } from "../../core/recording.ts";
import { isUntouched } from "./places.ts";
import type { Found, KeptRun } from "./store.ts";

/** Who opens a page. */
export interface Visitor {
  /** Selects the stored runs that were made on this kind of page. */
  readonly accepts: (kept: KeptRun) => boolean;
  /** The course ID, or "" without one. */
  readonly learner: string;
  /** The seed that the course ID gives the page's exercise. It identifies runs that were stored without an ID. */
  readonly seed?: number;
  /** A course ID or a workshop gives the page's exercise its seed, and grades no attempt with another one. */
  readonly isAssigned?: boolean;
}

/** The visitor of a page that is not part of a course, such as the sandbox. */
export const anybody: Visitor = { accepts: () => true, learner: "" };

/** How a page was reached. */
export interface Address {
  /** The run in the address's fragment, or in a file that the learner has opened. */
  readonly link?: Recording;
  /** The link is a row of a layout that this browser has just tested. */
  readonly measuredHere?: boolean;
  /** How many lines the address asks the page to type, as a demo does. */
  readonly scriptLines?: number;
  /** The learner has reloaded the page, or returned to it with Back. */
  readonly returning: boolean;
  /** The name of the entry that this tab had on the page; "" if it had a fresh run, with nothing to store. */
  readonly tab: string | null;
}

export type Opening =
  | { readonly is: "link"; readonly own: boolean }
  | { readonly is: "stored"; readonly found: Found }
  | { readonly is: "fresh" };

/** Returns what a page begins with. `stored` has the entries of the page's place, the newest first. */
export function chooseRun(address: Address, visitor: Visitor, stored: readonly Found[]): Opening {
  const { link, returning, scriptLines = 0 } = address;
  if (link !== undefined) {
    const measured = address.measuredHere === true && link.exercise === undefined;
    // An attempt that nobody has typed into has no work to take credit for.
    const isFreshStart = isUntouched(link) && (!visitor.isAssigned || link.seed === visitor.seed);
    return { is: "link", own: measured || isFreshStart || wasMadeHere(link, visitor, stored) };
  }
  if (returning && address.tab === "") {
    return { is: "fresh" };
  }
  const pointed = stored.find(({ name }) => name === address.tab);
  if (returning && pointed?.kept.received !== undefined && isOf(visitor, pointed.kept)) {
    return { is: "stored", found: pointed };
  }
  const found = latestOwnRun(address.tab, visitor, stored);
  if (found === null || isEmpty(found.kept)) {
    return { is: "fresh" };
  }
  // Nothing would type the rest of a script that was cut short.
  const scriptIsCut = countLines(found.kept.run.recording) < scriptLines;
  const hasEnded = found.kept.over || scriptLines > 0;
  return scriptIsCut || (hasEnded && !returning) ? { is: "fresh" } : { is: "stored", found };
}

/** Returns the learner's run in this tab, or else their newest one. It may have ended, or be empty. */
export function latestOwnRun(tab: string | null, visitor: Visitor, stored: readonly Found[]): Found | null {
  const own = ownRuns(visitor, stored);
  return own.find(({ name }) => name === tab) ?? withoutRepeats(own)[0] ?? null;
}

/** Returns the entries that the Runs list offers. */
export function listedRuns(visitor: Visitor, stored: readonly Found[]): Found[] {
  const belongs = (kept: KeptRun): boolean => kept.received !== undefined || visitor.accepts(kept);
  return withoutRepeats(stored.filter(({ kept }) => isOf(visitor, kept) && belongs(kept) && !isEmpty(kept)));
}

/** Reports whether a run from a link or a file is a part of one that the learner made in this browser. */
function wasMadeHere(recording: Recording, visitor: Visitor, stored: readonly Found[]): boolean {
  const runs = ownRuns(visitor, stored).flatMap(({ kept }) => [kept.run, ...kept.branches]);
  return runs.some((run) => continues(run.recording, recording));
}

/** Reports whether an entry has every input and every result of another one, so that the other adds nothing. */
export function covers(kept: KeptRun, other: KeptRun): boolean {
  const sameOwner = (other.learner ?? kept.learner) === kept.learner && other.received?.from === kept.received?.from;
  const runs = [kept.run, ...kept.branches];
  const isCovered = ({ recording, result }: KeptRun["run"]): boolean =>
    runs.some((run) => continues(run.recording, recording) && (result ?? run.result) === run.result);
  return sameOwner && [other.run, ...other.branches].every(isCovered);
}

/** Starting over stores an empty entry, so that the run before it is no longer the newest. */
export function isEmpty({ run, branches, draft, received }: KeptRun): boolean {
  return isUntouched(run.recording) && branches.length === 0 && draft === "" && received === undefined;
}

function ownRuns(visitor: Visitor, stored: readonly Found[]): Found[] {
  return stored.filter(({ kept }) => kept.received === undefined && isOf(visitor, kept) && visitor.accepts(kept));
}

function isOf({ learner, seed }: Visitor, kept: KeptRun): boolean {
  if (kept.learner !== undefined) {
    return kept.learner === learner;
  }
  return seed === undefined || kept.run.recording.seed === seed;
}

/** A tab that was left open stores its run again, although another tab has continued it. */
function withoutRepeats(stored: readonly Found[]): Found[] {
  const isRepeat = ({ kept }: Found, at: number): boolean => {
    // Of two equal entries, the newer one stays.
    const replaces = (other: Found, i: number): boolean =>
      i !== at && covers(other.kept, kept) && (i < at || !covers(kept, other.kept));
    return !isEmpty(kept) && stored.some(replaces);
  };
  return stored.filter((found, at) => !isRepeat(found, at));
}

function continues(longer: Recording, shorter: Recording): boolean {
  const { inputs } = shorter;
  // The ticks tell most runs apart, and cost much less than the text of an exercise.
  const sameTicks = inputs.every(([tick], i) => tick === longer.inputs[i]?.[0]);
  if (!sameTicks || longer.seed !== shorter.seed || longer.lab !== shorter.lab) {
    return false;
  }
  const textOf = (part: Recording["inputs"]): string => canonicalJson(part as unknown as Json);
  return sameWorld(longer.world, shorter.world) && textOf(inputs) === textOf(longer.inputs.slice(0, inputs.length));
}

export function countLines({ inputs }: Recording): number {
  return inputs.filter(([, { type }]) => type === "line").length;
}
