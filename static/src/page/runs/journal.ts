/**
 * The recording of the run that goes on, as the page has heard of it. It is at
 * hand at any moment, without asking the Worker: a page that is being closed
 * has no time for an answer.
 */

import { isConfidential } from "../../core/confidential.ts";
import type { ImportEvent } from "../../core/event.ts";
import type { Reply } from "../../core/protocol.ts";
import { type ExerciseName, FORMAT, type Recording, type StampedInput, TICK_MICROS, type World } from "../../core/recording.ts";
import { isShellEvent, type ShellEvent } from "../../core/steps/actions.ts";

export class Journal {
  private begun: { readonly lab: string; readonly world: World; readonly seed: number; readonly exercise?: ExerciseName } | null = null;
  private inputs: StampedInput[] = [];
  /** What became of the inputs. Unlike the history, this is never behind them and never forgets. */
  shellEvents: ShellEvent[] = [];
  ticks = 0;
  /** The virtual time at which tick 0 begins, because booting takes some. */
  bootMicros = 0;
  /** The run contains the values of the learner's own snapshot. */
  confidential = false;
  imported: ImportEvent | null = null;
  /** Counts the worlds that have started. */
  generation = 0;

  hear(reply: Reply): void {
    switch (reply.type) {
      case "started": {
        const { lab, world, seed, exercise } = reply;
        this.begun = { lab, world, seed, ...(exercise && { exercise }) };
        this.generation++;
        this.inputs = [];
        this.shellEvents = [];
        this.ticks = 0;
        this.bootMicros = 0;
        this.confidential = false;
        this.imported = null;
        break;
      }
      case "events":
        this.inputs.push(...(reply.inputs ?? []));
        this.shellEvents.push(...reply.events.filter(isShellEvent));
        this.confidential ||= isConfidential(reply.inputs ?? []);
        if (this.inputs[0]?.[1].type === "import") {
          this.imported ??= reply.events.find((event) => event.type === "import") ?? null;
        }
        this.ticks = Math.max(this.ticks, reply.tick);
        this.bootMicros = reply.now - reply.tick * TICK_MICROS;
        break;
      case "status":
        this.ticks = Math.max(this.ticks, reply.tick);
        break;
      case "crash":
        this.inputs = [...reply.recording.inputs];
        this.ticks = reply.recording.ticks;
        break;
    }
  }

  /** How many inputs have entered. */
  get length(): number {
    return this.inputs.length;
  }

  get first(): StampedInput | undefined {
    return this.inputs[0];
  }

  /** The cluster of the run, even of a confidential one. */
  get world(): World | undefined {
    return this.begun?.world;
  }

  /** recording is null before the first world, and for a confidential run, so that nothing stores or uploads it. */
  recording(): Recording | null {
    return this.begun === null || this.confidential ? null : { format: FORMAT, ...this.begun, inputs: [...this.inputs], ticks: this.ticks };
  }
}
