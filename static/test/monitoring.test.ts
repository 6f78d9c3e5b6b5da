import assert from "node:assert/strict";
import test from "node:test";
import type { AlertEvent, WorkloadEvent } from "../src/core/event.ts";
import { Gather } from "../src/core/gather.ts";
import { History } from "../src/core/history.ts";
import { listNames, MAX_LABELS, placeLabels } from "../src/core/labels.ts";
import { axisMaximum, latestAlerts, linePath, parseScrape, SCRAPE_MICROS } from "../src/core/monitoring.ts";
import { emptyState } from "../src/core/state.ts";
import { findUnusual, leadingCharts } from "../src/core/unusual.ts";

/** Makes one event from each MEMBER:STATE. */
function alerts(changes: string): AlertEvent[] {
  return changes.split(" ").map((change, t) => {
    const [member, state] = change.split(":");
    return { type: "alert", what: "etcdNoLeader", t, member, state } as AlertEvent;
  });
}

test("alerts are listed by urgency, without those that never fired", () => {
  const events = alerts("a:firing a:resolved a:pending a:resolved b:pending c:pending c:resolved d:pending d:firing");
  const listed = latestAlerts(events).map(({ member, state, t }) => `${member} ${state} ${t}`);
  assert.deepEqual(listed, ["d firing 8", "b pending 4", "a resolved 1"]);
});

test("a line has gaps for failed and missing scrapes, but not for zero", () => {
  const points = [...[5, 0, undefined, 7].map((value, t) => ({ t, value })), { t: 9, value: 1 }];
  assert.equal(
    linePath(points, 2, (t, value) => `${t},${value}`),
    "M0,5h0L1,0M3,7h0M9,1h0",
  );
});

test("an axis ends at a round number", () => {
  assert.deepEqual([1, 2.1, 51, 1999].map(axisMaximum), [1, 5, 100, 2000]);
});

test("a panel that was hidden drops the previous run, even if the new one is already longer", () => {
  const history = new History();
  const gather = new Gather(history, (event) => event);
  for (const run of [alerts("a:firing"), alerts("b:pending b:firing")]) {
    history.clear();
    for (const event of run) {
      history.push(event, emptyState());
    }
    assert.deepEqual(gather.upTo(9).all, run);
  }
});

const HEALTHY =
  "has-leader=1 elections=1 applied=50 pending=0 failed=0 requests=2 errors=0 fsync=0.001 commit=0.002 " +
  "peer-rtt=0.0127 peer-errors=0 db-size=544768 db-used=479232 quota=2147483648";

/** Each round is "M1|M2|M3", with the values that differ from a healthy member's, or "down" for a failed scrape. */
function marksOf(rounds: readonly string[], requests: readonly Partial<WorkloadEvent>[] = []) {
  const scrapes = rounds.flatMap((round, i) =>
    round.split("|").map((values, m) => {
      const result = values === "down" ? {} : { ok: true, text: `${HEALTHY} ${values}`.trim() };
      return parseScrape({ type: "scrape", t: i * SCRAPE_MICROS, member: `m${m + 1}`, ...result });
    }),
  );
  return findUnusual(scrapes, requests as WorkloadEvent[]);
}

function unusual(...args: Parameters<typeof marksOf>): string[] {
  return [...marksOf(...args)].map(([chart, { reason, members, current }]) =>
    [chart, reason, ...members, ...(current ? [] : ["earlier"])].join(" "),
  );
}

test("a healthy cluster has no unusual charts, whether it is idle, busy or starting", () => {
  assert.deepEqual(unusual(["||", "||"], [{ ok: true, latencyMicros: 40_000 }]), []);
  assert.deepEqual(unusual(["||", "requests=0|requests=0|requests=0"]), []);
  assert.deepEqual(unusual(["||", "applied=900 pending=9|applied=850|applied=700"]), []);
  assert.deepEqual(unusual(["elections=0||", "quota=-1|db-size=600000|"]), []);
});

