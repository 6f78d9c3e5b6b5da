/** Reads declarations of sites, in the syntax of the flags --site and --rtt (internal/layout/sitespec). */

import {
  MAX_MEMBERS,
  MAX_ROUND_TRIP,
  MAX_SITES,
  MIN_ROUND_TRIP,
  NAME,
  type RoundTrip,
  type Site,
  type Topology,
  type World,
} from "../../core/recording.ts";
import { hasAmbiguousComma, parseMillis, siteName } from "../../core/typedsites.ts";
import { text } from "../strings/sandbox.ts";

/** Each field holds entries that spaces separate, such as "east=2 cloud=m5,m6" and "80ms east,cloud=4ms". */
export interface Declaration {
  readonly site: string;
  readonly rtt: string;
}

export class DeclarationError extends Error {
  constructor(
    readonly field: keyof Declaration,
    message: string,
  ) {
    super(message);
  }
}

/** The actions of `lab site`, which cannot name a site. */
const ACTIONS = ["off", "on", "cut", "heal", "add", "rtt"];
const SPACE_BEFORE_UNIT = /(?<=\d)\s+(?=([muµμ]?s|[mu]?sec|(milli|micro)?seconds?)([\s,]|$))/gi;

const numbered = (prefix: string, n: number): string[] => Array.from({ length: n }, (_, i) => prefix + (i + 1));

/** As in lab/recording/topology.go. Those with a member come first. */
const MACHINES: Readonly<Record<Topology, readonly string[]>> = {
  kubeadm: ["controlplane", "node01"],
  stacked: [...numbered("controlplane-", 3), "lb", "node01", "node02"],
  external: [...numbered("etcd-", 3), ...numbered("controlplane-", 2), "node01"],
  bare: numbered("server-", 3),
};

/** Returns the machines that a site can contain. */
export function machinesOf({ topology }: World): readonly string[] {
  return topology === undefined ? numbered("m", MAX_MEMBERS) : MACHINES[topology];
}

/**
 * Returns the world with the sites, or throws a DeclarationError. Without a topology, its members are then those up to
 * the highest one in a site.
 */
export function withSites(world: World, declaration: Declaration): World {
  const sites = readSites(world, withWholeNames(entriesOf(declaration.site)));
  const roundTrips = readRoundTrips(sites, entriesOf(declaration.rtt.replace(SPACE_BEFORE_UNIT, "")));
  if (sites.length === 0) {
    return world;
  }
  checkUsed(sites, roundTrips);
  const placed = sites.flatMap(({ machines }) => machines);
  const members = world.topology ? world.members : 1 + machinesOf(world).findLastIndex((name) => placed.includes(name));
  return { ...world, members, sites, ...(roundTrips.length > 0 && { roundTrips }) };
}

/** Returns the declaration of a world's sites. */
export function declarationOf({ sites = [], roundTrips = [] }: World): Declaration {
  return {
    site: sites.map(({ name, machines }) => `${name}=${machines.join()}`).join(" "),
    rtt: roundTrips.map(({ between, micros }) => `${between ? `${between.join()}=` : ""}${micros / 1000}ms`).join(" "),
  };
}

function entriesOf(field: string): string[] {
  return (
    field
      // A comma after a count or a duration separates entries, unless it is a decimal comma.
      .replace(/((?:^|[=\s])[\d.,]*\d(?:\p{L}+|(?!,\d)))\s*,/gu, "$1 ")
      .replace(/\s*([=,])\s*/g, "$1")
      .match(/\S+/g) ?? []
  );
}

/** Joins the words of a name such as "São Paulo". A lowercase word is more likely a site that lacks its count. */
function withWholeNames(entries: readonly string[]): string[] {
  return entries
    .join(" ")
    .replace(/(?<=^| )(\p{Lu}[^ =,]* )+(?=[^ ]*=)/gu, (words) => words.replaceAll(" ", "_"))
    .split(" ")
    .filter((entry) => entry !== "");
}

