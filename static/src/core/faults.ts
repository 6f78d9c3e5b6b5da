/** Tells faults from repairs. The lab reports both as `fault` events, whose text is the arguments of a `lab` command. */

import type { FaultEvent } from "./event.ts";
import { DEFAULT_LATENCY_MICROS } from "./state.ts";

const REPAIRS = [
  /^(start|resume|heal)\b/,
  /^power \S+ on$/,
  /^disk \S+ ok$/,
  /^firewall \S+ \d+ accept\b/,
  /^loss (.* )?0%$/,
  new RegExp(`^latency (\\S+ \\S+ )?${DEFAULT_LATENCY_MICROS / 1000}ms$`),
  /^timeouts (.* )?default$/,
  /^clients resume$/,
  /^site .* (on|heal)$/,
];

/** Returns the arguments of the `lab` command. An event without a text has only the verb and the members. */
export function faultText({ text, verb, members = [] }: FaultEvent): string {
  return text ?? [verb, ...members].join(" ");
}

/** Reports whether the text of a `fault` event starts something or removes a fault. */
export function isRepair(text: string): boolean {
  return REPAIRS.some((pattern) => pattern.test(text));
}
