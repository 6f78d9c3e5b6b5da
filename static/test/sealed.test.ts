/** Which run a sealed exam's page continues. */

import assert from "node:assert/strict";
import test from "node:test";
import type { Recording } from "../src/core/recording.ts";
import { continuationOf } from "../src/page/exam/continuation.ts";
import { newSitting, readSitting } from "../src/page/exam/sitting.ts";

const run = (letters: string, lab = "lab"): Recording =>
  ({
    lab,
    inputs: [...letters].map((text, tick) => [tick, { type: "line", session: 1, text }]),
  }) as unknown as Recording;

test("the server's run wins unless the browser has the same one", () => {
  for (const [local, main, continued, setAside] of [
    [undefined, null, "new", false],
    [undefined, "xa", "main", false],
    ["xa", "xa", "local", false],
    ["x", "xab", "main", false],
    ["xab", "xa", "main", true],
    ["xab", "xac", "main", true],
    ["xa", null, "new", true],
    ["x", null, "new", false],
  ] as const) {
    const server = main === null ? null : run(main);
    assert.deepEqual(
      continuationOf(local && run(local), server),
      { run: continued === "main" ? server : continued, setAside },
      `${local} and ${main}`,
    );
  }
  assert.deepEqual(continuationOf(run("xa", "other"), run("xa")).run, run("xa"));
});

test("a stored attempt may have tasks that the site does not, but only if it is sealed", () => {
  const sitting = newSitting("attempt", [{ id: "exam-abcdefgh", points: 5 }], 60, 0);
  assert.equal(readSitting(JSON.stringify(sitting), []), null);
  assert.equal(readSitting(JSON.stringify({ ...sitting, sealed: true }), [])?.name, "attempt");
});
