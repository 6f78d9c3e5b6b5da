/** The runs of a page's lab: the one that is shown, and those that were left for it. */

import { batch, signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import type { Branch } from "./store.ts";

/** Runs kept beside the one that is shown; the oldest goes first. */
const MAX_BRANCHES = 20;

export class Branches {
  /** Those that were left, oldest first. */
  readonly left = signal<readonly Branch[]>([]);
  /** The one that is shown, and the instant at which it left another. */
  readonly shown = signal<{ readonly id: number; readonly from: number }>({ id: 1, from: 0 });
  private count = 1;

  /** forget begins with a single run. */
  forget(): void {
    this.recall({ id: 1, from: 0 }, []);
  }

  /** recall shows a run beside others. */
  recall({ id, from }: { readonly id: number; readonly from: number }, left: readonly Branch[]): void {
    this.count = Math.max(id, ...left.map((branch) => branch.id));
    batch(() => {
      this.left.value = left;
      this.shown.value = { id, from };
    });
  }

  /** keep puts the run that is shown among those that were left. */
  keep(recording: Recording): void {
    // Branches share the pieces of a snapshot, which can be large.
    const earlier = this.left.value.at(-1)?.recording.inputs ?? [];
    const inputs = recording.inputs.map((now, i) => {
      const [was, is] = [earlier[i], now[1]];
      return was?.[1].type === "import" && is.type === "import" && was[1].data === is.data ? was : now;
    });
    this.left.value = [...this.left.value, { ...this.shown.value, recording: { ...recording, inputs } }].slice(-MAX_BRANCHES);
  }

  /** next shows a new run, which leaves the last one at an instant. */
  next(from: number): void {
    this.shown.value = { id: ++this.count, from };
  }

  /** take shows one of those that were left again. */
  take(branch: Branch): void {
    this.left.value = this.left.value.filter((candidate) => candidate !== branch);
    this.shown.value = { id: branch.id, from: branch.from };
  }
}
