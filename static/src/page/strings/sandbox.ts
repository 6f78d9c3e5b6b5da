import { count } from "./grammar.ts";
import { inLocale } from "./locale.ts";

/** The shell prints this from single quotes, so it must not contain one. */
export const badCase = inLocale(
  (parameter: string) => `The case in this link was not run, because its "${parameter}" parameter is not valid.`,
);

/** The shell prints this from single quotes too. */
export const unknownDemo = inLocale(
  "This link names no log message that the lab can show. The cluster is yours to use.",
);

export const refusedLink = inLocale({
  title: "Part of this link was not used",
  setting: (name: string, value: string, why: string) => `${name.slice(0, 40)}=${value.slice(0, 40)}: ${why}`,
  unknown: (names: readonly string[]) => `The settings of a link are ${names.join(", ")}.`,
  notOffered: (offered: readonly string[]) => `The choices are ${offered.join(", ")}.`,
  twice: "The link has this setting twice.",
  fixedByMachines: "The link’s machines determine this. To choose it, start a cluster with “etcd only”.",
  fixedByCase: (parameter: string) => `A link with “${parameter}” has its own cluster.`,
  inFragment: "Put the settings of this page after “?”, not after “#”.",
});

export const text = inLocale({
  /** The bar's button, with the number of machines in each site. */
  button: (sizes: readonly number[]) =>
    sizes.length === 0 ? "Sites" : `Sites: ${sizes.length > 4 ? sizes.length : sizes.join("+")}`,
  title: "Sites",
  intro:
    "A site is a failure domain, such as a data center or a zone. In the diagram, you can power it off or cut it off.",
  presetsLabel: "Presets",
  presets: {
    none: "No sites",
    zones: "Three zones",
    two: "Two data centers",
    tiebreaker: "Two data centers and a tiebreaker",
    regions: "Three regions",
  },
  sites: "Sites and their members",
  sitesHelp: (example: string, machines: readonly string[]) =>
    `Give each site a number of members or a list of machines, as in east=1 west=${example}. ` +
    `The machines are ${machines.join(", ")}.`,
  roundTrips: "Round trips",
  roundTripsHelp: "80ms applies to every pair of sites, and east,west=4ms to one pair. The default is 10ms.",
  start: "Start a fresh cluster",
  cancel: "Cancel",

  problem: (entry: string, problem: string) => `${entry.slice(0, 80)}: ${problem}`,
  notASite: "Use NAME=COUNT or NAME=MACHINE,MACHINE, such as east=2.",
  badName: "A name must be a letter from a to z and up to 31 more letters, digits and hyphens.",
  reserved: (name: string) => `“${name}” is an action of lab site. Choose another name.`,
  twice: "This is declared twice.",
  tooManySites: (max: number) => `A cluster has at most ${max} sites.`,
  badCount: (max: number) => `The number of members must be from 1 to ${max}.`,
  tooManyMembers: (max: number) => `This cluster has at most ${count(max, "member")}.`,
  placed: (machine: string) => `${machine} is already in a site.`,
  noMachine: (name: string, machines: readonly string[]) =>
    `There is no machine “${name.slice(0, 40)}”. The machines are ${machines.join(", ")}.`,
  notARoundTrip: "Use a time with its unit, such as 80ms or east,west=4ms. Write a space in a name as a hyphen.",
  ambiguousComma: "The comma is ambiguous. Leave it out, or use a decimal point.",
  onlyOneSite: (site: string, time: string) =>
    `This applies between sites, and there is only one. For the round trip within it, use ${site},${site}=${time}.`,
  noOtherPair: "Every pair of sites has its own round trip, so this one has no effect.",
  noSites: "A round trip needs sites.",
  noSite: (name: string) => `There is no site “${name.slice(0, 40)}”.`,
  badRoundTrip: (minMicros: number, maxMicros: number) =>
    `A round trip must be from ${minMicros / 1e3}ms to ${maxMicros / 1e6}s.`,
});
