/** Shows the evidence for a sentence. The diagram and the panels find it in `lab.spotlight`. */

import type { Event, WhyEvent } from "../../core/event.ts";
import { type Evidence, lastEvent } from "../../core/explanations.ts";
import type { History } from "../../core/history.ts";
import { SCRAPE_MICROS } from "../../core/monitoring.ts";
import type { Lab } from "../lab.ts";
import { plainText } from "../panels/code.tsx";
import type { Spotlight } from "../runs/view.ts";
import { stopwatch } from "../strings.ts";
import { showTab } from "../tabs.ts";

export type { Evidence };

const STARTS_WITH_TIME = /^At \d+:\d\d/;

/**
 * Rewinds to the evidence, highlights its members, and opens its panel at the log line or chart. `back` adds a button
 * that returns to the explanation. Does nothing while an incident is open.
 */
export function showEvidence(lab: Lab, evidence: Evidence & { members?: readonly string[] }, back?: () => void): void {
  const { at = 0, member, text = "" } = evidence;
  const resume = (lab.live.value && lab.playing.value) || lab.spotlight.value?.resume === true;
  if (!lab.turnTo(at)) {
    return;
  }
  showTab("lab");
  lab.spotlight.value = {
    members: member === undefined ? (evidence.members ?? []) : [member],
    messages: [],
    text: STARTS_WITH_TIME.test(text) ? plainText(text) : `${stopwatch(at)}  ${plainText(text)}`,
    evidence: { ...evidence, at, panel: panelFor(lab.history, evidence) },
    resume,
    ...(back && { back }),
  };
}

/** Returns a sentence's evidence. A chart shows a fault only after it has been measured, so that is a later instant. */
export function evidenceOf(history: History, sentence: WhyEvent): WhyEvent {
  if (sentence.what !== "chart") {
    return sentence;
  }
  const end = history.indexAfter(sentence.t + SCRAPE_MICROS);
  let at = sentence.t;
  for (let i = history.indexAfter(sentence.t); i < end; i++) {
    const { type, t } = history.at(i);
    at = type === "scrape" ? t : at;
  }
  return { ...sentence, at };
}

/** Returns null if the diagram is the best that the run has: monitoring, for example, may not have been started. */
export function panelFor(history: History, evidence: Evidence): NonNullable<Spotlight["evidence"]>["panel"] {
  const { at = 0, what, member, session } = evidence;
  const last = (matches: (event: Event) => boolean) => lastEvent(history, at, matches);
  switch (what) {
    case "log":
      return last((event) => event.type === "log" && (member ?? event.member) === event.member) ? "logs" : null;
    case "chart":
      return last(({ type }) => type === "scrape") ? "dashboard" : null;
    case "terminal":
      return terminalAt(history, at, session);
    default:
      return null;
  }
}

/** Returns the wanted terminal, or without one the last that was used. Returns null if it shows no command. */
function terminalAt(history: History, at: number, wanted: number | undefined): number | null {
  const cleared = new Set<number>();
  for (let i = history.indexAfter(at) - 1; i >= 0; i--) {
    const event = history.at(i);
    if (event.type === "clear") {
      cleared.add(event.session);
    } else if (event.type === "command" || event.type === "echo") {
      if (event.session > 0 && event.session === (wanted ?? event.session)) {
        return cleared.has(event.session) ? null : event.session;
      }
    }
  }
  return null;
}