test("an unusual chart has a reason and names its members", () => {
  const cases: [rounds: string[], ...marks: string[]][] = [
    [["|down|has-leader=0"], "health down m2"],
    [["has-leader=0||has-leader=0"], "health leaderless m1 m3"],
    [["|fsync=0.02 commit=0.03|"], "fsync slow m2", "commit slow m2"],
    [["peer-rtt=0.4||latency=0.2"], "peer-rtt slow m1", "latency slow m3"],
    [["||quota=550000"], "db-size nearQuota m3"],
    [["db-size=20480 db-used=16384||"], "db-size unlikePeers m1"],
    [["has-leader=0 db-size=20480 db-used=16384||"], "health leaderless m1"],
    [["|db-used=200000|"], "db-used fragmented m2"],
    [["peer-errors=1|errors=1|failed=1"], "peer-errors failures m1", "errors failures m2", "failed failures m3"],
    [["||", "elections=2||", "elections=2||"], "elections newLeader m1"],
    [["applied=60|applied=60|", "applied=70|applied=69|"], "applied behind m3"],
    [["pending=6||", "pending=8||"], "pending backlog m1"],
    [["|down|", "||"], "health down m2 earlier"],
  ];
  for (const [rounds, ...marks] of cases) {
    assert.deepEqual(unusual(rounds), marks);
  }
});

test("the workload is unusual if requests fail or are slow, and so is an idle cluster then", () => {
  const fast = Array.from({ length: 5 }, () => ({ ok: true }));
  assert.deepEqual(unusual([], [{}, ...fast]), ["workload failures earlier"]);
  assert.deepEqual(unusual([], [{}, ...fast, { ok: true, latencyMicros: 400_000 }]), ["workload slow"]);
  assert.deepEqual(unusual(["requests=0|requests=0"], [{}]), ["requests idle m1 m2", "workload failures"]);
});

test("unusual charts come first, and keep their places while they are marked", () => {
  const marks = marksOf(["down||", "errors=1|fsync=1|"]);
  assert.deepEqual(leadingCharts([], marks), ["fsync", "errors", "health"]);
  assert.deepEqual(leadingCharts(["health", "pending", "errors"], marks), ["health", "errors", "fsync"]);
});

function labelsOf(values: readonly (number | undefined)[]) {
  const ends = values.map((value, i) => ({ name: `m${i + 1}`, value }));
  return placeLabels(ends, 100, (value) => value.toFixed(0));
}

test("equal lines share a label, and an outlier among nine members keeps its own", () => {
  const texts = (values: (number | undefined)[]) =>
    labelsOf(values).map(({ names, values }) => `${listNames(names)}: ${values.map(Math.round).join(" to ")}`);
  assert.deepEqual(texts([1.1, 50, 0.9]), ["m2: 50", "m1, 3: 1"]);
  assert.deepEqual(texts([1, 2, 3, 4, 90, 20, 21, undefined, 5]), [
    "m5: 90",
    "m6, 7: 21 to 20",
    "m1–4, 9: 5 to 1",
    "m8: ",
  ]);
  assert.deepEqual(texts([]), []);
  assert.equal(listNames(["etcd-1", "new-2"]), "etcd-1, new-2");
  assert.equal(listNames(["blue", "green"]), "blue, green");
});

test("labels stay next to their lines, inside the plot and apart", () => {
  const positions = (values: (number | undefined)[]) => labelsOf(values).map(({ y }) => y);
  assert.deepEqual(positions([75, 25]), [0.25, 0.75]);
  assert.deepEqual(positions([100, 99, 0]), [0.125, 0.375, 0.875]);
  assert.deepEqual(positions([0, 1, undefined]), [0.375, 0.625, 0.875]);
  assert.equal(positions([1, 2, 3, 4, 5, 6, 7, 8, 9]).length, MAX_LABELS);
});
