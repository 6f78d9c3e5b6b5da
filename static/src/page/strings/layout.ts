/** Messages of the page that tests layouts. The advice, the summaries and the errors come from tools.wasm. */

import type { Layout } from "../../core/layout/types.ts";
import { count } from "./grammar.ts";
import { inLocale } from "./locale.ts";

const millis = (ms: number): string => String(ms < 10 ? Number(ms.toFixed(1)) : Math.round(ms));
const duration = (ms: number): string => (ms < 999.5 ? `${millis(ms)} ms` : `${Math.round(ms / 100) / 10} s`);
const range = (min: number, max: number): string => [...new Set([millis(min), millis(max)])].join("–");
/** The letter is empty while the page has only one layout. */
const lettered = (words: string, letter: string): string => `${words} ${letter}`.trimEnd();

const LOSSES = {
  member: "any member",
  site: "any site",
  link: "any link",
  maintenance: "any site during maintenance",
} as const;
type Loss = keyof typeof LOSSES;
const losses = (kinds: readonly Loss[]): string =>
  `the loss of ${new Intl.ListFormat("en-GB", { type: "disjunction" }).format(kinds.map((kind) => LOSSES[kind]))}`;
const inEach = (a: string, b: string): string => (a === b ? `${a} in both` : `${a} in A and ${b} in B`);
const STOPPERS = { member: "one member", site: "one site", link: "one link", maintenance: "a site during maintenance" };

export const text = inLocale({
  loading: "Loading…",
  unavailable: "This page could not load.",
  noWorker: "a script could not be downloaded",
  checkConnection:
    "This page needs an extra download. Open it once while you’re online, and it will also work offline.",
  retry: "Try again",
  badLink: "This link is damaged or incomplete.",
  badLinkAdvice: "Ask for the link again, or start from the preset below.",
  tooManyLayouts: "a link can hold at most two layouts",

  layout: (letter: string) => lettered("Layout", letter),
  removeLayout: (letter: string) => `Remove layout ${letter}`,
  preset: "Preset",
  custom: "Custom",
  sites: "Sites and their members",
  siteName: (number: number) => `Name of site ${number}`,
  siteMembers: (site: string) => `Members in ${site}`,
  removeSite: (site: string) => `Remove site ${site}`,
  addSite: "Add a site",
  roundTrips: "Round-trip times (ms)",
  between: (a: string, b: string) => `${a} to ${b}`,
  within: (site: string) => `Round trip within ${site} (ms)`,
  byDefault: "default",
  timing: "Disk and timeouts (ms)",
  settings: {
    fsyncMs: "fsync time",
    heartbeatMs: "Heartbeat interval",
    electionMs: "Election timeout",
    seeds: "Seeds",
  },
  notWhole: "Enter a whole number.",
  notMillis: "Enter a time with no thousands separator and an optional unit, such as 23.4, 1500 ms or 2 s.",
  more: "More settings",
  test: "Test this layout",
  testBoth: "Test both layouts",
  compare: "Compare",

  results: "Results",
  introduction: "Pick a preset or enter your own layout, and test it. The lab runs a simulated cluster through:",
  failures: [
    "the loss of each member",
    "the loss of each site",
    "the loss of each link between two sites",
    "the loss of a site while a member is down for maintenance",
  ],
  introductionResults:
    "You see whether writes continue and from where, how long they pause, and their latency before and after. " +
    "The test runs in your browser. It does not predict throughput or memory.",
  downloading: "Downloading the lab…",
  testing: (letter: string) => (letter === "" ? "Testing…" : `Testing layout ${letter}…`),
  percent: (share: number) => `${Math.floor(100 * share)}%`,
  trials: (done: number, total: number) => `${done} of ${total} trials`,
  cancel: "Cancel",
  phases: { finished: "The test has finished.", canceled: "The test was canceled, so the results are incomplete." },
  outdated: "Outdated: you changed the layout. Test it again.",
  failed: "The test could not finish.",
  copyLink: "Copy link",
  copied: "Copied",
  notCopied: "The browser did not allow copying",
  print: "Print",

  verdict: (letter: string) => (letter === "" ? "Summary" : `Summary of layout ${letter}`),
  quorum: (quorum: number, members: number) => `Quorum: ${quorum} of ${members}.`,
  trip: (a: string, b: string, ms: number) => `${a === b ? `within ${a}` : `${a} to ${b}`} ${ms} ms`,
  trips: (trips: readonly string[]) => `Round trips: ${trips.join(", ")}.`,
  timings: ({ fsyncMs, heartbeatMs, electionMs, seeds }: Layout) =>
    `Disk: fsync ${fsyncMs} ms. Heartbeat ${heartbeatMs} ms, election timeout ${electionMs} ms. Seeds: ${seeds}.`,
  testSuggestion: (letter: string) => `Test this as layout ${letter}`,

  neitherWorks: "Neither layout can write, even without a failure.",
  onlyOneWorks: (letter: string) => `Only layout ${letter} can write without a failure.`,
  onlyOneSurvives: (letter: string, kinds: readonly Loss[]) => `Only layout ${letter} survives ${losses(kinds)}.`,
  bothSurvive: (kinds: readonly Loss[], [stopper]: readonly Loss[]) =>
    [
      kinds.length > 0 ? `Both layouts survive ${losses(kinds)}.` : "",
      stopper === undefined ? "" : `In both, losing ${STOPPERS[stopper]} can stop writes.`,
    ]
      .join(" ")
      .trim(),
  onlyOneSurvivesSites: (letter: string, sites: readonly string[]) =>
    `Only layout ${letter} survives the loss of ${sites.join(" or ")}.`,
  latencies: (a: string, b: string) => `Without a failure, a write takes ${inEach(a, b)}.`,
  pauses: (a: number, b: number) => `The longest pause was ${inEach(duration(a), duration(b))}.`,
  sizes: (a: number, b: number) =>
    a === b ? `Each has ${count(a, "member")}.` : `A has ${count(a, "member")}, and B has ${b}.`,

  chartLabel:
    "Chart of each failure: which sites can write, the pause, and the latency. The table below has the figures.",
  failure: "Failure",
  healthy: "No failure",
  writesFrom: "Writes from",
  pause: "Pause",
  latency: "Write latency",
  cells: { pending: "Not tested yet", absent: "Not in this layout" },
  stop: "Writes stop",
  mayStop: "Writes can stop",
  noPause: "none",
  states: { writes: "can write", depends: "depends on where the leader is", stops: "cannot write" },
  clients: "Each site's client uses only that site's members, so it cannot write while they are down.",
  pauseLegend: "median and longest pause",
  latencyLegend: { before: "latency range before", after: "and after the failure" },
  duration,
  range: (min: number, max: number) => `${range(min, max)} ms`,

  table: "Each failure in detail",
  tableNote:
    "A pause is the median of the trials that needed an election. " +
    "A latency is a range if it depends on where the leader is.",
  writes: "Writes",
  latencyColumn: "Latency (ms)",
  longest: (ms: number) => `up to ${duration(ms)}`,
  untilRepaired: "until repaired",
  when: { before: "before", after: "after" },
  noWrites: "no writes",
  spread: range,
  openRun: "Open the run",
  runName: (failure: string, letter: string) =>
    `Open the run: ${failure}${letter === "" ? "" : `, layout ${letter}`} (new tab)`,

  method: "Limits and accuracy",
  commandLine: "The same test on the command line",
  copyCommand: (letter: string) => lettered("Copy command", letter),
  address: "Repeat this test:",
});
