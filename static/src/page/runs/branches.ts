/** The runs of a page's lab: the one that is shown, and those that were left for it. */

import { batch, signal } from "@preact/signals";
import type { Branch } from "./store.ts";

/** The run that is shown. Its recording is the journal's. */
export type Shown = Omit<Branch, "recording">;

export class Branches {
  /** Those that were left, oldest first. */
  readonly left = signal<readonly Branch[]>([]);
  /** The one that is shown, and the instant at which it left another. */
  readonly shown = signal<Shown>({ id: 1, from: 0 });
  private count = 1;

  /** forget begins with a single run. */
  forget(): void {
    this.recall({ id: 1, from: 0 }, []);
  }

  /** recall shows a run beside others. */
  recall(run: Shown, left: readonly Branch[]): void {
    this.count = Math.max(run.id, ...left.map((branch) => branch.id));
    batch(() => {
      this.left.value = left;
      this.show(run);
    });
  }

  /** keep puts the run that is shown among those that were left. */
  keep(run: Branch): void {
    const { recording } = run;
    // Branches share the pieces of a snapshot, which can be large.
    const earlier = this.left.value.at(-1)?.recording.inputs ?? [];
    const inputs = recording.inputs.map((now, i) => {
      const [was, is] = [earlier[i], now[1]];
      return was?.[1].type === "import" && is.type === "import" && was[1].data === is.data ? was : now;
    });
    this.left.value = [...this.left.value, { ...run, recording: { ...recording, inputs } }];
  }

  /** next shows a new run, which leaves the last one at an instant. */
  next(from: number): void {
    this.show({ id: ++this.count, from });
  }

  /** take shows one of those that were left again. */
  take(branch: Branch): void {
    this.left.value = this.left.value.filter((candidate) => candidate !== branch);
    this.show(branch);
  }

  private show({ id, from, began = Date.now(), result }: Shown): void {
    this.shown.value = { id, from, began, ...(result && { result }) };
  }
}
