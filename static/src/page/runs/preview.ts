/**
 * Shows the simulated part of a long run while the Worker simulates the rest. The page is rewound meanwhile, so its time
 * controls never reach the Worker.
 */

import { signal } from "@preact/signals";
import type { Input } from "../../core/recording.ts";
import type { Replay } from "./replay.ts";
import type { View } from "./view.ts";

export class Preview {
  /**
   * The instant to show as soon as it has been simulated, in microseconds; Infinity is the run's end. Inputs wait for it.
   * It is null while the viewer watches the simulated part, where an input starts a branch.
   */
  readonly destination = signal<number | null>(Infinity);
  /** The viewer has chosen the destination. Otherwise it came with the run, and playing gives it up. */
  private chosen = false;
  private forgotten = 0;

  /** `end` is the run's last instant, and `look` the one that its link names. */
  constructor(
    readonly end: number,
    look: number | null,
    private readonly view: View,
    private readonly replay: Replay,
    private readonly enter: (input: Input) => void,
  ) {
    this.destination.value = look ?? Infinity;
    view.growing = true;
    view.turn(view.ready());
  }

  /** Call it after more of the run has arrived. */
  advance(): void {
    const { view } = this;
    const forgotten = view.history.version - view.history.count;
    if (forgotten !== this.forgotten) {
      this.forgotten = forgotten;
      view.turn(view.aim); // the view's place in the history has moved, or is gone
    }
    const destination = this.destination.value;
    if (destination !== null && destination < view.end) {
      view.turn(destination);
      this.stay();
    }
  }

  /** Goes to an instant, or waits for it if it has not been simulated yet. */
  seek(micros: number): void {
    if (micros < this.view.end) {
      this.view.look(micros);
      this.stay();
      return;
    }
    if (!this.replay.holds) {
      this.replay.expect([]);
    }
    this.chosen = true;
    this.destination.value = micros < this.end ? micros : Infinity;
  }

  /** The viewer has pressed play. */
  play(): void {
    if (!this.chosen) {
      this.stay();
    }
  }

  /** Gives up the destination. The inputs that have waited for it enter at the instant that is shown. */
  stay(): void {
    const inputs = this.replay.release();
    this.destination.value = null;
    for (const input of inputs) {
      this.enter(input);
    }
  }

  /** Call it when the whole run has been simulated, or the simulation has crashed. */
  finish(): void {
    this.view.growing = false;
    const destination = this.destination.value;
    if (destination !== null) {
      this.view.turn(destination);
    }
  }
}