/** A count takes the first members that no site names. */
function readSites(world: World, entries: readonly string[]): Site[] {
  const all = machinesOf(world);
  const taken = new Set<string>();
  const names: string[] = [];
  const declared = entries.map((entry) => {
    const fail = (problem: string): never => {
      throw new DeclarationError("site", text.problem(entry, problem));
    };
    const [, typed = "", value = ""] = /^([^=]*)=([^=]+)$/.exec(entry) ?? fail(text.notASite);
    const name = siteName(typed);
    if (!NAME.test(name) || ACTIONS.includes(name)) {
      fail(NAME.test(name) ? text.reserved(name) : text.badName);
    }
    if (names.includes(name) || names.push(name) > MAX_SITES) {
      fail(names.length > MAX_SITES ? text.tooManySites(MAX_SITES) : text.twice);
    }
    const counted = /^[-+\d]/.test(value);
    if (counted && !/^[1-9]$/.test(value)) {
      fail(text.badCount(MAX_MEMBERS));
    }
    const machines = counted ? [] : value.split(",");
    for (const machine of machines) {
      if (!all.includes(machine) || taken.has(machine)) {
        fail(taken.has(machine) ? text.placed(machine) : text.noMachine(machine, all));
      }
      taken.add(machine);
    }
    return { name, machines, count: counted ? Number(value) : 0, fail };
  });
  const members = world.topology ? all.slice(0, world.members) : all;
  const free = members.filter((name) => !taken.has(name));
  return declared.map(({ name, machines, count, fail }) =>
    count > free.length
      ? fail(text.tooManyMembers(members.length))
      : { name, machines: [...machines, ...free.splice(0, count)] },
  );
}

function readRoundTrips(sites: readonly Site[], entries: readonly string[]): RoundTrip[] {
  const seen = new Set<string>();
  return entries.map((entry) => {
    const fail = (problem: string): never => {
      throw new DeclarationError("rtt", text.problem(entry, problem));
    };
    const [, pair, time = ""] = /^(?:([^=,]+,[^=,]+)=)?([^=]+)$/.exec(entry) ?? [];
    const micros = Math.round(1000 * parseMillis(time));
    if (Number.isNaN(micros)) {
      fail(hasAmbiguousComma(time) ? text.ambiguousComma : text.notARoundTrip);
    }
    const between = pair?.split(",").map(siteName) ?? [];
    const unknown = between.find((name) => !sites.some((site) => site.name === name));
    if (sites.length === 0 || unknown !== undefined) {
      fail(unknown === undefined ? text.noSites : text.noSite(unknown));
    }
    if (micros < MIN_ROUND_TRIP || micros > MAX_ROUND_TRIP) {
      fail(text.badRoundTrip(MIN_ROUND_TRIP, MAX_ROUND_TRIP));
    }
    const key = between.toSorted().join();
    if (seen.has(key)) {
      fail(text.twice);
    }
    seen.add(key);
    return pair === undefined ? { micros } : { between, micros };
  });
}

/** Throws if there is a round trip for all other pairs of sites, but no such pair. */
function checkUsed(sites: readonly Site[], roundTrips: readonly RoundTrip[]): void {
  const general = roundTrips.find(({ between }) => between === undefined);
  const paired = roundTrips.filter(({ between }) => between !== undefined && between[0] !== between[1]);
  if (general === undefined || paired.length < (sites.length * (sites.length - 1)) / 2) {
    return;
  }
  const time = `${general.micros / 1000}ms`;
  const problem = sites.length === 1 ? text.onlyOneSite(sites[0]?.name ?? "", time) : text.noOtherPair;
  throw new DeclarationError("rtt", text.problem(time, problem));
}

/** Returns the error of a declaration in a world, or null. */
export function errorOf(world: World, declaration: Declaration): DeclarationError | null {
  try {
    withSites(world, declaration);
    return null;
  } catch (error) {
    if (error instanceof DeclarationError) {
      return error;
    }
    throw error;
  }
}
