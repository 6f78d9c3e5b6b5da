/**
 * The workshop that somebody is in, as the server has it: their own version of
 * each exercise, from the release that the workshop began with, and what may be
 * opened. Pages that no workshop's list has led to ask the server nothing.
 */

import type { Json } from "../../core/json.ts";
import { parseRecording, type Recording } from "../../core/recording.ts";
import { at } from "../site.ts";
import { strings } from "../strings.ts";
import { impatient, type Reply, request } from "./api.ts";
import { loadLabs } from "./labs.ts";
import { member } from "./member.ts";
import { flush, waiting } from "./outbox.ts";
import { itemOf, status } from "./status.ts";
import { formatTime } from "./times.ts";
import { continues, toldOf } from "./told.ts";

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
  /** Of a runbook: all variants, with the workshop's current checks. */
  readonly variants?: readonly { readonly sha256: string; readonly spec: Json }[];
}

/** A run that the server has heard of. */
export interface Elsewhere {
  readonly run: string;
  /** This browser wrote it. */
  readonly here: boolean;
  /** It was handed in. */
  readonly over: boolean;
  readonly recording: Recording;
}

const assignments = new Map<string, Assigned>();

/** inRoom tells whether this page belongs to a workshop. */
export function inRoom(): boolean {
  return member() !== "";
}

/** Reports whether work on an item goes to the server. An exercise does unless the server says otherwise. */
export function isAssigned(key: string): boolean {
  const unconfirmed = status.value?.received === undefined && !key.startsWith("lesson:");
  return inRoom() && (itemOf(key) !== undefined || assignments.has(key) || unconfirmed);
}

/** Returns what the learner may open in an exercise, and its cost in percent. */
export function allowed(id: string): { hints: boolean; solutions: boolean; hintCost: number; solutionCost: number } {
  const item = itemOf(id);
  const given = item ? status.value : assignments.get(id);
  const rules = { hints: true, solutions: true, hintCost: 0, solutionCost: 0, ...given };
  return { ...rules, solutions: rules.solutions && !item?.solutionWithheld };
}

/** Says what new work on an exercise earns once it is due. It is empty before that. */
export function dueNote(id: string): string {
  const { lateCredit, done } = itemOf(id) ?? {};
  return lateCredit === undefined || done ? "" : strings.pastDue(lateCredit);
}

/** Says when the solution of an exercise becomes available. It is empty if it already is, or never will be. */
export function solutionNote(id: string): string {
  const item = itemOf(id);
  if (!item?.solutionWithheld) {
    return "";
  }
  return item.solutionDue ? strings.solutionAfterDue(formatTime(item.solutionDue)) : strings.solutionAfterPass;
}

/** assigned gives the learner's own exercise; null where the workshop has none, or the server does not answer. */
export async function assigned(id: string): Promise<Assigned | null> {
  if (!inRoom()) {
    return null;
  }
  const known = assignments.get(id) ?? null;
  // The response may name a lab that only the server has.
  const fetched = Promise.all([request<Assigned>(`exercises/${id}`), loadLabs()]).then(([{ body }]) => {
    if (body !== null) {
      assignments.set(id, body);
    }
    return body ?? known;
  });
  return known === null ? fetched : impatient(fetched, known);
}

/** Fetches the learner's next incident, or the one with a number. Any debrief changes the next, so nothing is cached. */
export async function assignedIncident(id: string, number?: number): Promise<Reply<Assigned>> {
  const [reply] = await Promise.all([request<Assigned>(`exercises/${id}${incidentQuery(number)}`), loadLabs()]);
  return reply;
}

const incidentQuery = (number?: number): string => (number === undefined ? "" : `?incident=${number}`);

/** Each exam attempt has different versions of the tasks. */
export function forgetAssignments(): void {
  assignments.clear();
}

/** The server has a solution, but does not give it out. The message says why. */
export class SolutionRefused extends Error {}

/** Fetches a solution, which the server records. Rejects with the server's reason. */
export async function viewSolution(id: string, incident?: number): Promise<string> {
  await flush(); // earlier work must not be charged for it
  const { body, error } = await request<{ solution: string }>(`solutions/${id}${incidentQuery(incident)}`, {});
  if (body === null) {
    throw error?.definite ? new SolutionRefused(error.message) : new Error(error?.message);
  }
  return body.solution;
}

/**
 * Returns the server's latest run of an item, unless this browser wrote it and has its own copy. Without a copy, it
 * waits for the server however slow that is. The result is "unknown" if the server does not respond.
 */
export function runToResume(key: string, local?: Recording): Promise<Elsewhere | null | "unknown"> {
  const fetched = flush().then(async () => {
    const [reply] = await Promise.all([request<Elsewhere>(`work/${key}`), loadLabs()]);
    if (reply.body === null) {
      return reply.status === 204 || reply.error?.definite ? null : "unknown";
    }
    const unsent = waiting.value.some((upload) => upload.key === key && upload.kind === "work");
    const { run, here, recording } = reply.body;
    if (local === undefined || (!here && !unsent)) {
      return reply.body;
    }
    // After a crash, the browser's storage can be behind the server.
    const ahead =
      recording.inputs.length > local.inputs.length && continues(toldOf(run, 0, local.inputs), recording.inputs);
    return ahead ? reply.body : null;
  });
  return local ? impatient(fetched, "unknown") : fetched;
}

/** watched gives the run that an instructor has chosen in the gradebook: /lessons/NAME/?watch=WORKSHOP/RUN. Null on any other page, or if it does not arrive. */
export async function watched(): Promise<Recording | null> {
  const [, workshop, run] =
    /^([a-z0-9]+)\/([a-z0-9]+)$/.exec(new URLSearchParams(location.search).get("watch") ?? "") ?? [];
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
