/** Requests and data of live teaching. The types mirror those in server/workshop/web/liveweb. */

import { member } from "../class/member.ts";
import { at } from "../site.ts";
import { live as text } from "../strings/live.ts";

/** Lengths in characters, as the server enforces them. */
export const LIMITS = { hand: 300, note: 2000, question: 1000, answer: 300, choices: 8 } as const;

export interface Poll {
  readonly id: string;
  readonly text: string;
  /** Empty if learners write their own answers. */
  readonly choices: readonly string[];
  readonly correct?: string;
  /** What the presenter runs once the poll is closed. */
  readonly command?: string;
  readonly closed: boolean;
  readonly results?: readonly { readonly answer: string; readonly count: number }[];
}

/** The point of the run at which every follower gets a copy. */
export interface Turn {
  readonly id: string;
  readonly run: string;
  readonly tick: number;
  readonly inputs: number;
}

export interface Scene {
  /** A lesson's ID, or "" for the sandbox. */
  readonly page: string;
  readonly playing: boolean;
  readonly speed: number;
  /** A panel's name, a terminal's number, or the address of a step in a walkthrough. */
  readonly panel: string;
  readonly highlight: readonly string[];
  readonly poll?: Poll | undefined;
  readonly turn?: Turn | undefined;
}

/** A change of the scene in a recording. */
export interface Cue extends Pick<Scene, "playing" | "speed" | "panel" | "highlight"> {
  /** Real time since the presentation began. */
  readonly ms: number;
  readonly tick: number;
  /** The earlier instant that was shown, in microseconds, or 0. */
  readonly look: number;
}

export interface Presentation {
  readonly title: string;
  readonly presenter: string;
  readonly ended: boolean;
  readonly scene: Scene;
  /** Only the presenter gets these. */
  readonly followers?: number;
  readonly hands?: readonly Hand[] | null;
}

export interface Hand {
  readonly learner: string;
  readonly name: string;
  readonly message: string;
  readonly minutes: number;
  readonly watchers: readonly string[] | null;
}

export interface Note {
  readonly id: string;
  readonly from: string;
  readonly message: string;
  readonly dismissed: boolean;
  /** Empty if the note is not pinned. */
  readonly run: string;
  readonly tick: number;
  readonly replayable: boolean;
}

export interface Result<T> {
  /** 0 if no response arrived. */
  readonly status: number;
  readonly body: T | null;
  /** Why there is no body. */
  readonly problem: string;
}

/** Returns the URL of a path. A learner's path names them, because a browser can be in several workshops. */
export function urlOf(path: string): string {
  return at(path.startsWith("/my/") ? `${path}${path.includes("?") ? "&" : "?"}learner=${member()}` : path);
}

/** Sends a GET, or a POST if there is a body. It never rejects. */
export async function call<T>(path: string, body?: unknown, timeoutMs = 20_000): Promise<Result<T>> {
  const response = await fetch(urlOf(path), {
    headers: { "Content-Type": "application/json" },
    redirect: "manual",
    signal: AbortSignal.timeout(timeoutMs),
    ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
  }).catch(() => null);
  if (response?.type === "opaqueredirect") {
    return { status: 401, body: null, problem: text.signedOut };
  }
  const status = response?.status ?? 0;
  const json = (await response?.json().catch(() => null)) ?? null;
  if (response?.ok && json !== null) {
    return { status, body: json, problem: "" };
  }
  return { status, body: null, problem: json?.message ?? (status === 404 ? text.notFound : text.unreachable) };
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
