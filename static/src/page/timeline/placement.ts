/** Chooses which explanations get a button on the timeline, where there is not room for all. */

import type { WhyEvent } from "../../core/event.ts";
import { type Scale, toX } from "./scale.ts";

export interface Pin {
  readonly sentence: WhyEvent;
  /** The button's center. */
  readonly x: number;
}

/**
 * Returns buttons of a width that do not overlap, in order of time. The last explanation up to `now` always has one, so
 * rewinding reaches them all. After it come outages and then elections, the latest first.
 */
export function placePins(sentences: readonly WhyEvent[], scale: Scale, now: number, width: number): Pin[] {
  const visible = sentences.filter(({ t }) => t >= scale.begin && t <= scale.begin + scale.length).reverse();
  const current = visible.find(({ t }) => t <= now);
  const rank = (sentence: WhyEvent): number => (sentence === current ? 0 : sentence.verb === "election" ? 2 : 1);
  const pins: Pin[] = [];
  for (const sentence of visible.sort((a, b) => rank(a) - rank(b))) {
    const x = Math.round(Math.max(width / 2, Math.min(scale.width - width / 2, toX(scale, sentence.t))));
    if (pins.every((pin) => Math.abs(pin.x - x) >= width)) {
      pins.push({ sentence, x });
    }
  }
  return pins.sort((a, b) => a.x - b.x);
}

/** A time under the track. */
export interface Label {
  readonly x: number;
  readonly anchor: "start" | "middle";
  readonly text: string;
}

/** An upper bound for the width of a label's character. */
const DIGIT_WIDTH = 6.5;
/** On a touch screen, a button takes taps this far outside its border (why.css). */
const TOUCH_MARGIN = 4;

/** Reports whether a button of a width would hide any part of a label. */
export function covers(pin: Pin, width: number, { x, anchor, text }: Label): boolean {
  const half = (text.length * DIGIT_WIDTH) / 2;
  const center = anchor === "start" ? x + half : x;
  return Math.abs(pin.x - center) < width / 2 + TOUCH_MARGIN + half;
}
