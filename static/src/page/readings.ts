/**
 * What panels read of the run: signals that change ten times a second at most
 * while time runs, however often frames are drawn.
 */

import { batch, signal } from "@preact/signals";

const INTERVAL_MS = 100;

/** What is read; instants are microseconds of virtual time. */
interface Source {
  /** The instant shown. */
  readonly now: number;
  readonly end: number;
  readonly state: { readonly version: number };
}

export class Readings {
  /** Counts up when State has changed in a way that panels show. */
  readonly version = signal(0);
  /** The instant shown, as of the last update. */
  readonly clock = signal(0);
  /** The end of the run, as of the last update. */
  readonly end = signal(0);
  private last = 0;
  /** The version of the State that was read last. */
  private read = -1;

  constructor(private readonly source: Source) {}

  /** frame updates with those frames for which it is time; at is the frame's, in milliseconds. */
  frame(at: number): void {
    if (at - this.last >= INTERVAL_MS) {
      this.last = at;
      this.update();
    }
  }

  update(): void {
    const { now, end, state } = this.source;
    batch(() => {
      this.clock.value = now;
      this.end.value = end;
      if (this.read !== state.version) {
        this.read = state.version;
        this.version.value++;
      }
    });
  }

  /** forget says that another State is read from now on, whose version can be that of the last one by chance. */
  forget(): void {
    this.read = -1;
  }
}
