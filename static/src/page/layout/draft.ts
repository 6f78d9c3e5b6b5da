/** A layout as it is typed into the form. Only tools.wasm decides whether it is valid. */

import type { Layout } from "../../core/layout/types.ts";
import { millisField, parseMillisField } from "../../core/typedsites.ts";

export interface DraftSite {
  readonly name: string;
  readonly members: string;
  /** The round trips to each earlier site, and last the one within this site, which is empty for the default. */
  readonly trips: readonly string[];
}

export const SETTINGS = ["fsyncMs", "heartbeatMs", "electionMs", "seeds"] as const;
export type Setting = (typeof SETTINGS)[number];

export interface Draft extends Readonly<Record<Setting, string>> {
  readonly sites: readonly DraftSite[];
}

/** The round trip between the sites with the indexes `from` and `to`. `from` is never the later one. */
export interface Trip {
  readonly from: number;
  readonly to: number;
  readonly between: readonly [string, string];
  readonly ms: string;
}

/** The round trip that the form proposes for a new site. */
const NEW_TRIP_MS = "10";

export function draftOf(layout: Layout): Draft {
  const trip = (a: string, b: string): string => {
    const given = layout.roundTrips.find(({ between: [x, y] }) => (x === a && y === b) || (x === b && y === a));
    return given === undefined ? "" : millisField(given.ms);
  };
  return {
    sites: layout.sites.map(({ name, members }, i) => ({
      name,
      members: String(members),
      trips: layout.sites.slice(0, i + 1).map((other) => trip(other.name, name)),
    })),
    fsyncMs: millisField(layout.fsyncMs),
    heartbeatMs: millisField(layout.heartbeatMs),
    electionMs: millisField(layout.electionMs),
    seeds: String(layout.seeds),
  };
}

/** An empty field becomes 0, which tools.wasm rejects. An absent one would silently get its default. */
export function layoutOf(draft: Draft): Layout {
  const millis = (text: string): number => parseMillisField(text) || 0;
  return {
    sites: draft.sites.map(({ name, members }) => ({ name: name.trim(), members: Number(members) })),
    roundTrips: givenTrips(draft).map(({ between, ms }) => ({ between, ms: millis(ms) })),
    fsyncMs: millis(draft.fsyncMs),
    heartbeatMs: millis(draft.heartbeatMs),
    electionMs: millis(draft.electionMs),
    seeds: Number(draft.seeds),
  };
}

/** Lists the fields that must be whole numbers, as JSON, and are not. tools.wasm could not read such a layout. */
export function nonIntegers({ sites, seeds }: Layout): string[] {
  const counts = [
    ...sites.map(({ members }, i) => [`sites.${i}.members`, members] as const),
    ["seeds", seeds] as const,
  ];
  return counts.filter(([, count]) => !Number.isSafeInteger(count)).map(([field]) => field);
}

/** Lists the times that cannot be read, such as `1,500`. */
export function nonNumbers(draft: Draft): string[] {
  const times = [
    ...givenTrips(draft).map(({ ms }, i) => [`roundTrips.${i}`, ms] as const),
    ...SETTINGS.filter((name) => name !== "seeds").map((name) => [name, draft[name]] as const),
  ];
  return times.filter(([, text]) => text.trim() !== "" && Number.isNaN(parseMillisField(text))).map(([field]) => field);
}

/** Equal for drafts of the same layout. */
export function keyOf(draft: Draft): string {
  return JSON.stringify(layoutOf(draft));
}

export function tripsOf({ sites }: Draft): Trip[] {
  return sites.flatMap((a, from) =>
    sites.slice(from).map((b, i) => ({
      from,
      to: from + i,
      between: [a.name.trim(), b.name.trim()] as const,
      ms: b.trips[from] ?? "",
    })),
  );
}

/** The round trips that the layout lists, in its order. */
export function givenTrips(draft: Draft): Trip[] {
  return tripsOf(draft).filter(({ from, to, ms }) => from !== to || ms !== "");
}

export function changeSite(draft: Draft, index: number, change: Partial<DraftSite>): Draft {
  return { ...draft, sites: draft.sites.map((site, i) => (i === index ? { ...site, ...change } : site)) };
}

export function changeTrip(draft: Draft, { from, to }: Trip, ms: string): Draft {
  return changeSite(draft, to, { trips: draft.sites[to]?.trips.map((old, i) => (i === from ? ms : old)) ?? [] });
}

export function addSite(draft: Draft): Draft {
  const { sites } = draft;
  let number = sites.length + 1;
  while (sites.some(({ name }) => name === `site${number}`)) {
    number++;
  }
  const site = { name: `site${number}`, members: "1", trips: [...sites.map(() => NEW_TRIP_MS), ""] };
  return { ...draft, sites: [...sites, site] };
}

export function removeSite(draft: Draft, index: number): Draft {
  const others = <T>(all: readonly T[]): T[] => all.filter((_, i) => i !== index);
  return { ...draft, sites: others(draft.sites).map((site) => ({ ...site, trips: others(site.trips) })) };
}
