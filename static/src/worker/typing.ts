/** Decides at which ticks the blocks of a lesson are typed while a step is restored. It follows server/engine. */

import { patience } from "../core/attempt.ts";
import { TICKS_PER_SECOND } from "../core/recording.ts";

/** The shortest pause between two blocks that `quorumlab lesson check` tests. */
const PAUSE_TICKS = TICKS_PER_SECOND;

/** Typing that has ended at the prompt can be continued later, with the same result as if it had not ended. */
export type Ending = "after a pause" | "at the prompt";

export class Typing {
  /** The lines to type, with null for the pause before and after each block. */
  readonly #queue: (string | null)[];
  #waited = 0;
  #paused = 0;
  readonly #lastPauseTicks: number;

  constructor(blocks: readonly (readonly string[])[], ending: Ending = "after a pause") {
    this.#lastPauseTicks = ending === "after a pause" ? PAUSE_TICKS : 1;
    this.#queue = [null, ...blocks.flatMap((lines) => [...lines, null])];
  }

  /** All blocks have run, or a command has not ended in time. */
  get done(): boolean {
    return this.#queue.length === 0 || this.#waited > patience.lineTicks;
  }

  /** Call it once per tick, with whether the shell waits for a line. Returns the line to enter now, if any. */
  next(prompting: boolean): string | null {
    this.#waited = prompting ? 0 : this.#waited + 1;
    this.#paused = prompting && this.#queue[0] === null ? this.#paused + 1 : 0;
    const pauseTicks = this.#queue.length === 1 ? this.#lastPauseTicks : PAUSE_TICKS;
    if (!prompting || (this.#queue[0] === null && this.#paused < pauseTicks)) {
      return null;
    }
    this.#paused = 0;
    return this.#queue.shift() ?? null;
  }
}
