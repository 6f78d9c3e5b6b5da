/** The learner's workshop and results, as the server last reported them. See Standings in server/openapi.yaml. */

import { signal } from "@preact/signals";
import { readJson, write } from "../storage.ts";
import { type Reply, request } from "./api.ts";
import { member, scoped } from "./member.ts";

export interface Item {
  readonly key: string;
  readonly kind: "lesson" | "exercise" | "exam";
  readonly title: string;
  readonly url: string;
  /** Where `url` leads. A status that an earlier release stored does not have it. */
  readonly page?: string;
  readonly open: boolean;
  readonly status: string;
  readonly state: "none" | "saved" | "verifying" | "review" | "verified";
  readonly points: number;
  readonly most: number;
  readonly done: boolean;
  /** The address of an exam task's report, once the learner may see it. */
  readonly report?: string;
  /** While results are withheld: some of its inputs count only if staff accept them. */
  readonly setAside?: boolean;
  /** Lateness has reduced its points. */
  readonly late?: boolean;
  /** Once it is due: the percentage that new work earns, unless that is 100. */
  readonly lateCredit?: number;
  /** Its solution opens once the learner has passed, or at `solutionDue` if there is one. */
  readonly solutionWithheld?: boolean;
  readonly solutionDue?: string;
  /** While a submitted run waits for its result. */
  readonly queue?: { readonly text: string };
}

export interface ExamStatus {
  readonly minutes: number;
  readonly attemptsLeft?: number;
  /** Why no new attempt can start. */
  readonly blocked?: string;
  /** That reason is that staff have yet to admit the learner. */
  readonly waiting?: boolean;
  /** Negative once the date has passed. */
  readonly dueInMs?: number;
  readonly closesInMs?: number;
  readonly latePercent?: number;
  /** Staff have not released the results. */
  readonly withheld?: boolean;
  readonly sealed?: boolean;
  readonly attempt?: Attempt;
}

/** The latest attempt. A status that an earlier release stored lacks the optional fields. */
export interface Attempt {
  readonly id: string;
  readonly elapsedMs: number;
  /** Constant while the attempt is paused, and negative after its end. */
  readonly leftMs: number;
  readonly opened: readonly string[];
  readonly stopped?: "" | "paused" | "time" | "learner" | "staff" | "closing";
  readonly reopenings?: number;
  readonly number?: number;
  readonly overLimit?: boolean;
  /** How often it has been resumed or reopened. */
  readonly breaks?: number;
}

export interface Status {
  readonly workshop: string;
  readonly name: string;
  readonly items: readonly Item[];
  readonly hints: boolean;
  readonly solutions: boolean;
  readonly hintCost: number;
  readonly solutionCost: number;
  readonly partialCredit: boolean;
  readonly exam?: ExamStatus;
  /** When it arrived. Absent in the copy that an earlier page stored. */
  readonly received?: number;
}

const CACHE = "class.status";

export const status = signal(member() === "" ? null : readJson<Status>(scoped(CACHE)));
export const connection = signal<"connected" | "offline" | "signed out">("connected");

/** The member was erased, or joined after the backup that the server now has. */
export const unknownMember = signal(false);

let requested = 0;
let applied = 0;

/** Fetches the status, or sends a request whose response is the status. */
export async function refreshStatus(path = "runs", body?: unknown): Promise<Reply<Status>> {
  const number = ++requested;
  const reply = await request<Status>(path, body);
  if (number < applied && body === undefined) {
    return reply;
  }
  applied = body === undefined ? number : requested + 1;
  if (reply.body?.items) {
    write(scoped(CACHE), JSON.stringify(reply.body));
    status.value = { ...reply.body, received: Date.now() };
  }
  connection.value = reply.status === 401 ? "signed out" : reply.body || reply.status === 422 ? "connected" : "offline";
  return reply;
}

export function itemOf(key: string): Item | undefined {
  return status.value?.items.find((item) => item.key === key);
}

/**
 * Describes the place of an item's run in the grading queue. It is empty if the place may be out of date. It changes
 * every few seconds, so keep it out of live regions.
 */
export function queueStatus(key: string): string {
  const isCurrent = connection.value === "connected" && status.value?.received !== undefined;
  return isCurrent ? (itemOf(key)?.queue?.text ?? "") : "";
}

export const pageOf = ({ page, url }: Item): string => page ?? url;

/** Returns the first open item after this one that is not done. */
export function nextItem(key: string): Item | undefined {
  const items = status.value?.items ?? [];
  return items.slice(items.findIndex((item) => item.key === key) + 1).find(({ open, done }) => open && !done);
}

/** Returns the address of the learner's list, from the site's root. */
export function listUrl(): string {
  return `/my/?learner=${member()}`;
}

/** Keeps the status current, more often while a result or the end of an exam is expected. */
export function watchStatus(): void {
  let last = 0;
  let busy = false;
  const check = async (): Promise<void> => {
    const { items = [], exam } = status.value ?? {};
    const running = (exam?.attempt?.leftMs ?? 0) > 0;
    const verifying = items.some(
      ({ kind, state }) => state === "verifying" || (kind === "exam" && state === "saved" && !running),
    );
    const seconds = verifying ? 3 : running || exam?.waiting || connection.value === "offline" ? 10 : 30;
    if (!busy && (last === 0 || (!document.hidden && Math.abs(Date.now() - last) >= seconds * 1000))) {
      busy = true;
      await refreshStatus();
      busy = false;
      last = Date.now();
    }
  };
  void check();
  setInterval(check, 1_000);
  addEventListener("online", () => void refreshStatus());
}
