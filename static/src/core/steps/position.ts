/**
 * A lesson's text assumes that its blocks have run once, in order. How far a run has followed them is read from its
 * inputs and events, so the answer also holds after a reload, in a branch, and for a run from another device.
 */

import { SESSION } from "../attempt.ts";
import { type Recording, sameWorld, TICK_MICROS, type World } from "../recording.ts";
import type { Action, Command, Run } from "./actions.ts";

/** The runnable blocks of a lesson, each as its lines, and the cluster that they are written for. */
export interface Lesson {
  readonly world: World;
  readonly blocks: readonly (readonly string[])[];
  /** For each block, whether later ones work without it. `quorumlab lesson check` verifies that it has no effect. */
  readonly optional: readonly boolean[];
}

/** Why a run is not in the state that a step assumes. */
export type Deviation =
  | { readonly is: "exercise" | "other cluster" | "repeat" | "interrupted" | "unknown effect" }
  | { readonly is: "skip"; readonly blocks: number }
  /** `command` is empty for a saved file. */
  | { readonly is: "change"; readonly command: string };

export interface Position {
  /** For each block that is behind the run, how many inputs it had after the block's last line, or SKIPPED. */
  readonly ends: readonly number[];
  /** The index of the last of those blocks that may have changed something, or -1. */
  readonly lastChange: number;
  /** Set if the run has done something that the lesson does not. */
  readonly left: Deviation | null;
}

const SKIPPED = -1;
const INTERRUPTED: Deviation = { is: "interrupted" };
const UNKNOWN: Deviation = { is: "unknown effect" };

/** Returns how far a run has followed a lesson. Additional actions without an effect make no difference. */
export function positionOf(lesson: Lesson, { recording, actions }: Run): Position {
  const imported = recording.inputs[0]?.[1].type === "import";
  if (recording.exercise !== undefined || imported || !sameWorld(recording.world, lesson.world)) {
    return { ends: [], lastChange: -1, left: { is: recording.exercise === undefined ? "other cluster" : "exercise" } };
  }
  const interrupted = new Set(actions.filter(({ is }) => is === "interrupt").map(({ command }) => command));
  const additional = new Set<Command>();
  const progress = new Progress(lesson);
  for (const action of actions) {
    const { command } = action;
    const line = normalize(action.text);
    if (command === null || additional.has(command) || (line === null && action.is !== "save")) {
      continue;
    }
    const typed = action.is === "line" && action.session === SESSION;
    if (!typed || !progress.seek(line, command)) {
      if (command.effect !== "none") {
        return progress.position(command.effect === "changed" ? { is: "change", command: line ?? "" } : UNKNOWN);
      }
      additional.add(command);
    } else if (!interrupted.has(command)) {
      progress.enter(action, command);
    } else if (progress.halfDone || command.effect !== "none") {
      return progress.position(INTERRUPTED);
    } else {
      progress.restartBlock();
      additional.add(command);
    }
  }
  return progress.position(progress.halfDone ? INTERRUPTED : null);
}

/** A cursor in the lines of a lesson. */
class Progress {
  private readonly blocks: readonly string[][];
  private readonly ends: number[] = [];
  private lastChange = -1;
  /** The command of each line of the next block that has been entered. */
  private entered: Command[] = [];

  constructor(private readonly lesson: Lesson) {
    this.blocks = lesson.blocks.map(commandsOf);
    this.finishBlocks(0);
  }

  /** The next block has not ended, and may already have changed something. */
  get halfDone(): boolean {
    return this.entered.some(({ effect }) => effect !== "none");
  }

  position(left: Deviation | null): Position {
    return { ends: this.ends, lastChange: this.lastChange, left };
  }

  /** Reports whether the lesson can continue with a line. It may start its block again, or skip optional ones. */
  seek(line: string | null, command: Command): boolean {
    const next = this.ends.length;
    if (line === this.blocks[next]?.[this.entered.length]) {
      return true;
    }
    const found = this.blocks.findIndex((block, step) => step >= next && block[0] === line);
    if (found < 0 || this.halfDone || this.entered.includes(command) || !canSkip(this.lesson, next, found)) {
      return false;
    }
    this.ends.push(...Array<number>(found - next).fill(SKIPPED));
    this.restartBlock();
    return true;
  }

  enter(action: Action, command: Command): void {
    this.entered.push(command);
    this.finishBlocks(action.input + 1);
  }

  restartBlock(): void {
    this.entered = [];
  }

  private finishBlocks(end: number): void {
    while (this.blocks[this.ends.length]?.length === this.entered.length) {
      this.lastChange = this.halfDone ? this.ends.length : this.lastChange;
      this.ends.push(end);
      this.restartBlock();
    }
  }
}

/** Returns the position that a run is expected to have once it has finished a step that it is still typing. */
export function positionAfter(lesson: Lesson, step: number): Position {
  const optional = lesson.optional.slice(0, step + 1);
  return { ends: optional.map(() => SKIPPED), lastChange: optional.lastIndexOf(false), left: null };
}

/** Returns null if the block with the index `step` would find the state that its text assumes. */
export function deviationAt(lesson: Lesson, step: number, { ends, lastChange, left }: Position): Deviation | null {
  if (lastChange >= step) {
    return { is: "repeat" };
  }
  return left ?? (canSkip(lesson, ends.length, step) ? null : { is: "skip", blocks: step - ends.length });
}

/** A way to a step's starting state: replay `recording`, and then type `blocks`. */
export interface Route {
  readonly recording: Recording;
  readonly blocks: Lesson["blocks"];
}

/**
 * Returns the route that types the fewest blocks. It starts from a part of one of `runs`, whose checkpoints it can then
 * use, or else from `start`. Among equally good runs, the first is used.
 */
export function routeTo(lesson: Lesson, step: number, runs: readonly Run[], start: Recording): Route {
  let best: Route = { recording: start, blocks: lesson.blocks.slice(0, step) };
  for (const run of runs.filter(({ recording }) => recording.lab === start.lab)) {
    const behind = [...positionOf(lesson, run).ends.slice(0, step), SKIPPED];
    const ends = behind.slice(0, behind.indexOf(SKIPPED)); // a restored step gets the time that a skipped block takes
    const end = ends.at(-1) ?? 0;
    if (step - ends.length < best.blocks.length) {
      const { inputs, ticks } = run.recording;
      const latest = inputs[end]?.[0] ?? ticks;
      // Blocks are typed from where the last one ended, so that they can be prepared while time passes.
      const cut = ends.length < step ? Math.min(latest, exitTick(run, end - 1)) : latest;
      const recording = { ...run.recording, inputs: inputs.slice(0, end), ticks: cut };
      best = { recording, blocks: lesson.blocks.slice(ends.length, step) };
    }
  }
  return best;
}

/** Returns the tick at which the command of an input has exited, or Infinity if that is not known. */
function exitTick({ actions }: Run, input: number): number {
  const exitedAt = actions.findLast((action) => action.input === input)?.command?.exitedAt;
  return Math.ceil((exitedAt ?? Infinity) / TICK_MICROS);
}

function canSkip(lesson: Lesson, from: number, to: number): boolean {
  return lesson.optional.slice(from, to).every((optional) => optional);
}

/** Leaves out blank lines and comments, which a learner who types a block by hand also does. */
function commandsOf(block: readonly string[]): string[] {
  return block.map(normalize).filter((line) => line !== null);
}

/** Returns a line as it is compared, or null if it has no command. */
function normalize(line: string): string | null {
  const text = line.trim().replace(/\s+/g, " ");
  return text === "" || text.startsWith("#") ? null : text;
}
