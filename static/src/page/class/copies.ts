/**
 * Copies of the uploads that the server has confirmed, in case it is restored from an older backup; see resend.ts.
 * They are the first thing to go when the browser's storage is full.
 */

import { COPIES } from "../runs/store.ts";
import { names, read, readJson, remove, writeIfRoom } from "../storage.ts";
import { stored, type Upload } from "./upload.ts";

/** A fifth of what browsers allow a site. */
export const MAX_CHARACTERS = 1_000_000;
/** The server checks at most 500 receipts at a time. */
export const MAX_COPIES = 300;

export type Copy = Upload & { readonly receipt: string };

const inputsOf = (upload: Upload | null): number => (upload?.kind === "work" ? upload.body.recording.inputs.length : 0);

/** Returns the copies of one learner, or of all, the oldest first. */
export function copies(learner?: string): Copy[] {
  return names(COPIES)
    .flatMap((name) => readJson<Copy>(name) ?? [])
    .filter((copy) => learner === undefined || copy.learner === learner)
    .sort((a, b) => a.queued - b.queued);
}

export function forgetCopy({ id }: Copy): void {
  remove(COPIES + id);
}

/** Stores a copy if there is room. It replaces the previous copy of the same draft or run. */
export function keepCopy(upload: Upload, receipt: string): void {
  if (upload.kind === "exam" && upload.receipt) {
    return; // if staff have reopened the attempt, the server ignores its end and would report it lost forever
  }
  let copy: Copy = { ...upload, receipt };
  if (copy.kind === "work") {
    // The server may have stored the run under another ID.
    const { run, superseded = false } = stored.get(upload.id) ?? copy.body;
    copy = { ...copy, id: run, body: { ...copy.body, run, superseded, have: 0, take: !superseded } };
  }
  const text = JSON.stringify(copy);
  if (inputsOf(readJson<Copy>(COPIES + copy.id)) <= inputsOf(copy) && text.length <= MAX_CHARACTERS / 2) {
    writeIfRoom(COPIES + copy.id, text);
    trim();
  }
}

/** Gives up saved inputs before submissions and drafts, and the oldest first. */
function trim(): void {
  const sizeOf = (name: string): number => read(name)?.length ?? 0;
  const all = names(COPIES);
  let count = all.length;
  let characters = all.reduce((sum, name) => sum + sizeOf(name), 0);
  const fits = (): boolean => count <= MAX_COPIES && characters <= MAX_CHARACTERS;
  const expendable = fits() ? [] : copies().sort((a, b) => Number(b.kind === "work") - Number(a.kind === "work"));
  for (const copy of expendable) {
    if (!fits()) {
      count--;
      characters -= sizeOf(COPIES + copy.id);
      forgetCopy(copy);
    }
  }
}
