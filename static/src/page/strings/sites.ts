/** Messages about sites. */

import { isCutOff } from "../../core/sites.ts";
import type { Route, SiteView, State } from "../../core/state.ts";
import { count } from "./grammar.ts";

const millis = (micros: number): number => micros / 1000;
const trip = ({ up, roundTripMicros }: Route): string => (up ? `${millis(roundTripMicros)} ms` : "cut");
const tripTo = (route: Route): string => `${route.to}: ${trip(route)}`;

/** Describes the text of a `fault` event, such as "site east off". Returns "" for another verb. */
export function siteFault(text: string): string {
  const [, a, b, action, value] = /^site (?:(\S+) (?:(\S+) )?)?(off|on|cut|heal|add|rtt)(?: (\S+))?$/.exec(text) ?? [];
  const between = b === undefined ? "between sites" : a === b ? `within ${a}` : `between ${a} and ${b}`;
  const sentences: Readonly<Record<string, string>> = {
    off: `Site ${a} loses power`,
    on: `Site ${a} has power again`,
    cut: b === undefined ? `Site ${a} is cut off` : `The link ${between} is cut`,
    heal: b === undefined ? `Site ${a} is reconnected` : `The link ${between} is repaired`,
    add: `Site ${a} now includes ${value}`,
    rtt: `The round trip ${a !== undefined && b === undefined ? `within ${a}` : between} is ${value}`,
  };
  return sentences[action ?? ""] ?? "";
}

export const sites = {
  site: "Site",
  siteTrouble: (state: State, site: SiteView) => (!site.on ? "off" : isCutOff(state, site) ? "cut off" : ""),
  tripRange: (routes: readonly Route[]) => {
    const all = routes.map(({ roundTripMicros }) => millis(roundTripMicros));
    return `${[...new Set([Math.min(...all), Math.max(...all)])].join("–")} ms`;
  },
  routesCut: (n: number) => `${count(n, "link")} cut`,
  siteTitle: (name: string, routes: readonly Route[]) =>
    [`Site ${name}`, ...routes.map((route) => `Round trip to ${tripTo(route)}`)].join("\n"),
  routeLabel: trip,
  routeTo: tripTo,
  routeTitle: (route: Route) => `Round trip between ${route.from} and ${route.to}: ${trip(route)}`,
  routeFacts: (route: Route) => `${route.up ? "" : "cut · "}${millis(route.roundTripMicros)} ms round trip`,
  sitesCaption: "Sites and the round-trip times between them",
  siteColumns: ["Site", "State", "Machines", "Round trips"],
  siteLegend: "A frame is a site, and times in milliseconds are round trips between sites. Select either for its menu.",
  siteActions: {
    cutOff: "Cut off the site",
    reconnect: "Reconnect the site",
    repair: (site: string) => `Repair the link to ${site}`,
  },
} as const;
