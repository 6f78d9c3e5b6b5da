/** Delivers one piece of work to the server. outbox.ts decides when. */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import { type Reply, randomId, request } from "./api.ts";

/** A run in progress. It has all inputs, so that it can be sent again under a new ID. */
export interface RunUpdate {
  readonly run: string;
  /** How many inputs the server is known to have. */
  readonly have: number;
  readonly recording: Recording;
  readonly passed: number;
  readonly steps: number;
  readonly hints: number;
  /** This device takes the run over from another. */
  readonly take: boolean;
  /** Another device has continued the run instead. Only set in a copy that is sent again. */
  readonly superseded?: boolean;
  /** In an exam: how many breaks the page knew of when the oldest of the unsent inputs was entered. */
  readonly breaks?: number | undefined;
}

/** Each kind is named after its API path. */
export type Payload =
  | { readonly kind: "work"; readonly body: RunUpdate }
  | { readonly kind: "runs"; readonly body: Recording; readonly attempt?: string | undefined }
  | { readonly kind: "scripts"; readonly body: { script: string } }
  | { readonly kind: "drafts"; readonly body: { text: string; edited: number } }
  | { readonly kind: "answers"; readonly body: { question: string; choice: number; right: boolean } }
  | { readonly kind: "exam"; readonly body: { finish: string; reopenings?: number } };

export type Upload = Payload & {
  readonly id: string;
  readonly learner: string;
  /** The workshop item. */
  readonly key: string;
  readonly queued: number;
  /** Set if the server has confirmed this upload before. */
  readonly receipt?: string;
};

/** Where the server stores each run that this page has uploaded, by upload ID. */
export const stored = new Map<string, { run: string; have: number; superseded: boolean }>();
/** The ID of the latest upload whose run another device has taken over. */
export const takenOver = signal("");
/** The latest upload whose run is not the main run of its sealed exam task, or only a part of that. */
export const outrun = signal<{ readonly id: string } | null>(null);

export function deliver(upload: Upload): Promise<Reply<unknown>> {
  const { kind, key, learner, body } = upload;
  switch (kind) {
    case "work":
      return deliverRun(upload, body);
    case "drafts": {
      const age = Math.max(0, Math.floor((Date.now() - body.edited) / 1000));
      return request(`drafts/${key}`, { text: body.text, age }, learner);
    }
    case "runs": {
      // After a restore, the server may not know the exam attempt that gave the run its seed.
      const query = upload.attempt ? `?attempt=${upload.attempt}` : "";
      return request(`runs/${key}${query}`, body, learner);
    }
    case "exam": // an attempt that the server has lost needs no end
      return request(kind, body, learner).then((reply) =>
        reply.error?.code === "not-found" ? { status: 200, body: {}, error: null } : reply,
      );
    case "answers": // not graded, so one whose lesson or question is gone is dropped
      return request(`${kind}/${key}`, body, learner).then((reply) =>
        [404, 422].includes(reply.status) ? { status: 200, body: {}, error: null } : reply,
      );
    default:
      return request(`${kind}/${key}`, body, learner);
  }
}

/** Sends the inputs that the server lacks. If its copy has taken another course, both versions are stored. */
async function deliverRun({ id, key, learner }: Upload, update: RunUpdate): Promise<Reply<unknown>> {
  const { recording, passed, steps, hints, breaks } = update;
  const { inputs, ticks } = recording;
  const take = update.take && !stored.has(id);
  let target = stored.get(id) ?? { run: update.run, have: update.have, superseded: update.superseded === true };
  for (let tries = 1; ; tries++) {
    const { run, have: from, superseded } = target;
    const begun = { ...recording, inputs: [], ticks: 0 };
    const news = { run, begun, from, inputs: inputs.slice(from), ticks, passed, steps, hints, take, superseded };
    const reply = await request<{ have: number; relation?: string }>(`work/${key}`, { ...news, breaks }, learner);
    const code = reply.error?.unassigned ? undefined : reply.error?.code;
    if (reply.body !== null) {
      stored.set(id, { ...target, have: inputs.length });
      const { relation, have } = reply.body;
      if (relation === "fork" || relation === "behind" || (relation === "main" && have > inputs.length)) {
        outrun.value = { id };
      }
    } else if (code === "device") {
      takenOver.value = id;
      if (from === inputs.length) {
        return { status: 200, body: {}, error: null };
      }
    }
    if (code === "gap" && tries < 3) {
      target = { ...target, have: 0 }; // the server was restored from a backup
    } else if ((code === "device" || code === "diverged" || code === "not-found") && tries < 3) {
      target = { run: randomId(), have: 0, superseded: code === "device" };
    } else {
      return reply;
    }
  }
}
