import assert from "node:assert/strict";
import test from "node:test";
import { lastLines, splitLogs } from "../src/page/terminal/logs.ts";

const warning = (error: unknown, logger = "etcd-client"): string => JSON.stringify({ level: "warn", logger, error });
const connection = (cause: string): string =>
  `rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = "transport: ${cause}"`;

const causes: [error: string, cause: string][] = [
  ["rpc error: code = DeadlineExceeded desc = context deadline exceeded", "context deadline exceeded"],
  ["rpc error: code = Unavailable desc = etcdserver: request timed out", "etcdserver: request timed out"],
  [
    connection("Error while dialing: dial tcp 10.0.0.11:2379: connect: connection refused"),
    "connection refused (10.0.0.11:2379)",
  ],
  [
    connection("authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired"),
    "x509: certificate has expired",
  ],
  [connection("authentication handshake failed: EOF"), "authentication handshake failed: EOF"],
  ["two\nlines and \x1b[2J", "two lines and  [2J"],
];

test("a warning is reduced to its innermost cause", () => {
  for (const [error, cause] of causes) {
    assert.deepEqual(splitLogs(`${warning(error)}\n`), [{ summary: `warning: ${cause}`, lines: warning(error) }]);
  }
});

test("repeated warnings are joined, and the text around them is unchanged", () => {
  const [a, b] = [warning("a"), warning("b")];
  assert.deepEqual(splitLogs(`OK\r\n\n${a}\n${a}\n${b}\nError: b`), [
    "OK\r\n\n",
    { summary: "warning: a", lines: `${a}\n${a}` },
    { summary: "warning: b", lines: b },
    "Error: b",
  ]);
});

test("other log lines and incomplete ones are not folded", () => {
  for (const line of [
    warning("a", "raft"),
    warning(1),
    warning("a").slice(0, -1),
    warning("a").replace("warn", "fatal"),
  ]) {
    assert.deepEqual(splitLogs(line), [line]);
  }
});

const etcdutl = (level: string, message: string): string => `2026-11-23T12:00:00Z\t${level}\ta/b.go:1\t${message}\t{}`;

test("a restore shows its result, and everything that is not an info line", () => {
  const progress = `${etcdutl("info", "restoring snapshot")}\n${etcdutl("info", "added member")}`;
  const result = etcdutl("info", "restored snapshot");
  const failure = `${etcdutl("warn", "slow")}\n${etcdutl("fatal", "failed")}\nError: no space left on device\n`;
  assert.deepEqual(splitLogs(`${progress}\n${result}\n${progress}\n${failure}`), [
    { summary: "info: progress log", lines: progress },
    { summary: "info: restored snapshot", lines: result },
    { summary: "info: progress log", lines: progress },
    failure,
  ]);
});

test("the progress of a backup is folded, but not its failure or a member's log", () => {
  const lines = '{"level":"info","caller":"snapshot/v3_snapshot.go:83"}\n{"level":"info","logger":"client"}';
  const others = '{"level":"warn","logger":"client"}\n{"level":"info","caller":"v3rpc/maintenance.go:1"}';
  assert.deepEqual(splitLogs(`${lines}\n${others}`), [{ summary: "info: progress log", lines }, others]);
});

test("a fold counts as one of the last lines", () => {
  const end = `Error: a\n\n${etcdutl("info", "b")}\n${etcdutl("info", "c")}\nOK`;
  assert.equal(lastLines(`${end}\n`, 4), end);
  assert.equal(lastLines(`first\n${end}\n`, 4), `…\n${end}`);
});
