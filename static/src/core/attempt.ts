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
  /** Until the answer to a check, which follows if there is still no verdict. Without it, there is no check. */
  readonly checkTicks?: number;
  /** Until the verdict of a sealed task, which is ended last. Without it, the task is not ended. */
  readonly endTicks?: number;
}

/** Ten minutes for a line and a minute for the rest, as in server/engine. */
export const patience = { bootTicks: 120 * TICKS_PER_SECOND, lineTicks: 600 * TICKS_PER_SECOND, graceTicks: 60 * TICKS_PER_SECOND } as const;

/** What ended an attempt before its time: the world was not ready, or a line (by its index) did not end. */
export type Early = { readonly late: true } | { readonly stuck: number };

/** One world with somebody typing, tick for tick as server/engine does. Whoever makes one tells it what happens. */
export abstract class Attempt {
  readonly inputs: StampedInput[] = [];
  protected ready = false;
  protected decided = false;
  /** The grader has given its last answer to a check. */
  protected checked = false;
  /** Shown and not yet answered; empty while a command runs. */
  protected prompt = "";

  constructor(protected readonly host: Host) {}

  /** look reads the events that have come since it last did, and sets ready, decided, checked and prompt. */
  protected abstract look(): void;

  /** The shell waits for the rest of a command. */
  get incomplete(): boolean {
    return this.prompt === CONTINUATION_PROMPT;
  }

  /** type plays a script to its end; null if it came to that. Throws Crash. */
  protected type(script: Script): Early | null {
    return this.begin(script) ? this.goOn(script) : { late: true };
  }

  /** begin waits until the exercise stands and the shell waits for a line; false if that took too long. */
  protected begin({ exercise, bootTicks }: Script): boolean {
    this.input(exercise);
    return this.until(bootTicks, () => this.ready && this.prompt !== "");
  }

  /** goOn types the lines of a script into a world that has begun. */
  protected goOn({ lines, lineTicks, graceTicks, checkTicks = 0, endTicks = 0 }: Script): Early | null {
    for (const [stuck, text] of lines.entries()) {
      this.prompt = "";
      this.input({ type: "line", session: SESSION, text });
      if (!this.until(lineTicks, () => this.prompt !== "")) {
        return { stuck };
      }
    }
    if (!this.until(graceTicks, () => this.decided) && checkTicks > 0) {
      this.input({ type: "check" });
      this.until(checkTicks, () => this.decided || this.checked);
    }
    if (endTicks > 0) {
      this.input({ type: "finish" });
      this.until(endTicks, () => this.decided);
    }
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
