/** The Why? buttons under the timeline's elections and outages. */

import type { WhyEvent } from "../../core/event.ts";
import type { Lab } from "../lab.ts";
import { stopwatch, strings } from "../strings.ts";
import { type Pin, placePins } from "./placement.ts";
import type { Scale } from "./scale.ts";

export const PIN_WIDTH = Math.max(40, 8 * strings.why.length);

export function pinsOf(lab: Lab, scale: Scale): Pin[] {
  return placePins(lab.explains ? lab.chronicle.explanations.onTimeline() : [], scale, lab.now, PIN_WIDTH);
}

/** `growth` converts the scale's units to pixels. */
export function Pins({ lab, pins, growth }: { lab: Lab; pins: readonly Pin[]; growth: number }) {
  return (
    <>
      {pins.map(({ sentence, x }) => (
        <button
          type="button"
          key={sentence.id}
          class={`why-button is-${sentence.verb}`}
          style={{ left: `${x * growth}px` }}
          title={labelOf(sentence)}
          aria-label={labelOf(sentence)}
          aria-haspopup="dialog"
          onClick={() => void lab.explainer?.open(sentence.id)}
        >
          {strings.why}
        </button>
      ))}
    </>
  );
}

/** Never quotes the explanation, which may be a hint. */
function labelOf({ verb, t }: WhyEvent): string {
  const label = verb === "election" ? strings.whyElection : verb === "outage" ? strings.whyOutage : strings.whyWorkload;
  return label(stopwatch(t).slice(0, -2));
}
