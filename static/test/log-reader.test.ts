/**
 * The log reader. etcd's lines were recorded by `real-etcd logs`. No Kubernetes component was recorded: those lines
 * follow client-go's source and the logs in public bug reports.
 */

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import test from "node:test";
import { gzipSync } from "node:zlib";
import { Matcher } from "../src/core/logs/matcher.ts";
import { parseRecord } from "../src/core/logs/record.ts";
import { Report } from "../src/core/logs/report.ts";
import { formatTime } from "../src/core/logs/time.ts";
import { readLogs } from "../src/page/logreader/read.ts";
import { entries, recorded } from "./log-entries.ts";

const NOW = Date.parse("2027-01-05T12:00:00Z");
const SAMPLES = readdirSync("static/test/testdata/etcd-logs");
const SLOW_SYNC = "a-wal-fsync-was-slow";
const SLOW_REQUEST = "a-request-took-too-long";
const LOST_ELECTION = "a-controller-lost-its-leader-election";

const matcher = new Matcher(entries);
const entryOf = (line: string): string | null => matcher.match(parseRecord(line, NOW))?.id ?? null;
const zap = (msg: string, fields = {}, level = "warn"): string =>
  JSON.stringify({ level, ts: "2027-01-04T10:00:01.5Z", caller: "wal/wal.go:845", msg, ...fields });
const klog = (text: string): string => `E0104 10:00:01.500000       1 server.go:319] ${text}`;

function read(text: string): Report {
  const report = new Report(entries, NOW);
  const log = report.open("log");
  log.write(text);
  log.end();
  return report;
}

const countsOf = (report: Report) => Object.fromEntries(report.groups().map(({ entry, count }) => [entry.id, count]));
const periodsOf = (text: string) =>
  [...(read(text).groups()[0]?.times.values() ?? [])].map(({ first, last }) => [formatTime(first), formatTime(last)]);

