/** Decides which settings of a sandbox link apply. Each one is used, or refused with a reason. */

import { PARAMETERS as CASE_PARAMETERS } from "../puzzles/scenario.ts";
import { refusedLink } from "../strings/sandbox.ts";
import { topologyOf } from "./presets.ts";

const CHOICES = ["machines", "members", "etcd", "data", "transport"] as const;
type Choice = (typeof CHOICES)[number];

/** The dialog for sites checks these. They can be repeated. */
const SITES = ["site", "rtt"];

/** Other parts of the page read these. */
const OF_THE_PAGE = ["log", "class", "learner", "link", "workshop", "watch", "present", ...CASE_PARAMETERS];

/** Mail programs and social networks add these to any link. */
const TRACKING = /^(utm_|mc_)|clid$/;

export interface Refusal {
  readonly name: string;
  readonly value: string;
  readonly why: string;
}

export interface Link {
  readonly settings: URLSearchParams;
  readonly refused: readonly Refusal[];
}

/** `offered` has the values of each choice in the bar. */
export function readLink(
  query: URLSearchParams,
  offered: Readonly<Record<Choice, readonly string[]>>,
  fragment = "",
): Link {
  const fixedBy = ["log", ...CASE_PARAMETERS].find((name) => query.has(name));
  const topology = topologyOf(query.get("machines")?.trim().toLowerCase() ?? "");
  const settings = new URLSearchParams();

  const whyNot = (name: string, value: string): string | null => {
    const choice = CHOICES.find((one) => one === name);
    if (choice === undefined && !SITES.includes(name)) {
      return refusedLink.unknown([...CHOICES, ...SITES]);
    }
    if (fixedBy !== undefined && (name !== "members" || fixedBy === "log")) {
      return refusedLink.fixedByCase(fixedBy);
    }
    if (choice === undefined) {
      return null;
    }
    if (!offered[choice].includes(value)) {
      return refusedLink.notOffered(offered[choice]);
    }
    if (settings.has(name) && settings.get(name) !== value) {
      return refusedLink.twice;
    }
    const agrees = name === "machines" || (name === "members" && Number(value) === topology?.members);
    return topology !== null && !agrees ? refusedLink.fixedByMachines : null;
  };

  const refused: Refusal[] = [];
  for (const [name, typed] of query) {
    if (typed === "" || OF_THE_PAGE.includes(name) || TRACKING.test(name)) {
      continue;
    }
    const plain = SITES.includes(name) ? typed : typed.trim().toLowerCase();
    const value = name === "etcd" ? seriesOf(plain) : plain;
    const why = whyNot(name, value);
    if (why === null) {
      settings.append(name, value);
    } else {
      refused.push({ name, value: typed, why });
    }
  }
  // Links to the layout page have the same settings in their fragment.
  for (const [name, value] of new URLSearchParams(fragment.slice(1))) {
    if (value !== "" && [...CHOICES, ...SITES].includes(name)) {
      refused.push({ name, value, why: refusedLink.inFragment });
    }
  }
  // Machines from an earlier visit would override every other setting.
  if (settings.size > 0 && !settings.has("machines")) {
    settings.set("machines", "alone");
  }
  return { settings, refused };
}

/** Returns "3.7" for "v3.7.4". */
export function seriesOf(version: string): string {
  return version.match(/\d+\.\d+/)?.[0] ?? version;
}
