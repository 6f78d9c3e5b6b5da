/**
 * The time that the steps of an exercise may still need when its run is given away:
 * what has to hold is still holding, and a cluster that was healed is not whole at
 * once. `quorumlab play` gives as much (server/engine), so that both are judged alike.
 */

import type { Event } from "./event.ts";
import type { History } from "./history.ts";
import { MAX_TICKS, type Recording, TICK_MICROS, TICKS_PER_SECOND } from "./recording.ts";
import { hasFinalCheck, specOf } from "./spec.ts";

/** How long elections, retries and repairs take at most. */
const SETTLING_TICKS = 30 * TICKS_PER_SECOND;
/** How long the final check waits for a running command (grader/final.go). */
const COMMAND_PATIENCE_TICKS = 90 * TICKS_PER_SECOND;

/** settled is the recording of a run, with the time that it may need after its last command. */
export function settled(recording: Recording, history: History): Recording {
  const grace = new Grace();
  for (let place = 0; place < history.count; place++) {
    grace.observe(history.at(place));
  }
  return { ...recording, ticks: grace.endTick(recording) };
}

/** Tracks the learner's most recent command, as the grader does. */
export class Grace {
  /** The session in which it is running; 0 once it has exited. */
  private session = 0;
  /** When it started or exited. */
  private lastMicros: number | null = null;
  private graded = false;

  observe(event: Event): void {
    this.graded ||= event.type === "verdict";
    const exited = event.type === "exit" && (this.session === 0 || this.session === event.session);
    if ((event.type === "command" || event.type === "echo" || exited) && event.session > 0) {
      this.session = event.type === "command" ? event.session : 0;
      this.lastMicros = event.t;
    }
  }

  /** Returns the tick at which the run has settled, which is never before the end of its recording. */
  endTick(recording: Recording): number {
    const spec = specOf(recording);
    if (spec === null || this.lastMicros === null || this.graded) {
      return recording.ticks;
    }
    let from = Math.ceil(this.lastMicros / TICK_MICROS);
    if (this.session !== 0) {
      // A command that is left running must not let the attempt skip the final check.
      from = Math.max(recording.ticks, hasFinalCheck(spec) ? from + COMMAND_PATIENCE_TICKS : 0);
    }
    const hold = Math.max(0, ...(spec.steps ?? []).map(({ holdMicros }) => holdMicros ?? 0));
    return Math.max(recording.ticks, Math.min(MAX_TICKS, from + SETTLING_TICKS + Math.ceil(hold / TICK_MICROS)));
  }
}
