/**
 * Unsaved text in editors. It is stored in the entry of its run (store.ts), so it is separate for each tab and each
 * workshop member, and is removed with the run. It is never part of a recording.
 */

import { type Recording, TICK_MICROS } from "../../core/recording.ts";
import type { Editing } from "../../core/state.ts";
import { names, read, write } from "../storage.ts";
import { readRun, writeRun } from "./store.ts";

/** Changes whenever drafts are erased, which tells open pages to drop their copies. */
const ERASED = "drafts.erased";

/** What an editor needs of keeper.ts. An ID comes from `editId`. */
export interface Drafts {
  editorDraft(id: string): string | undefined;
  /** Null removes the draft. */
  setEditorDraft(id: string, text: string | null): void;
  /** Saves now, and reports whether a reload would bring the drafts back. */
  save(): boolean;
}

/** Identifies one use of an editor by everything that led to it, so that no other run or file has the same ID. */
export function editId({ lab, world, seed, inputs }: Recording, session: number, { since, path }: Editing): string {
  const before = JSON.stringify([lab, world, seed, inputs.filter(([tick]) => tick * TICK_MICROS < since)]);
  let hash = 0x811c9dc5; // FNV-1a
  for (let i = 0; i < before.length; i++) {
    hash = Math.imul(hash ^ before.charCodeAt(i), 0x01000193);
  }
  return `${hash >>> 0} ${session} ${since} ${path}`;
}

export function lastErasure(): string | null {
  return read(ERASED);
}

/** Removes the drafts of all runs in this browser, and keeps the runs. */
export function eraseDrafts(): void {
  for (const name of names("run.")) {
    const kept = readRun(read(name) ?? "");
    if (kept?.edits !== undefined) {
      write(name, writeRun({ ...kept, edits: {} }));
    }
  }
  write(ERASED, String(Math.random()));
}
