import type { Host } from "./host.ts";
import { type Input, type StampedInput, TICKS_PER_SECOND } from "./recording.ts";

/** The shell that lines are typed at: the one every world begins with. */
export const SESSION = 1;
/** The shell waits for the rest of a command. */
export const CONTINUATION_PROMPT = "> ";

/** What is typed into a fresh world, and how long it may take, in ticks of virtual time. */
export interface Script {
  /** Given at tick 0. */
  readonly exercise: Extract<Input, { type: "exercise" }>;
  /** Typed one after the other, each once the prompt is there again. */
  readonly lines: readonly string[];
  /** Until the world is ready. */
  readonly bootTicks: number;
  /** Until a line has ended. */
  readonly lineTicks: number;
  /** Until the verdict, after the last line. */
  readonly graceTicks: number;
}

/** Ten minutes for a line and a minute for the rest, as in server/engine. */
export const patience = { bootTicks: 120 * TICKS_PER_SECOND, lineTicks: 600 * TICKS_PER_SECOND, graceTicks: 60 * TICKS_PER_SECOND } as const;

/** What ended an attempt before its time: the world was not ready, or a line (by its index) did not end. */
export type Early = { readonly late: true } | { readonly stuck: number };

/** One world in which the page types a runbook, tick for tick as server/engine does. Whoever makes one tells it what happens. */
export abstract class Attempt {
  readonly inputs: StampedInput[] = [];
  protected ready = false;
  protected decided = false;
  /** Shown and not yet answered; empty while a command runs. */
  protected prompt = "";

  constructor(protected readonly host: Host) {}

  /** look reads the events that have come since it last did, and sets ready, decided and prompt. */
  protected abstract look(): void;

  /** The shell waits for the rest of a command. */
  get incomplete(): boolean {
    return this.prompt === CONTINUATION_PROMPT;
  }

  /** type plays a script to its end; null if it came to that. Throws Crash. */
  protected type({ exercise, bootTicks, lines, lineTicks, graceTicks }: Script): Early | null {
    this.input(exercise);
    if (!this.until(bootTicks, () => this.ready && this.prompt !== "")) {
      return { late: true };
    }
    for (const [stuck, text] of lines.entries()) {
      this.prompt = "";
      this.input({ type: "line", session: SESSION, text });
      if (!this.until(lineTicks, () => this.prompt !== "")) {
        return { stuck };
      }
    }
    this.until(graceTicks, () => this.decided);
    return null;
  }

  /** input hands over an input; one that is refused is part of the history all the same. */
  private input(input: Input): void {
    this.inputs.push([this.host.ticks, input]);
    this.host.input(input);
    this.look();
  }

  /** until ticks until done, at most so often, and tells whether it came to that. */
  private until(ticks: number, done: () => boolean): boolean {
    for (let i = 0; i < ticks && !done(); i++) {
      this.host.tick();
      this.look();
    }
    return done();
  }
}
