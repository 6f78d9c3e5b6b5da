/**
 * The one path by which work reaches a workshop server. An upload stays in the browser's storage until the server
 * confirms it, and any page sends it. Each has its own storage entry and can be repeated, so tabs need no lock.
 */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import { isVolatile, names, read, readJson, remove, writeImportant } from "../storage.ts";
import { strings } from "../strings.ts";
import { type Reply, randomId } from "./api.ts";
import { keepCopy } from "./copies.ts";
import { member, OLD_QUEUE, OUTBOX, oldQueueOwner } from "./member.ts";
import { itemOf, queueStatus, refreshStatus, unknownMember } from "./status.ts";
import { deliver, type Payload, type Upload } from "./upload.ts";

const RETRY_MS = 5_000;
/** After a failure that somebody has to fix, such as a full disk. */
const SLOW_RETRY_MS = 30_000;

interface Problem {
  readonly text: string;
  /** Infinite if the server has refused the upload. The next page still tries once. */
  readonly retryMs: number;
}

export type Waiting = Upload & { readonly problem: Problem | undefined };

/** The uploads that the server has not confirmed, the oldest first. */
export const waiting = signal<readonly Waiting[]>([]);

const problems = new Map<string, Problem>();
/** The uploads that are not sent again yet. */
const paused = new Set<string>();
let sending: Promise<void> | null = null;

export const isRefused = ({ problem }: Waiting): boolean => problem?.retryMs === Infinity;

/** Reports whether closing the page would lose work, because the browser refuses to store it. */
export const hasVolatileWork = (): boolean => waiting.value.some(({ id }) => isVolatile(OUTBOX + id));

/** Queues work. It replaces a waiting upload with the same ID. */
export function enqueue(key: string, payload: Payload, id = randomId(), learner = member()): void {
  const all = waiting.peek();
  const queued = all.find((one) => one.id === id)?.queued ?? Math.max(Date.now(), (all.at(-1)?.queued ?? 0) + 1);
  writeImportant(OUTBOX + id, JSON.stringify({ ...payload, id, learner, key, queued }));
  void flush();
}

export function discard(id: string): void {
  remove(OUTBOX + id);
  problems.delete(id);
  reload();
}

/** Sends every upload that is not paused. Resolves when each has been tried. */
export function flush(): Promise<void> {
  reload();
  sending ??= Promise.resolve().then(sendAll);
  return sending;
}

/** Sends everything now, including refused uploads. */
export function retryAll(): Promise<void> {
  paused.clear();
  return flush();
}

/** Starts sending what earlier pages and other tabs have left. */
export function startOutbox(): void {
  const old = readJson<({ exercise: string } & ({ recording: Recording } | { script: string }))[]>(OLD_QUEUE);
  remove(OLD_QUEUE); // first, because storage may have no room for two copies
  for (const one of Array.isArray(old) ? old : []) {
    const payload: Payload = "script" in one ? { kind: "scripts", body: one } : { kind: "runs", body: one.recording };
    enqueue(one.exercise, payload, randomId(), oldQueueOwner());
  }
  addEventListener("online", () => void retryAll());
  addEventListener("beforeunload", (event) => hasVolatileWork() && event.preventDefault());
  setInterval(() => void flush(), RETRY_MS);
  void flush();
}

function reload(): void {
  waiting.value = names(OUTBOX)
    .flatMap((name) => readJson<Upload>(name) ?? [])
    .map((upload) => ({ ...upload, problem: problems.get(upload.id) }))
    .sort((a, b) => a.queued - b.queued);
}

/** The end of an exam waits for the work before it, which would otherwise arrive too late to count. */
function isReady(upload: Waiting, index: number, all: readonly Waiting[]): boolean {
  const blocks = (earlier: Waiting): boolean =>
    earlier.learner === upload.learner && earlier.kind !== "answers" && !isRefused(earlier);
  return !paused.has(upload.id) && !(upload.kind === "exam" && all.slice(0, index).some(blocks));
}

async function sendAll(): Promise<void> {
  try {
    for (let next = waiting.peek().find(isReady); next !== undefined; next = waiting.peek().find(isReady)) {
      await send(next.id);
      reload();
    }
  } finally {
    sending = null;
  }
}

async function send(id: string): Promise<void> {
  const text = read(OUTBOX + id);
  const upload = readJson<Upload>(OUTBOX + id);
  const reply = upload && (await deliver(upload));
  const problem = reply && problemOf(reply);
  if (problem) {
    problems.set(id, problem);
    paused.add(id);
    if (problem.retryMs < Infinity) {
      setTimeout(() => paused.delete(id) && flush(), problem.retryMs);
    }
    return;
  }
  // An upload counts as waiting until the status reflects it, so the page never shows an outdated result as final.
  const item = upload?.learner === member() ? itemOf(upload.key) : undefined;
  const routine = upload?.kind === "work" || upload?.kind === "drafts" || upload?.kind === "answers";
  const outdated = item?.status === "" || (item?.state === "verified" && !item.done) || problems.has(id);
  if (upload?.learner === member() && (!routine || outdated)) {
    await refreshStatus();
  }
  problems.delete(id);
  if (read(OUTBOX + id) === text) {
    remove(OUTBOX + id);
  }
  if (upload && reply?.receipt) {
    keepCopy(upload, reply.receipt);
  }
}

/** Returns null if the upload is done. An item outside the workshop has nothing to upload. */
function problemOf({ status, body, error }: Reply<unknown>): Problem | null {
  if (body !== null || error?.unassigned) {
    return null;
  }
  if (status === 401) {
    return { text: strings.uploadSignedOut, retryMs: SLOW_RETRY_MS };
  }
  if (status === 507) {
    return { text: strings.uploadNoSpace(error?.message ?? ""), retryMs: SLOW_RETRY_MS };
  }
  if (error?.definite || status === 413) {
    return { text: error ? strings.uploadRefused(error.message) : strings.uploadTooLarge, retryMs: Infinity };
  }
  return { text: strings.uploadOffline, retryMs: RETRY_MS };
}

/** Describes where the learner's work on an item is, with its place in the grading queue. It is empty if there is none. */
export function workStatus(key: string): string {
  return `${steadyStatus(key)} ${queueStatus(key)}`.trim();
}

/** Is `workStatus` without the place in the queue, for live regions. */
export function steadyStatus(key: string): string {
  if (unknownMember.value) {
    return strings.workStateTexts.unknown;
  }
  const own = waiting.value.filter((upload) => upload.key === key && upload.learner === member());
  const texts = own.map(({ problem, kind }) => problem?.text ?? (kind === "work" ? "" : strings.workStates.saving));
  const known = own.some((upload, i) => texts[i] !== "" && !isRefused(upload)) ? "" : itemOf(key)?.status;
  return [...new Set([known ? `${known}.` : "", ...texts])].join(" ").trim();
}
