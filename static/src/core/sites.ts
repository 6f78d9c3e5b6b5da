/** What can be asked about the sites of a State. */

import { DEFAULT_LATENCY_MICROS, linkKey, linkUp, type Route, type SiteView, type State } from "./state.ts";

/** Returns the name of a machine's site, or "". */
export function siteOf(state: State, machine: string): string {
  return [...state.sites.values()].find(({ machines }) => machines.includes(machine))?.name ?? "";
}

/** Returns the link between two sites, or the network within one. */
export function routeOf(state: State, a: string, b: string): Route | undefined {
  return state.routes.get(linkKey(a, b));
}

/** Returns the links from a site to the others, in the order of the sites. */
export function routesFrom(state: State, site: string): Route[] {
  return [...state.sites.keys()].flatMap((other) => (other !== site && routeOf(state, site, other)) || []);
}

/** Reports whether two machines are in sites whose link is cut. */
export function isRouteCut(state: State, a: string, b: string): boolean {
  return routeOf(state, siteOf(state, a), siteOf(state, b))?.up === false;
}

/** Returns the one-way latency between two machines without any fault. */
export function distanceOf(state: State, a: string, b: string): number {
  const route = routeOf(state, siteOf(state, a), siteOf(state, b));
  return route === undefined ? DEFAULT_LATENCY_MICROS : Math.floor(route.roundTripMicros / 2);
}

/** Returns the one-way latency between two machines, including faults. */
export function latencyOf(state: State, from: string, to: string): number {
  return state.links.get(linkKey(from, to))?.latencyMicros ?? distanceOf(state, from, to);
}

/** Reports whether there are other sites, or members in no site, and a site reaches none of them. */
export function isCutOff(state: State, { name, machines }: SiteView): boolean {
  const inside = state.names.filter((member) => machines.includes(member));
  const unplaced = state.names.filter((member) => siteOf(state, member) === "");
  const links = [
    ...routesFrom(state, name).map(({ up }) => up),
    ...inside.flatMap((a) => unplaced.map((b) => linkUp(state, a, b) || linkUp(state, b, a))),
  ];
  return links.length > 0 && !links.includes(true);
}

/** The machines of one site. Those that are in no site have the site "". */
export interface Group {
  readonly site: string;
  readonly names: readonly string[];
}

/** Groups machines by site. Every site has a group, even an empty one, and machines in no site come last. */
export function bySite(state: State, names: readonly string[]): Group[] {
  return [...state.sites.keys(), ""]
    .map((site) => ({ site, names: names.filter((name) => siteOf(state, name) === site) }))
    .filter((group) => group.site !== "" || group.names.length > 0);
}

/** Reports whether the text of a `fault` event only places machines or sets a round trip, which breaks nothing. */
export function definesSites(text = ""): boolean {
  return /^site (\S+ )*(add|rtt) /.test(text);
}
