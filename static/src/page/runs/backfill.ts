/** Collects the whole past of a restored run, while the page works with an outline of it. */

import type { Event } from "../../core/event.ts";
import { History } from "../../core/history.ts";
import { fold } from "../../core/projection.ts";
import { emptyState, type State } from "../../core/state.ts";

export class Backfill {
  /** Resolves when the past is complete, or no longer needed. */
  readonly done: Promise<void>;
  cancel: () => void = () => undefined;
  private readonly history = new History();
  private readonly state = emptyState();

  /** The outline is the first `outlined` events of the run's history. */
  constructor(private readonly outlined: number) {
    this.done = new Promise((resolve) => {
      this.cancel = resolve;
    });
  }

  add(events: readonly Event[]): void {
    for (const event of events) {
      fold(this.state, event);
      this.history.push(event, this.state);
    }
  }

  /** Replaces the outline in a run's history, and makes its head what a replay would have given. */
  finish(history: History, head: State): void {
    const forgotten = history.version - history.count;
    if (forgotten <= this.outlined) {
      const first = this.outlined - forgotten;
      this.add(Array.from({ length: history.count - first }, (_, i) => history.at(first + i)));
      history.replaceWith(this.history);
      Object.assign(head, this.state);
    }
    this.cancel();
  }
}
