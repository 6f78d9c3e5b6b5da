/**
 * The workshop that somebody is in, as the server has it: their own version of
 * each exercise, from the release that the workshop began with, and what may be
 * opened. Pages that no workshop's list has led to ask the server nothing.
 */

import { signal } from "@preact/signals";
import type { Json } from "../../core/json.ts";
import { parseRecording, type Recording } from "../../core/recording.ts";
import { at } from "../site.ts";
import { read, write } from "../storage.ts";
import { loadLabs } from "./labs.ts";

/** Set by the links of a workshop's list. */
const INSIDE = "class";
/** Longer than this nobody waits for the server before the page goes on without it. */
const PATIENCE_MS = 3_000;

/** An exercise as it is for a learner. */
export interface Assigned {
  /** SHA-256 of the lab that it runs in. */
  readonly lab: string;
  readonly seed: number;
  readonly sha256: string;
  readonly spec: Json;
  /** HTML. */
  readonly task: string;
  readonly explain: string;
  readonly hints: boolean;
  readonly solutions: boolean;
  /** Absent while solutions are closed. */
  readonly solution?: string;
}

/** A run that the server has heard of. */
export interface Elsewhere {
  readonly run: string;
  /** This browser wrote it. */
  readonly here: boolean;
  /** It was handed in. */
  readonly over: boolean;
  /** Seconds since the server heard of it. */
  readonly age: number;
  readonly recording: Recording;
}

/** What the workshop lets its learners open. */
export const allowed = signal({ hints: true, solutions: true });

/** inRoom tells whether this page belongs to a workshop. */
export function inRoom(): boolean {
  if (new URLSearchParams(location.search).get("class") !== null) {
    write(INSIDE, "1");
  }
  return read(INSIDE) === "1";
}

/** leaveRoom makes this browser nobody's in particular again. */
export function leaveRoom(): void {
  write(INSIDE, "");
  write("learner", "");
}

/** assigned gives the learner's own exercise; null where the workshop has none, or the server does not answer. */
export async function assigned(id: string): Promise<Assigned | null> {
  const exercise = await ask<Assigned>(`/api/v1/class/exercises/${id}`);
  if (exercise !== null) {
    allowed.value = { hints: exercise.hints, solutions: exercise.solutions };
  }
  return exercise;
}

/** lastRun gives the run of an exercise that the learner was last at, on whatever device; null if there is none. */
export function lastRun(id: string): Promise<Elsewhere | null> {
  return ask<Elsewhere>(`/api/v1/class/work/${id}`);
}

async function ask<T>(path: string): Promise<T | null> {
  if (!inRoom()) {
    return null;
  }
  try {
    const labs = loadLabs(); // the response may name a lab that only the server has
    const response = await fetch(at(path), { signal: AbortSignal.timeout(PATIENCE_MS) });
    const body = response.status === 200 ? ((await response.json()) as T) : null;
    await labs;
    return body;
  } catch {
    return null;
  }
}

/** watched gives the run that an instructor has chosen in the gradebook: /lessons/NAME/?watch=WORKSHOP/RUN. Null on any other page, or if it does not arrive. */
export async function watched(): Promise<Recording | null> {
  const [, workshop, run] = /^([a-z0-9]+)\/([a-z0-9]+)$/.exec(new URLSearchParams(location.search).get("watch") ?? "") ?? [];
  if (workshop === undefined || run === undefined) {
    return null;
  }
  try {
    const [response] = await Promise.all([fetch(at(`/class/w/${workshop}/runs/${run}`)), loadLabs()]);
    return response.ok && !response.redirected ? parseRecording(await response.text()) : null;
  } catch {
    return null;
  }
}
