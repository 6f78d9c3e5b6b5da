/**
 * Hands runs in to the workshop that the learner is in. A run that is passed is
 * kept here until the server says that it has it: a tab that is closed, or ten
 * minutes without a network, lose nothing.
 */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";
import { at } from "../site.ts";
import { read, write } from "../storage.ts";
import { strings } from "../strings.ts";
import { loadLabs } from "./labs.ts";
import { inRoom } from "./room.ts";

const WAITING = "class.waiting";
/** How long it waits before it tries again, and how many runs wait at most. */
const AGAIN_MS = 10_000;
const MAX_WAITING = 20;

/** What to tell the learner about a submission, and when to send it again. */
interface Outcome {
  readonly note: string;
  readonly retry: "never" | "soon" | "after reload";
}

/** What is handed in: a run, or the script of a runbook. */
type Run = { readonly exercise: string } & ({ readonly recording: Recording } | { readonly script: string });

export class HandIn {
  /** What is said beside the exercise; empty while there is nothing to say. */
  readonly note = signal("");
  private sending = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Runs that stay queued but that this page does not send again, by their JSON. */
  private readonly parked = new Map<string, Outcome>();

  private constructor() {
    addEventListener("online", () => void this.send());
    void this.send();
    void loadLabs();
  }

  /** forExam gives none to who is in no workshop. */
  static forExam(): HandIn | null {
    return inRoom() ? new HandIn() : null;
  }

  /** forClass hands in each run that has earned something as soon as it has its verdict. */
  static forClass(lab: Lab): HandIn | null {
    const one = HandIn.forExam();
    lab.onNews((event, state) => {
      const recording = lab.journal.recording();
      const id = state.exercise?.id ?? "";
      if (event.type === "verdict" && (event.passed === true || (event.points ?? 0) > 0) && recording !== null && id !== "") {
        one?.keep({ exercise: id, recording });
      }
    });
    return one;
  }

  /** keep takes a run, and sends it until the server has it. */
  keep(run: Run): void {
    write(WAITING, JSON.stringify([...waiting(), run].slice(-MAX_WAITING)));
    void this.send();
  }

  /** send tries each queued run once, so a run that fails never blocks the runs after it. */
  private async send(): Promise<void> {
    const tried = new Map(this.parked);
    const next = (): Run | undefined => waiting().find((run) => !tried.has(JSON.stringify(run)));
    if (this.sending || next() === undefined) {
      return;
    }
    clearTimeout(this.timer);
    this.sending = true;
    this.note.value = strings.handingIn;
    for (let run = next(); run !== undefined; run = next()) {
      const key = JSON.stringify(run);
      const outcome = await post(run);
      tried.set(key, outcome);
      if (outcome.retry === "never") {
        write(WAITING, JSON.stringify(waiting().filter((other) => JSON.stringify(other) !== key)));
      } else if (outcome.retry === "after reload") {
        this.parked.set(key, outcome);
      }
    }
    this.sending = false;
    const outcomes = [...tried.values()].reverse();
    this.note.value = [...new Set(outcomes.map(({ note }) => note))].join(" ").trim();
    if (outcomes.some(({ retry }) => retry === "soon")) {
      this.timer = setTimeout(() => void this.send(), AGAIN_MS);
    }
  }
}

function waiting(): readonly Run[] {
  try {
    const kept = JSON.parse(read(WAITING) ?? "[]") as unknown;
    return Array.isArray(kept) ? (kept as readonly Run[]) : [];
  } catch {
    return [];
  }
}

/** post submits a run. Only the server's own JSON response is final: an error page comes from a proxy. */
async function post(run: Run): Promise<Outcome> {
  const [kind, body] = "script" in run ? ["scripts", { script: run.script }] : ["runs", run.recording];
  const response = await fetch(at(`/api/v1/class/${kind}/${run.exercise}`), {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
  }).catch(() => null);
  const reply = (await response?.json().catch(() => null)) as { message?: string; definite?: boolean } | null;
  if (response?.ok && reply) {
    return { note: strings.handedIn, retry: "never" };
  }
  if (response?.status === 401) {
    return { note: strings.handInSignedOut, retry: "soon" };
  }
  if (reply?.definite) {
    // 404: the exercise is not part of the workshop, so there is nothing to report.
    return { note: response?.status === 404 ? "" : strings.notHandedIn(reply.message ?? ""), retry: "never" };
  }
  if (response?.status === 413) {
    return { note: strings.runTooLarge(run.exercise), retry: "after reload" };
  }
  return { note: strings.handInLater, retry: "soon" };
}
