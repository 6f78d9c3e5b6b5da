/** Runs lines in the terminal and tells what came of them: for code blocks, predictions and the playback of solutions. */

import { CONTINUATION_PROMPT, SESSION } from "../../core/attempt.ts";
import type { Event } from "../../core/event.ts";
import type { Lab } from "../lab.ts";

/** What a terminal offers to those who type into it for the learner. */
export interface Typist {
  /** `done` hears of each line whether it was entered or dropped. The result withdraws the lines that still wait. */
  run(text: string, done?: (entered: boolean) => void): () => void;
  typeLine(text: string, pace: () => number): Promise<boolean>;
  stop(): void;
  cancel(): void;
  focus(): void;
  readonly busy: boolean;
  onTyped: (() => void) | null;
}

/** What lines printed, on both streams, and whether they ran to their end. */
export interface Ran {
  readonly output: string;
  readonly whole: boolean;
}

export interface BlockProgress {
  /** In `input` and `editor`, the block waits for the learner to use the terminal. */
  readonly state: "queued" | "running" | "input" | "editor" | "finished" | "stopped";
  readonly output: string;
  /** The exit status of the last command that failed, or 0. */
  readonly status: number;
  /** The ID of the latest explanation of one of its commands. */
  readonly explanation?: number;
}

export interface BlockObserver {
  /** After the block has ended, this still hears the output of its background jobs, until the next command. */
  changed(progress: BlockProgress): void;
  /** Withdraws a queued block, and interrupts a running one as Ctrl+C does. */
  readonly abort: AbortSignal;
}

export const hasEnded = ({ state }: BlockProgress): boolean => state === "finished" || state === "stopped";

/** Only so much of the end of the output is kept. */
export const MAX_OUTPUT_CHARS = 20_000;
const INTERRUPTED = 130;
/** Terminal control sequences, such as the colors of jq. */
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]/g;

interface Block {
  progress: BlockProgress;
  /** The lines that have not been entered or dropped. */
  waiting: number;
  /** The lab has started one of its commands. */
  began: boolean;
  interrupted: boolean;
  update(change: Partial<BlockProgress>): void;
}

/** Runner listens to one terminal for all who type into it. */
export class Runner {
  /** The block that the terminal's output belongs to. */
  private current: Block | null = null;
  private readonly prompts = new Set<(there: boolean) => void>();

  /** Make it after the terminal, so that the terminal has seen each event before. */
  constructor(
    private readonly lab: Lab,
    readonly terminal: Typist,
  ) {
    lab.onEvent((event) => this.hear(event));
    lab.onReset(() => this.reset());
  }

  /** Types a block after those that wait. Resolves at the prompt after its last line, or when it is stopped. */
  run(text: string, observer?: BlockObserver): Promise<Ran> {
    return new Promise((resolve) => {
      const block: Block = {
        progress: { state: "queued", output: "", status: 0 },
        waiting: linesOf(text).length,
        began: false,
        interrupted: false,
        update(change) {
          block.progress = { ...block.progress, ...change };
          observer?.changed(block.progress);
          if (hasEnded(block.progress)) {
            resolve({ output: block.progress.output, whole: block.progress.state === "finished" });
          }
        },
      };
      block.update({});
      // The terminal can enter a line at a prompt that this has not heard yet, and which ends the previous line.
      const withdraw = this.terminal.run(text, (entered) => queueMicrotask(() => this.settleLine(block, entered)));
      observer?.abort.addEventListener("abort", () => {
        withdraw();
        if (this.current === block && !hasEnded(block.progress)) {
          block.interrupted = true;
          this.terminal.cancel();
        }
      });
    });
  }

  /**
   * Gets the terminal ready for a block, by interrupting an unfinished command that would swallow it. Resolves to false
   * if an editor is open, which would take the lines as ex commands, unless the block begins with one.
   */
  async makeWayFor(text: string): Promise<boolean> {
    const session = this.lab.state.sessions.get(SESSION);
    if (this.terminal.busy || session === undefined) {
      return true;
    }
    if (session.editing !== null) {
      return text.startsWith(":");
    }
    if (session.prompt === CONTINUATION_PROMPT) {
      const prompt = this.nextPrompt();
      this.terminal.cancel();
      await prompt;
    }
    return true;
  }

  /** nextPrompt resolves when the terminal waits for a line, be it one that goes on; false if the world ends before. */
  nextPrompt(): Promise<boolean> {
    return new Promise((done) => this.prompts.add(done));
  }

  private settleLine(block: Block, entered: boolean): void {
    block.waiting--;
    if (hasEnded(block.progress)) {
      return;
    }
    if (!entered) {
      block.update({ state: "stopped" });
      return;
    }
    if (this.current !== block) {
      this.stopCurrent();
      this.current = block;
    }
    block.update({ state: "running" });
  }

  private hear(event: Event): void {
    if (!("session" in event) || event.session !== SESSION) {
      return;
    }
    if (event.type === "prompt") {
      settle(this.prompts, (done) => done(true));
    }
    // A block that starts a branch must not get the output of the commands that are replayed first.
    if (this.current !== null && !this.lab.runs.retold) {
      this.apply(this.current, event);
    }
  }

  private apply(block: Block, event: Event): void {
    if (event.type === "output") {
      const text = withoutEscapes(event.text ?? "");
      block.update({ output: (block.progress.output + text).slice(-MAX_OUTPUT_CHARS) });
    } else if (hasEnded(block.progress)) {
      this.current = event.type === "command" ? null : block;
    } else if (event.type === "command") {
      block.began = true;
    } else if (event.type === "why") {
      block.update({ explanation: event.id });
    } else if (event.type === "clear") {
      block.update({ output: "" });
    } else if (event.type === "read") {
      block.update({ state: "input" });
    } else if (event.type === "exit") {
      block.interrupted ||= event.code === INTERRUPTED;
      block.update({ state: "running", status: event.code || block.progress.status });
    } else if ((event.type === "prompt" || event.type === "edit") && block.waiting === 0) {
      if (this.lab.state.sessions.get(SESSION)?.editing) {
        block.update({ state: "editor" });
      } else if (event.type === "prompt") {
        block.update({ state: block.interrupted ? "stopped" : "finished" });
      }
    }
  }

  private reset(): void {
    settle(this.prompts, (done) => done(false));
    // A line that is entered at an earlier instant starts a branch, and runs there.
    if (this.current?.began || !this.lab.runs.replay.running) {
      this.stopCurrent();
    }
  }

  private stopCurrent(): void {
    if (this.current !== null && !hasEnded(this.current.progress)) {
      this.current.update({ state: "stopped" });
    }
    this.current = null;
  }
}

export function withoutEscapes(output: string): string {
  return output.replace(ESCAPES, "");
}

export function linesOf(block: string): string[] {
  return block.replace(/\n+$/, "").split("\n");
}

/** settle empties a set and tells everyone who was in it. */
function settle<T>(set: Set<T>, tell: (one: T) => void): void {
  const all = [...set];
  set.clear();
  all.forEach(tell);
}
