/**
 * Tells the workshop's server of each input as it is given, so that a laptop
 * that dies loses nothing, and another device goes on where this one was. What
 * the server has not confirmed is sent again; until then the browser keeps it
 * with the run (runs/keeper.ts).
 */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";
import { at } from "../site.ts";
import { read, write } from "../storage.ts";
import { continues, readTold, type Told, toldOf } from "./told.ts";

/** Without an input, the server hears this often that somebody is there. */
const ALIVE_MS = 30_000;
/** After no answer. */
const AGAIN_MS = 5_000;

/** In localStorage, with the exercise behind it. */
const TOLD = "class.told.";
/** The exercise that was taken over by another device. */
export const MOVED = "class.moved";

export class Work {
  /** The learner goes on with this exercise on another device. */
  readonly moved = signal(false);
  private readonly told = new Map<string, Told | null>();
  /** What came back from another device: the first input here makes this the one that writes. */
  private take = false;
  private sending = false;
  private last = 0;
  /** The run that the server refused. A new run of the same exercise is sent again. */
  private unwanted = "";

  constructor(private readonly lab: Lab) {
    lab.onJournal((entered) => {
      if (entered || performance.now() - this.last > ALIVE_MS) {
        void this.tell();
      }
    });
    addEventListener("online", () => void this.tell());
    addEventListener("visibilitychange", () => void this.tell());
  }

  /** goOn says that the run that is shown is one that the server has, as another device left it. */
  goOn(id: string, run: string, recording: Recording): void {
    this.keep(id, toldOf(run, recording.inputs.length, recording.inputs));
    this.take = true;
    this.moved.value = false;
    write(MOVED, "");
  }

  private keep(id: string, told: Told): void {
    this.told.set(id, told);
    write(TOLD + id, JSON.stringify(told));
  }

  private before(id: string): Told | null {
    if (!this.told.has(id)) {
      this.told.set(id, readTold(read(TOLD + id)));
    }
    return this.told.get(id) ?? null;
  }

  private async tell(): Promise<void> {
    const { lab } = this;
    const recording = lab.journal.recording();
    const id = recording?.exercise?.id;
    if (this.sending || this.moved.value || recording === null || id === undefined || lab.arriving.value || lab.archive.value !== null) {
      return;
    }
    const { inputs } = recording;
    const before = this.before(id);
    const { run, have } = before !== null && continues(before, inputs) ? before : { run: newRun(), have: 0 };
    if (run === this.unwanted) {
      return;
    }
    if (inputs.length === 0 || (this.take && have === inputs.length)) {
      return; // looking is not writing
    }
    this.keep(id, toldOf(run, have, inputs)); // if the answer is lost, the same is told again
    this.sending = true;
    this.last = performance.now();
    const answer = await post(id, {
      run,
      begun: { ...recording, inputs: [], ticks: 0 },
      from: have,
      inputs: inputs.slice(have),
      ticks: recording.ticks,
      ...progress(lab),
      ...(this.take && { take: true }),
    });
    this.sending = false;
    if (answer === "later") {
      setTimeout(() => void this.tell(), AGAIN_MS);
    } else if (answer === "moved") {
      this.moved.value = true;
      write(MOVED, id);
    } else if (answer === "unwanted") {
      this.unwanted = run;
    } else {
      this.take = false;
      this.keep(id, toldOf(run, Math.min(answer, inputs.length), inputs));
      if (lab.journal.length > answer) {
        void this.tell();
      }
    }
  }
}

function progress(lab: Lab): { readonly passed: number; readonly steps: number; readonly hints: number } {
  const steps = lab.state.exercise?.steps ?? [];
  const hints = lab.journal.recording()?.inputs.filter(([, input]) => input.type === "hint").length ?? 0;
  return { passed: steps.filter(({ state }) => state === "passed").length, steps: steps.length, hints };
}

function newRun(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(24)), (byte) => (byte % 36).toString(36)).join("");
}

/** post gives how many inputs the server has, or why that is not known. */
async function post(id: string, news: unknown): Promise<number | "later" | "moved" | "unwanted"> {
  try {
    const response = await fetch(at(`/api/v1/class/work/${id}`), { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(news) });
    if (response.status === 413) {
      return "unwanted"; // a proxy sends this status without JSON
    }
    const { have, code } = (await response.json()) as { readonly have?: number; readonly code?: string };
    if (response.ok || code === "gap") {
      return have ?? 0;
    }
    return code === "device" ? "moved" : response.status >= 500 || response.status === 401 || response.status === 429 ? "later" : "unwanted";
  } catch {
    return "later";
  }
}
