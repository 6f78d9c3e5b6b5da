/**
 * A lesson's text assumes that its blocks have run once, in order. How far a run has followed them is read from its
 * inputs alone, so the answer also holds after a reload, in a branch, and for a run from another device.
 */

import { SESSION } from "../attempt.ts";
import { type Input, type Recording, sameWorld, type World } from "../recording.ts";
import { isReadOnly } from "./readonly.ts";

/** The runnable blocks of a lesson, each as its lines, and the cluster that they are written for. */
export interface Lesson {
  readonly world: World;
  readonly blocks: readonly (readonly string[])[];
  /** Command lines that are known to have done nothing, because the shell did not find their command. */
  readonly typos?: ReadonlySet<string>;
}

/** Why a run is not in the state that a step assumes. */
export type Deviation =
  | { readonly is: "exercise" | "other cluster" | "repeat" | "interrupted" }
  | { readonly is: "skip"; readonly blocks: number }
  /** `command` is empty for an input that is not a command, such as a saved file. */
  | { readonly is: "change"; readonly command: string };

export interface Position {
  /** For each block that is behind the run, how many inputs it had after the block's last line, or SKIPPED. */
  readonly ends: readonly number[];
  /** Set if the run has done something that the lesson does not. */
  readonly left: Deviation | null;
}

const SKIPPED = -1;

/** Returns how far a run has followed a lesson. Additional read-only commands, or missing ones, make no difference. */
export function positionOf(lesson: Lesson, { world, exercise, inputs }: Recording): Position {
  if (exercise !== undefined || !sameWorld(world, lesson.world)) {
    return { ends: [], left: { is: exercise === undefined ? "other cluster" : "exercise" } };
  }
  const blocks = lesson.blocks.map(commandsOf);
  const ends: number[] = [];
  let entered = 0; // lines of the next block
  let looking = false; // the latest command is an additional, read-only one
  const finishBlocks = (end: number): void => {
    for (; blocks[ends.length]?.length === entered; entered = 0) {
      ends.push(end);
    }
  };
  finishBlocks(0);
  for (const [i, [, input]] of inputs.entries()) {
    const command = commandOf(input);
    if (command === null || (looking && (input.type === "interrupt" || input.type === "eof"))) {
      continue;
    }
    const typed = input.type === "line" && input.session === SESSION;
    if (typed && command !== blocks[ends.length]?.[entered]) {
      const later = blocks.findIndex((block, step) => step > ends.length && block[0] === command);
      if (later >= 0 && blocks.slice(ends.length, later).every(isOptional)) {
        ends.push(...Array<number>(later - ends.length).fill(SKIPPED));
        entered = 0;
      }
    }
    const expected = typed && command === blocks[ends.length]?.[entered];
    looking = !expected && (isReadOnly(command) || lesson.typos?.has(command) === true);
    if (expected) {
      entered++;
      finishBlocks(i + 1);
    } else if (!looking) {
      return { ends, left: input.type === "interrupt" ? { is: "interrupted" } : { is: "change", command } };
    }
  }
  const begun = blocks[ends.length]?.slice(0, entered) ?? [];
  return { ends, left: begun.every(isReadOnly) ? null : { is: "interrupted" } };
}

/** Returns null if the block with the index `step` would find the state that its text assumes. */
export function deviationAt(lesson: Lesson, step: number, { ends, left }: Position): Deviation | null {
  const since = lesson.blocks.slice(step, ends.length);
  if (!since.every((block) => commandsOf(block).every(isReadOnly))) {
    return { is: "repeat" };
  }
  const skipped = lesson.blocks.slice(ends.length, step);
  return left ?? (skipped.map(commandsOf).every(isOptional) ? null : { is: "skip", blocks: skipped.length });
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
export function routeTo(lesson: Lesson, step: number, runs: readonly Recording[], start: Recording): Route {
  let best: Route = { recording: start, blocks: lesson.blocks.slice(0, step) };
  for (const run of runs.filter(({ lab }) => lab === start.lab)) {
    const behind = [...positionOf(lesson, run).ends.slice(0, step), SKIPPED];
    const ends = behind.slice(0, behind.indexOf(SKIPPED)); // a restored step gets the time that a skipped block takes
    const end = ends.at(-1) ?? 0;
    if (step - ends.length < best.blocks.length) {
      const recording = { ...run, inputs: run.inputs.slice(0, end), ticks: run.inputs[end]?.[0] ?? run.ticks };
      best = { recording, blocks: lesson.blocks.slice(ends.length, step) };
    }
  }
  return best;
}

/** Reports whether later blocks work without a block: it changes nothing, and waits for nothing. */
function isOptional(commands: readonly string[]): boolean {
  return commands.every((command) => isReadOnly(command) && !/\b(wait|until|sleep)\b/.test(command));
}

/** Leaves out blank lines and comments, which a learner who types a block by hand also does. */
function commandsOf(block: readonly string[]): string[] {
  return block.map(normalize).filter((line) => line !== null);
}

/** Returns a line as it is compared, or null if it has no command. */
export function normalize(line: string): string | null {
  const text = line.trim().replace(/\s+/g, " ");
  return text === "" || text.startsWith("#") ? null : text;
}

/** Returns the command line of an input, "" for another input that can change something, and null for the rest. */
function commandOf(input: Input): string | null {
  switch (input.type) {
    case "line":
      return normalize(input.text);
    case "lab":
      return normalize(`lab ${input.text}`);
    case "complete":
    case "open":
      return null;
    default:
      return "";
  }
}