for (const sample of SAMPLES) {
  test(`nine in ten warnings and errors of ${sample} are recognized`, (t) => {
    const lines = { known: 0, all: 0 };
    const messages = new Map<string, boolean>();
    for (const { count, line } of recorded(sample)) {
      const { level, message } = parseRecord(line, NOW);
      const isProblem = /^(\{"level":"(warn|error|dpanic|panic|fatal)"|panic:|fatal error:)/.test(line);
      assert.equal(level === "warning" || level === "error", isProblem, line);
      if (isProblem) {
        const isKnown = entryOf(line) !== null;
        const kind = message.replace(/\w*\d\w*/g, "N");
        lines.all += count;
        lines.known += isKnown ? count : 0;
        messages.set(kind, isKnown && messages.get(kind) !== false);
      }
    }
    const unknown = [...messages.keys()].filter((kind) => !messages.get(kind));
    const known = messages.size - unknown.length;
    t.diagnostic(
      `${lines.known} of ${lines.all} lines, ${known} of ${messages.size} messages; not ${unknown.join("; ")}`,
    );
    assert.ok(lines.known / lines.all >= 0.9, JSON.stringify(lines));
    assert.ok(known / messages.size >= 0.9, unknown.join("\n"));
  });
}

test("etcd's ordinary information is not taken for a problem", () => {
  const information = SAMPLES.flatMap(recorded).filter(({ line }) => line.startsWith('{"level":"info"'));
  const found = new Set(information.map(({ line }) => entryOf(line)));
  assert.deepEqual(found, new Set([null, "an-election", "the-trace-of-a-slow-request", "a-member-shut-down"]));
});

test("the traces of every version are recognized", () => {
  for (const sample of SAMPLES) {
    const traces = recorded(sample).filter(({ line }) => line.includes('"step_count"'));
    assert.deepEqual(
      new Set(traces.map(({ line }) => entryOf(line))),
      new Set(["the-trace-of-a-slow-request"]),
      sample,
    );
  }
});

test("every message of the page finds its own entry, and none is a catch-all", () => {
  for (const { id, messages } of entries) {
    for (const message of messages) {
      assert.equal(entryOf(zap(message.replaceAll("…", "12"))), id, message);
    }
  }
  const unknown = [
    zap("failed to frobnicate"),
    zap("discovery failed", { error: "something new" }, "fatal"),
    zap("a new warning", { request: 'key:"slow fdatasync"', detail: '"error":"cluster ID mismatch"' }),
    zap("slow fdatasyncs are fine"),
    zap("waiting for ReadIndex"),
    klog('"Unhandled Error" err="pods is forbidden" pod="leaderelection lost"'),
    '{"level":"warn","msg":"failed to get cl>',
    "cat: /etc/shadow: permission denied",
    "hello",
  ];
  const report = read(`${unknown.join("\n")}\n\n${zap("all is well", {}, "info")}`);
  assert.deepEqual(countsOf(report), {});
  assert.deepEqual(report.unknown, { error: 2, warning: 5, info: 1, none: 2 });
  assert.equal(report.total, 10);
  assert.equal(report.unknownProblems().length, 7);
});

test("an error that any program can log counts only if its line concerns etcd", () => {
  const unrelated = [
    klog('"Error syncing pod" err="failed to pull image: x509: certificate signed by unknown authority"'),
    klog('"Unable to authenticate the request" err="x509: certificate has expired or is not yet valid"'),
    klog("write /var/lib/containerd/x: no space left on device"),
    klog("context deadline exceeded"),
    '{"level":"error","msg":"Reconciler error","error":"dial tcp 192.0.2.7:23790: connect: connection refused"}',
    '2027/01/04 10:00:06 [crit] 12#12: open() "/var/cache/nginx/x" failed (13: permission denied)',
    "Jan 04 11:00:01 cp-1 coredns[812]: flag provided but not defined: -x",
  ];
  assert.deepEqual(countsOf(read(unrelated.join("\n"))), {});
  assert.equal(entryOf(klog("write /var/lib/etcd/x: no space left on device")), "the-disk-is-full");
  assert.equal(entryOf(klog("dial tcp 192.0.2.7:2379: connect: connection refused")), "a-client-cannot-connect");
  assert.equal(entryOf("Error: context deadline exceeded"), "a-clients-deadline-passed");
  assert.equal(entryOf("Jan 04 11:00:01 cp-1 etcd[812]: flag provided but not defined: -x"), "a-flag-is-not-valid");

  const lenient = new Matcher(entries.map((entry) => ({ ...entry, general: [] })));
  for (const { line } of SAMPLES.flatMap(recorded)) {
    assert.equal(entryOf(line), lenient.match(parseRecord(line, NOW))?.id ?? null, line);
  }
});

test("a message is not taken for another", () => {
  const cases: [string, string][] = [
    [zap("apply request took too long", { error: "context deadline exceeded" }), SLOW_REQUEST],
    [zap("apply request took too long", { request: 'key:"leaderelection lost"' }), SLOW_REQUEST],
    [zap("leader failed to send out heartbeat on time; took too long, leader is"), "the-leaders-heartbeats-were-late"],
    [zap("prober detected unhealthy status", { error: "connect: connection refused" }), "a-peer-is-unreachable"],
    [
      zap("prober detected unhealthy status", { error: "x509: certificate has expired or is not yet valid" }),
      "a-certificate-has-expired",
    ],
    [zap("failed to apply request", { error: "etcdserver: no space" }), "the-database-has-reached-its-quota"],
    [zap("failed to save Raft hard state", { error: "write 0.wal: no space left on device" }), "the-disk-is-full"],
    [zap("discovery failed", { error: "open /var/lib/etcd/x: permission denied" }), "a-file-is-not-accessible"],
    ["Error: etcdserver: permission denied", "authentication-failed"],
    [zap("retrying of unary invoker failed", { error: "etcdserver: no leader" }), "the-cluster-did-not-commit-in-time"],
    [klog("failed to renew lease kube-system/kube-scheduler: context deadline exceeded"), LOST_ELECTION],
    [
      klog('"Failed to update lease" err="etcdserver: request timed out"'),
      "a-controller-could-not-read-or-update-its-lease",
    ],
    ['time="2027-01-04T10:00:01Z" level=fatal msg="leaderelection lost for k3s"', LOST_ELECTION],
    ['2027-01-04T10:00:01Z\tERROR\tsetup\tproblem running manager\t{"error": "leader election lost"}', LOST_ELECTION],
    ['{"ts":1799056801500.1,"caller":"app/server.go:319","msg":"Leaderelection lost"}', LOST_ELECTION],
  ];
  for (const [line, id] of cases) {
    assert.equal(entryOf(line), id, line);
  }
});

/** Real warnings of every kind. */
const warnings = SAMPLES.flatMap(recorded)
  .map(({ line }) => line)
  .filter((line) => line.startsWith('{"level":"warn"'));

function asConsole(line: string, tab: string): string {
  const { level, ts, logger, caller, msg, ...rest } = JSON.parse(line) as Record<string, string>;
  const fields = Object.entries(rest).map(([name, value]) => `"${name}": ${JSON.stringify(value)}`);
  return [ts, level, logger, caller, msg, fields.length > 0 && `{${fields.join(", ")}}`].filter(Boolean).join(tab);
}

const wrap = (line: string, width: number): string => line.match(new RegExp(`.{1,${width}}`, "g"))?.join("\n") ?? "";

const FORMS: Record<string, (line: string) => string> = {
  journalctl: (line) => `Jan 04 11:00:01 cp-1 etcd[812]: ${line}`,
  "journalctl in another language": (line) => `janv. 04 11:00:01 cp-1 k3s[812]: ${line}`,
  "journalctl -o short-iso": (line) => `2027-01-04T11:00:01+0100 cp-1 k3s[812]: ${line}`,
  "journalctl -o json": (line) => JSON.stringify({ _PID: "812", MESSAGE: line }),
  "kubectl logs --prefix --timestamps": (line) => `[pod/etcd-cp-1/etcd] 2027-01-04T10:00:01.123456789Z ${line}`,
  "a container's file": (line) => `2027-01-04T10:00:01.123456789Z stderr F ${line}`,
  "Docker's file": (line) => JSON.stringify({ log: `${line}\n`, stream: "stderr" }),
  "color and CRLF": (line) => `\u001b[33m${line}\u001b[0m\r`,
  console: (line) => asConsole(line, "\t"),
  "console with spaces": (line) => asConsole(line, "    "),
  "console through rsyslog": (line) => `Jan  4 11:00:01 cp-1 etcd[812]: ${asConsole(line, "#011")}`,
  "wrapped at 80": (line) => wrap(line, 80),
  "wrapped at 133, with a prefix": (line) => wrap(`Jan 04 11:00:01 cp-1 etcd[812]: ${line}`, 133),
  "wrapped, without trailing spaces": (line) => wrap(line, 100).replace(/ +$/gm, ""),
  "console wrapped at 120": (line) => wrap(asConsole(line, " "), 120),
};

for (const [name, form] of Object.entries(FORMS)) {
  test(`the same lines have the same groups as ${name}`, () => {
    const plain = read(warnings.join("\n"));
    const changed = read(warnings.map(form).join("\n"));
    assert.deepEqual(countsOf(changed), countsOf(plain));
    assert.deepEqual(changed.unknown, plain.unknown);
    assert.equal(changed.total, warnings.length);
  });
}

test("a cut line is recognized if enough of its message is left, and does not swallow the next line", () => {
  const line = zap("waiting for ReadIndex response took too long, retrying", { "retry-timeout": "500ms" });
  const cutBefore = (text: string): string => line.slice(0, line.indexOf(text));
  const lines = [
    `${cutBefore("500ms")}>`,
    "hello",
    cutBefore(" long"),
    "hello",
    `${cutBefore("ex resp")}>`,
    line.slice(30),
  ];
  const report = read(lines.join("\n"));
  assert.deepEqual(countsOf(report), { "a-read-waited-for-the-leader": 3 });
  assert.deepEqual(report.unknown, { error: 0, warning: 1, info: 0, none: 2 });
});

test("etcd's older messages and kubectl's refused connection are recognized", () => {
  const lines = [
    '2027-01-04 10:00:08.123456 W | etcdserver: request "header:<ID:1>" took too long (1.2s) to execute',
    "2027-01-04 10:00:09.123456 W | wal: sync duration of 2.5s, expected less than 1s",
    "2027-01-04 10:00:10.123456 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 23ms)",
    "The connection to the server 192.0.2.1:6443 was refused - did you specify the right host or port?",
  ];
  const found = read(lines.join("\n"))
    .groups()
    .map(({ entry, millis }) => [entry.id, millis]);
  assert.deepEqual(found, [
    [SLOW_REQUEST, 1200],
    [SLOW_SYNC, 2500],
    ["the-leaders-heartbeats-were-late", 0],
    ["the-api-server-refused-a-connection", 0],
  ]);
});

test("the steps of an API server's trace belong to it", () => {
  const lines = [klog('Trace[17]: "Update" url:/api (total time: 9986ms):'), "Trace[17]: [9.98s] [9.98s] END"];
  const report = read(lines.map((line) => `Jan 04 11:00:01 cp-1 k3s[812]: ${line}`).join("\n"));
  assert.deepEqual(countsOf(report), { "an-api-request-was-slow": 1 });
  assert.equal(report.total, 1);
  assert.equal(report.groups()[0]?.millis, 9986);
});

test("a group has its earliest and latest time, and its slowest line", () => {
  const at = (ts: string | number, took: string): string => zap("slow fdatasync", { ts, took });
  const lines = [at("2027-01-04T11:30:00+0100", "1.5s"), at("2027-01-04T10:00:00Z", "1m2s"), at(1799057000.5, "999ms")];
  assert.deepEqual(periodsOf(lines.join("\n")), [["2027-01-04 10:00:00 UTC", "2027-01-04 10:30:00 UTC"]]);
  const [group] = read(lines.join("\n")).groups();
  assert.deepEqual([group?.millis, group?.example], [62_000, lines[1]]);

  const lost = klog("leaderelection lost");
  const newYear = `${lost}\n${lost.replace("0104", "1231")}`;
  assert.deepEqual(periodsOf(newYear), [["Dec 31 10:00:01", "Jan 4 10:00:01"]], "no year and no zone are invented");
  assert.deepEqual(periodsOf(at("2027-13-45T10:00:00Z", "1s")), []);
});

async function open(files: File[], controller = new AbortController(), onProgress = (_: number): void => undefined) {
  const report = new Report(entries, NOW);
  const refusals = await readLogs(files, report, controller.signal, onProgress);
  return { report, refusals: refusals.map(({ name, reason }) => `${name}: ${reason}`) };
}

test("files are read across slices and encodings, and others are refused by name", async () => {
  const text = `${zap("slow fdatasync", { took: "1.2s", note: "µ".repeat(50) })}\n`.repeat(500);
  const { report, refusals } = await open([
    new File([text], "a.log"),
    new File([gzipSync(text)], "b.log.gz"),
    new File([Buffer.from(`\ufeff${text}`, "utf16le")], "c.txt"),
    new File(["LPKSHHRH\0\0\0\0"], "system.journal"),
    new File([Buffer.alloc(20 * 2 ** 20 - 1000, "a")], "over-the-limit-together.log"),
    new File([], "empty.log"),
  ]);
  assert.deepEqual(refusals, ["b.log.gz: compressed", "system.journal: binary", "over-the-limit-together.log: large"]);
  assert.deepEqual(countsOf(report), { [SLOW_SYNC]: 1000 });
  assert.equal(report.total, 1000);
  assert.deepEqual(Object.fromEntries(report.groups()[0]?.sources ?? []), { "a.log": 500, "c.txt": 500 });
});

test("canceling stops the reading", async () => {
  const controller = new AbortController();
  const shares: number[] = [];
  const cancel = (share: number): void => {
    shares.push(share);
    controller.abort();
  };
  await assert.rejects(open([new File(["hello\n".repeat(50_000)], "a.log")], controller, cancel));
  assert.equal(shares.length, 1);
});

test("an example has no control characters, and a bounded length", () => {
  const example = read(zap("slow fdatasync", { key: `\u202e${"x".repeat(100_000)}` })).groups()[0]?.example ?? "";
  assert.match(example, /"key":"\ufffdx+…$/);
  assert.ok(example.length < 2000);
});
