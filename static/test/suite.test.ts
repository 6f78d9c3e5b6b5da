/** The runner of browser test files and its reporter, with files that need no browser. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";

// Like an import, each file declares its tests only after a turn of the event loop.
const SCRIPT = `
  import { test } from "node:test";
  import { setImmediate } from "node:timers/promises";
  import { runFiles } from "./static/test/browser/harness/suite.ts";
  const file = (name, declare) => [name + ".test.ts", () => setImmediate().then(() => void declare())];
  await runFiles([
    file("a", () => test("passes", () => {})),
    file("b", () => test("fails", () => Promise.reject(new Error("expected")))),
    file("c", () => test("is skipped", { skip: "no browser" }, () => {})),
    ...(process.argv[2] === "broken" ? [file("d", () => JSON.parse(""))] : []),
  ], process.argv[1]);`;

/** Returns the exit status, followed by the reporter's lines. */
function run(pattern: string | undefined, ...args: string[]): (number | string | null)[] {
  using claims = mkdtempDisposableSync(join(tmpdir(), "claims-"));
  const flags = ["--test-reporter=./static/test/reporter.mjs", "--input-type=module", "--eval", SCRIPT];
  const filter = pattern === undefined ? [] : [`--test-name-pattern=${pattern}`];
  const { status, stdout } = spawnSync(process.execPath, [...filter, ...flags, claims.path, ...args], {
    env: { QUORUMLAB_SUITE: JSON.stringify({ suite: "browser", sources: {}, pattern }) },
    encoding: "utf8",
    timeout: 60_000,
  });
  // A busy machine adds TIME lines.
  return [status, ...stdout.split("\n").filter((line) => line !== "" && !line.startsWith("TIME "))];
}

const FAILS = ["FAILED fails", "    repeat: node static/test/run.mjs browser b.test.ts --name '^fails$'"];
const BROKEN = ["FAILED d.test.ts", "    repeat: node static/test/run.mjs browser d.test.ts"];

test("failed tests, skipped tests and files that do not load are reported", () => {
  assert.deepEqual(run(undefined, "broken"), [1, ...FAILS, "SKIP is skipped: no browser", ...BROKEN]);
});

test("--name finds a test in any file, and fails if there is none", () => {
  assert.deepEqual(run("^passes$"), [0]);
  assert.deepEqual(run("^fails$"), [1, ...FAILS]);
  assert.deepEqual(run("nothing"), [1, "--name: no test matches nothing"]);
});

test("--name does not hide a file that does not load", () => {
  assert.deepEqual(run("^passes$", "broken"), [1, ...BROKEN]);
});
