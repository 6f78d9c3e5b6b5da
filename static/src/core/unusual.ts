/**
 * Decides which charts of the dashboard are unusual. It sees only measurements, never an incident's definition, so it
 * reveals no more than real monitoring would.
 */

import type { WorkloadEvent } from "./event.ts";
import type { Scrape } from "./monitoring.ts";

/** The default order. Charts that tend to show a cause come before those that show its effects. */
export const CHARTS = [
  "health",
  "fsync",
  "commit",
  "peer-rtt",
  "db-size",
  "db-used",
  "peer-errors",
  "elections",
  "applied",
  "workload",
  "errors",
  "requests",
  "failed",
  "latency",
  "pending",
  "peer-sent",
] as const;
export type Chart = (typeof CHARTS)[number];

export type Reason =
  | "down"
  | "leaderless"
  | "slow"
  | "nearQuota"
  | "unlikePeers"
  | "fragmented"
  | "failures"
  | "idle"
  | "newLeader"
  | "behind"
  | "backlog";

export interface Mark {
  readonly reason: Reason;
  /** Empty for the workload. */
  readonly members: readonly string[];
  /** False if the values were unusual only earlier in the range. */
  readonly current: boolean;
}

/**
 * The latencies above which a chart is slow, in seconds. The disk limits are from etcd's FAQ, the next two from the
 * alert rules (lab/observe/monitor), and the last is where an incident's users complain (wasm/incident.go).
 */
export const SLOW: Readonly<Partial<Record<Chart, number>>> = {
  fsync: 0.01,
  commit: 0.025,
  "peer-rtt": 0.15,
  latency: 0.15,
  workload: 0.3,
};

/** Smaller databases and differences do not matter, as in the fragmentation alert. */
const NOTABLE_BYTES = 100 * 1024;
/** An event such as an election counts as current for about as long as it would affect a rate. */
const RECENT_SCRAPES = 5;
const RECENT_REQUESTS = 5;

/** One member at one scrape. A missing value is NaN, so every comparison with it is false. */
interface Sample {
  readonly ok: boolean;
  /** Returns the member's value, that many scrapes ago. */
  own(stat: string, ago?: number): number;
  /** Returns the values that the other members have. */
  peers(stat: string, ago?: number): number[];
}

type Rule = readonly [Chart, Reason, (sample: Sample) => boolean];

const slow = (chart: Chart): Rule => [chart, "slow", ({ own }) => own(chart) > (SLOW[chart] ?? Infinity)];

/** A cluster may be idle, but not while a workload runs. */
const IDLE: Rule = ["requests", "idle", ({ own, peers }) => Math.max(own("requests"), ...peers("requests")) === 0];

/** If several rules of a chart hold, the first gives the reason. */
const RULES: readonly Rule[] = [
  ["health", "down", ({ ok }) => !ok],
  ["health", "leaderless", ({ own }) => own("has-leader") === 0],
  slow("fsync"),
  slow("commit"),
  slow("peer-rtt"),
  slow("latency"),
  ["db-size", "nearQuota", ({ own }) => own("quota") > 0 && own("db-size") > 0.95 * own("quota")],
  ["db-size", "unlikePeers", hasUnlikeSize],
  ["db-used", "fragmented", ({ own }) => own("db-used") > NOTABLE_BYTES && own("db-used") < own("db-size") / 2],
  ["peer-errors", "failures", ({ own }) => own("peer-errors") > 0],
  ["errors", "failures", ({ own }) => own("errors") > 0.01 * own("requests")],
  ["failed", "failures", ({ own }) => own("failed") > 0.05],
  ["elections", "newLeader", sawNewLeader],
  // A busy follower is always a few entries behind, so lag is measured in time: one scrape interval.
  ["applied", "behind", ({ own, peers }) => own("applied") < Math.max(...peers("applied", 1))],
  ["pending", "backlog", ({ own }) => own("pending") > 5 && own("pending", 1) > 5],
];

/** A member that restarts without a leader has not applied its log yet, so its size says nothing about its data. */
function hasUnlikeSize({ own, peers }: Sample): boolean {
  const size = own("db-size");
  const others = peers("db-size");
  const isFar = (other: number) => Math.abs(size - other) > Math.max(NOTABLE_BYTES, Math.min(size, other));
  return own("has-leader") === 1 && others.length > 1 && others.every(isFar);
}

/** A member that starts counts its first leader as a change, which is no election. */
function sawNewLeader({ own }: Sample): boolean {
  const before = Array.from({ length: RECENT_SCRAPES }, (_, i) => own("elections", i + 1));
  return before.some((count) => count > 0 && count < own("elections"));
}

/** Returns the marks of the charts that are unusual anywhere in a range. Both lists are in the order of time. */
export function findUnusual(scrapes: readonly Scrape[], requests: readonly WorkloadEvent[]): Map<Chart, Mark> {
  const marks = new Map<Chart, Mark>();
  const rounds = roundsOf(scrapes);
  const rules = requests.length > 0 ? [...RULES, IDLE] : RULES;
  for (let i = rounds.length - 1; i >= 0; i--) {
    const samples = (rounds[i] ?? []).map((scrape) => sampleOf(scrape, (ago) => rounds[i - ago] ?? []));
    for (const [chart, reason, holds] of rules) {
      const members = marks.has(chart) ? [] : samples.filter(holds).map(({ member }) => member);
      if (members.length > 0) {
        marks.set(chart, { reason, members, current: i === rounds.length - 1 });
      }
    }
  }
  const workload = workloadMark(requests.slice(-RECENT_REQUESTS), true) ?? workloadMark(requests, false);
  return workload ? marks.set("workload", workload) : marks;
}

/** All members are scraped at the same instant. */
function roundsOf(scrapes: readonly Scrape[]): Scrape[][] {
  const rounds = new Map<number, Scrape[]>();
  for (const scrape of scrapes) {
    rounds.set(scrape.t, [...(rounds.get(scrape.t) ?? []), scrape]);
  }
  return [...rounds.values()];
}

function sampleOf({ member, ok = false }: Scrape, round: (ago: number) => Scrape[]): Sample & { member: string } {
  return {
    member,
    ok,
    own: (stat, ago = 0) => round(ago).find((scrape) => scrape.member === member)?.values[stat] ?? NaN,
    peers: (stat, ago = 0) => round(ago).flatMap((peer) => (peer.member === member ? [] : (peer.values[stat] ?? []))),
  };
}

function workloadMark(requests: readonly WorkloadEvent[], current: boolean): Mark | undefined {
  if (requests.some(({ ok }) => !ok)) {
    return { reason: "failures", members: [], current };
  }
  const isSlow = requests.some(({ latencyMicros = 0 }) => latencyMicros / 1e6 > (SLOW.workload ?? Infinity));
  return isSlow ? { reason: "slow", members: [], current } : undefined;
}

/**
 * Returns the charts that go first, given those that are first now. A chart keeps its place for as long as it is
 * marked, so values that hover around a limit move nothing. New ones follow, those that are still unusual first.
 */
export function leadingCharts(previous: readonly Chart[], marks: ReadonlyMap<Chart, Mark>): Chart[] {
  const current = CHARTS.filter((chart) => marks.get(chart)?.current);
  return [...new Set([...previous, ...current, ...CHARTS])].filter((chart) => marks.has(chart));
}
