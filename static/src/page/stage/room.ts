/**
 * What a machine's box has room for: where its pods stand, how large the dots
 * are, and how its programs are called. Everything is measured in units, the
 * size of a pixel beside type of 16 pixels.
 */

import type { MachineView } from "../../core/state.ts";
import { textWidth } from "./words.ts";

/** The head of a box with its padding, and a line of programs. */
const HEAD = 38;
const LINE = 26;
/** The head where there is little more. */
const HEAD_SLIM = 26;
/** The same beside pods, and the lowest box that has a line for programs. */
const HEAD_LOW = 28;
export const ONE_LINE = HEAD_LOW + LINE;
/** The lowest box with pods below the name, and the lowest of all. */
const LOWEST_SLIM = 38;
export const LOWEST_BOX = 20;
const PADDING_SLIM = 15;
/** Font sizes: of a name, and of everything else, including the name in a slim box. */
const TYPE = { name: 15, small: 12 };
const LEAST_FOR_PODS = 14;
/** The count of programs or pods that are left out. */
export const COUNT = 30;
export const PADDING = 22;
export const SMALL_LETTER = 5.9;
/** In a lower box pods stand beside the name. */
const LOW = 78;
/** In that of a control plane they do so even here if there is room for five, so that its programs have a second line. */
const LOW_PLANE = 145;
const FIVE = 60;
/** In a narrower one a node's state is its sign alone. */
const SLIM = 130;
/** With less width the names of programs lose what they all begin with. */
const SHORT = 197;

export interface Room {
  /** Pods below the name, beside it, or with a small name and nothing else: below it, or beside it. */
  readonly shape: "tall" | "low" | "slim" | "line";
  /** Of the place for pods. */
  readonly width: number;
  readonly height: number;
  /** There is room for words about a node, and not only for signs. */
  readonly wordy: boolean;
  /** Programs have short names. */
  readonly short: boolean;
  /** The lines that are left for programs. */
  readonly lines: number;
}

/** Returns the width for words that a box needs to show its name. */
export function narrowestBox(name: string): number {
  return textWidth(name, TYPE.small, true) + PADDING_SLIM;
}

/** roomIn divides a box of which so much is free for words. */
export function roomIn(words: number, height: number, role: MachineView["role"], name: string): Room {
  const beside = (text: string): number => words - PADDING - 8 - textWidth(text, TYPE.name, true);
  const inner = words - PADDING;
  const nameOnly = { wordy: false, short: true, lines: 0 };
  if (height < LOWEST_SLIM) {
    return { shape: "line", width: words - narrowestBox(name) - 8, height: 16, ...nameOnly };
  }
  const nameFits = textWidth(name, TYPE.name, true) <= inner;
  if (height < ONE_LINE || !nameFits || (height < LOW && (words < SLIM || beside(name) < COUNT))) {
    return { shape: "slim", width: words - PADDING_SLIM, height: height - HEAD_SLIM, ...nameOnly };
  }
  if (height < LOW || (role === "control-plane" && height < LOW_PLANE && beside(name) >= FIVE)) {
    return { shape: "low", width: beside(name), height: 24, wordy: false, short: true, lines: Math.floor((height - HEAD_LOW) / LINE) };
  }
  const lines = Math.min(role === "control-plane" ? 3 : 1, Math.floor((height - HEAD - LEAST_FOR_PODS) / LINE));
  return { shape: "tall", width: inner, height: height - HEAD - LINE * lines, wordy: words >= SLIM, short: inner < SHORT, lines };
}

/** Reports whether a note in small type fits beside the name in a tall box. */
export function fitsBeside(name: string, note: string, room: Room): boolean {
  return room.shape === "tall" && textWidth(name, TYPE.name, true) + 8 + noteWidth(note) <= room.width;
}

/** Returns the width of a note in small type, which may be bold. */
export function noteWidth(note: string): number {
  return textWidth(note, TYPE.small, true);
}

/** A program's label in a machine's box. The lower the rank, the more it tells the learner. */
export interface Label {
  readonly width: number;
  readonly rank: number;
}

/** Returns the labels that fit into lines of a width, in their order. If some do not, it leaves room for their count. */
export function labelsThatFit<T extends Label>(all: readonly T[], width: number, lines: number): T[] {
  const linesOf = (widths: readonly number[]): number => {
    let [used, x] = [1, 0];
    for (const one of widths) {
      [used, x] = x + one > width ? [used + 1, one] : [used, x + one];
    }
    return widths.some((one) => one > width) ? Infinity : used;
  };
  const byRank = [...all].sort((a, b) => a.rank - b.rank);
  for (let n = all.length; n > 0; n--) {
    const kept = all.filter((label) => byRank.indexOf(label) < n);
    if (linesOf([...kept.map((label) => label.width), ...(n < all.length ? [COUNT] : [])]) <= lines) {
      return kept;
    }
  }
  return [];
}

/** The room that a dot takes: as it is drawn, at most, and if there are so many that more rows are no help. */
export const POD = 12;
const LARGEST = 17;
const SMALLEST = 8;
const SIZES = [15, POD, SMALLEST] as const;

/** How dots stand in a place: a square of so many pixels for each, so many in a row, and how many there are. */
export interface Grid {
  readonly pitch: number;
  readonly columns: number;
  readonly shown: number;
}

/** gridFor finds the fewest rows in which n dots are large, or else as they are drawn, or else small. If not even small ones fit, some are left out, and there is room to say how many. */
export function gridFor(n: number, width: number, height: number): Grid {
  for (const least of SIZES) {
    for (let rows = 1; rows * least <= height; rows++) {
      const columns = Math.ceil(n / rows);
      const pitch = Math.floor(Math.min(LARGEST, width / columns, height / rows));
      if (pitch >= least) {
        return { pitch, columns: Math.max(columns, Math.floor(width / pitch)), shown: n };
      }
    }
  }
  const columns = Math.max(0, Math.floor((width - COUNT) / SMALLEST));
  const rows = Math.max(1, Math.floor(height / SMALLEST));
  return { pitch: SMALLEST, columns: Math.max(1, columns), shown: columns * rows };
}
