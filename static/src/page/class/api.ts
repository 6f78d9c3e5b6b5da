/** Requests to the workshop server. */

import { at } from "../site.ts";
import { member } from "./member.ts";

const TIMEOUT_MS = 60_000;

/** The status is 0 if no response arrived. */
export interface Reply<T> {
  readonly status: number;
  /** The body of a successful response. */
  readonly body: T | null;
  /** The server's own error. An error page from a proxy has none. */
  readonly error: { message: string; code: string; definite: boolean; unassigned?: boolean } | null;
  /** Identifies what the server has stored. See copies.ts. */
  readonly receipt?: string | undefined;
}

/** Sends a GET, or a POST if there is a body. It never rejects. */
export async function request<T>(path: string, body?: unknown, learner = member()): Promise<Reply<T>> {
  const response = await fetch(at(`/api/v1/class/${path}`), {
    headers: { "Content-Type": "application/json", "X-Quorumlab-Learner": learner },
    signal: AbortSignal.timeout(TIMEOUT_MS),
    ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
  }).catch(() => null);
  const json = (await response?.json().catch(() => null)) ?? null;
  return {
    status: response?.status ?? 0,
    body: response?.ok ? json : null,
    error: !response?.ok && typeof json?.definite === "boolean" ? json : null,
    receipt: response?.headers.get("X-Quorumlab-Receipt") ?? undefined,
  };
}

/** Returns the promise's value, or the fallback after a few seconds. */
export function impatient<T>(promise: Promise<T>, fallback: T): Promise<T> {
  return Promise.race([promise, new Promise<T>((resolve) => setTimeout(resolve, 3_000, fallback))]);
}

export function randomId(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(24)), (byte) => (byte % 36).toString(36)).join("");
}
