/** The tasks and runs of a sealed exam, which only the server has. See server/workshop/sealedruns.go. */

import { signal } from "@preact/signals";
import type { Recording, World } from "../../core/recording.ts";
import { impatient, request } from "../class/api.ts";
import { loadLabs } from "../class/labs.ts";
import { scoped } from "../class/member.ts";
import { flush, isRefused, waiting } from "../class/outbox.ts";
import type { Assigned, Elsewhere } from "../class/room.ts";
import type { Own } from "../course/variants.ts";
import { readJson, remove, writeIfRoom } from "../storage.ts";
import { type Continuation, continuationOf } from "./continuation.ts";

interface SealedTask extends Assigned {
  readonly title: string;
  readonly attempt: string;
}

type Tasks = Readonly<Record<string, SealedTask>>;

/** The tasks stay in the browser's storage during the attempt, so that a reload works without a connection. */
const storageName = (): string => scoped("exam.tasks");

const tasks = signal<Tasks>(readJson<Tasks>(storageName()) ?? {});

function known(attempt: string, id: string): SealedTask | undefined {
  const task = tasks.value[id];
  return task?.attempt === attempt ? task : undefined;
}

export const sealedTitle = (attempt: string, id: string): string | undefined => known(attempt, id)?.title;

export function forgetSealedTasks(): void {
  tasks.value = {};
  remove(storageName());
}

/** Returns an attempt's version of a task, or null if the server does not send it. */
export async function sealedTask(attempt: string, id: string): Promise<Own | null> {
  if (known(attempt, id) === undefined) {
    const [{ body }] = await Promise.all([request<SealedTask>(`exercises/${id}`), loadLabs()]);
    if (body !== null) {
      tasks.value = { ...tasks.value, [id]: body };
      writeIfRoom(storageName(), JSON.stringify(tasks.value));
    }
  }
  const task = known(attempt, id);
  if (task === undefined) {
    return null;
  }
  const { lab, seed, sha256, spec } = task;
  const { world } = spec as unknown as { readonly world: World };
  return { world, seed, exercise: { id, sha256, spec }, variant: { solution: "", ...task }, lab };
}

/**
 * Asks the server how to continue a task, once it has everything that is queued for it. The result is null if the
 * server cannot say. With a run of its own, the browser does not wait long.
 */
export function askContinuation(id: string, local: Recording | undefined): Promise<Continuation | null> {
  const asked = flush().then(async () => {
    const [{ status, body }] = await Promise.all([request<Elsewhere>(`work/${id}`), loadLabs()]);
    const unsent = waiting.value.some((upload) => upload.key === id && !isRefused(upload));
    if ((body === null && status !== 204) || (unsent && local !== undefined)) {
      return null;
    }
    return continuationOf(local, body?.recording ?? null);
  });
  return local === undefined ? asked : impatient(asked, null);
}
