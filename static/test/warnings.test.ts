import assert from "node:assert/strict";
import test from "node:test";
import { splitWarnings } from "../src/page/terminal/warnings.ts";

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
    assert.deepEqual(splitWarnings(`${warning(error)}\n`), [{ cause, lines: warning(error) }]);
  }
});

test("repeated warnings are joined, and the text around them is unchanged", () => {
  const [a, b] = [warning("a"), warning("b")];
  assert.deepEqual(splitWarnings(`OK\r\n\n${a}\n${a}\n${b}\nError: b`), [
    "OK\r\n\n",
    { cause: "a", lines: `${a}\n${a}` },
    { cause: "b", lines: b },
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
    assert.deepEqual(splitWarnings(line), [line]);
  }
});
