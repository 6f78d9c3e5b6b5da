/** The text of the Alerts and Dashboard panels. It loads with them. */

import { inLocale } from "./locale.ts";

export const text = inLocale({
  off: "No members have been scraped at this point in the run.",
  start: "Start monitoring",
  summary: (firing: number, pending: number) =>
    firing + pending === 0 ? "No alerts are pending or firing." : `${firing} firing, ${pending} pending`,
  states: { firing: "Firing", pending: "Pending", resolved: "Resolved" },
  since: (time: string) => `since ${time}`,
  runbook: "Open the troubleshooting guide in a new tab",
  shortened:
    "These are the alerts of etcd’s monitoring mixin. The lab shortens their windows from minutes or hours to " +
    "seconds, and lowers two thresholds. Descriptions show values as of the last change of state.",
  compare: "Compare the rules",

  range: "Range",
  minutes: (n: number) => `last ${n} min`,
  valuesAt: (time: string) => `Values at ${time}`,
  health: { leader: "leader", follower: "not the leader", leaderless: "no leader", down: "scrape failed" },
  noData: "no data",
  all: "all members",
  succeeded: "last success",
  failed: "last failure",
  failures: (failed: number, all: number) => `${failed} of ${all} failed`,
  quota: (size: string) => `quota ${size}`,
  notes: { latency: "needs --metrics=extensive", "peer-rtt": "leader only" },
  unusual: (n: number) =>
    n === 0 ? "No unusual values now" : `Unusual values in ${n} ${n === 1 ? "chart" : "charts"}`,
  above: (limit: string) => `above ${limit}`,
  earlier: (reason: string) => `earlier: ${reason}`,
  reasons: {
    down: "scrape failed",
    leaderless: "no leader",
    nearQuota: "above 95% of quota",
    unlikePeers: "far from its peers",
    fragmented: "less than half in use",
    failures: "failing",
    idle: "no requests",
    newLeader: "leader changed",
    behind: "behind its peers",
    backlog: "more than 5 waiting",
  },
  charts: {
    health: "Member health",
    workload: "Kubernetes API latency",
    fsync: "WAL fsync p99",
    commit: "Backend commit p99",
    "peer-rtt": "Peer round trip p99",
    "peer-errors": "Peer send failures/s",
    "db-size": "Database size",
    "db-used": "Database in use",
    requests: "gRPC requests/s",
    errors: "gRPC errors/s",
    latency: "gRPC latency p99",
    elections: "Leader changes seen",
    pending: "Pending proposals",
    failed: "Failed proposals/s",
    applied: "Applied index",
    "peer-sent": "Sent to peers/s",
  },
  windows:
    "The lab scrapes every 2 seconds, and rates and percentiles cover 11 seconds instead of the usual 5 minutes. " +
    "A gap means that the scrape failed or there was nothing to measure. For a text version, run lab metrics.",
} as const);
