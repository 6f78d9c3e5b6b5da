/**
 * A recording that is on its way to the page, and then runs there as fast as it
 * can. What is done meanwhile waits, since it belongs where the recording ends.
 */

import type { Input, Recording } from "../../core/recording.ts";

/** How it goes on where the recording ends: it plays, or an instant of it is shown. */
export interface After {
  readonly play: boolean;
  readonly look: number | null;
  /** A long run can be watched before it has been simulated to its end. */
  readonly preview?: boolean;
}

export class Replay {
  /** null unless a replay is running. */
  after: After | null = null;
  /** The tick at which the recording ends. */
  ticks = 0;
  /** null if blocks are typed after it, so that only the Worker knows the whole run. */
  private whole: Recording | null = null;
  /** null when nothing has to wait. */
  private waiting: Input[] | null = null;

  /** running says that the recording was asked for and has not come to its end: nothing that is told now is news. */
  get running(): boolean {
    return this.after !== null;
  }

  /** The whole run, while the Worker has only a part of it. */
  get recording(): Recording | null {
    return this.running ? this.whole : null;
  }

  /** holds says that what is done now waits. */
  get holds(): boolean {
    return this.waiting !== null;
  }

  /** expect lets everything wait from now on, behind some first inputs; the recording is still to be made. */
  expect(inputs: Input[]): void {
    this.waiting = inputs;
  }

  begin(ticks: number, after: After, whole: Recording | null = null): void {
    this.waiting ??= [];
    this.after = after;
    this.ticks = ticks;
    this.whole = whole;
  }

  /** hold takes an input if it has to wait. */
  hold(input: Input): boolean {
    this.waiting?.push(input);
    return this.holds;
  }

  /** endsAt gives how it goes on if the recording ends at a tick, and null if it does not. */
  endsAt(tick: number): After | null {
    return tick >= this.ticks ? this.after : null;
  }

  /** stop says that no more of the recording will be told; what waits goes on waiting. */
  stop(): void {
    this.after = null;
  }

  /** release gives what has waited; what is done from now on need not. */
  release(): Input[] {
    const waiting = this.waiting ?? [];
    this.waiting = null;
    return waiting;
  }

  /** forget says that another world begins: what has waited was for this one. */
  forget(): void {
    this.after = null;
    this.waiting = null;
  }
}
