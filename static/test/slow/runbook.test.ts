// Runbooks as the page tries them: the same word on a seed as `quorumlab runbook`.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import { promisify } from "node:util";
import { labSha256, replay } from "../../src/core/host.ts";
import { canonicalJson, type Json } from "../../src/core/json.ts";
import type { World } from "../../src/core/recording.ts";
import { attempt, linesOf, type Outcome, sum } from "../../src/core/runbook.ts";
import { realLab } from "../labs.ts";

const lab = realLab();

function outcome(script: string, change: { members?: number; start?: string; version?: number } = {}): Outcome {
  const world: World = { members: change.members ?? 3 };
  const spec: Json = {
    id: "small",
    title: "Small",
    world: { members: world.members },
    ...(change.start === undefined ? {} : { start: change.start }),
    ...(change.version === undefined ? {} : { version: change.version }),
    steps: [{ id: "one", title: "The leader was stopped", until: "not up(first.leader)", points: 1 }],
    never: [{ when: "quorum_lost", say: "Two were down at once.", fatal: true }],
  };
  return attempt(lab.module, { lab: lab.sha256, world, seed: 7, exercise: { id: "small", sha256: sha256Of(spec), spec }, script, mayLose: false });
}

function sha256Of(spec: Json): string {
  return labSha256(new TextEncoder().encode(canonicalJson(spec)));
}

test("a script that does what is asked holds, and its recording replays to the same end", () => {
  const done = outcome("lab stop leader\n");
  assert.equal(done.why, null);
  assert.equal(done.commands, 1);
  const { recording } = done;
  assert.equal(replay(lab.module, lab.sha256, recording).ticks, recording.ticks);
});

test("one that does not says which step it misses, and what was seen", () => {
  const { why } = outcome("etcdctl put a 1\nlab stop follower\n");
  assert.equal(why?.is, "step");
  assert.ok(why.is === "step" && why.title === "The leader was stopped" && why.seen !== "", JSON.stringify(why));
});

test("damage on the way is told before what is missing, with its instant", () => {
  const broken = outcome("lab stop followers\n");
  assert.deepEqual(broken.why, { is: "violation", text: "Two were down at once." });
  assert.ok(broken.at !== null && broken.at > 0);
});

test("the final check covers the whole script, and waiting for it adds no downtime", () => {
  const change = { version: 2, start: "etcdctl put precious 1" };
  const script = "lab stop leader\nsleep 5\n";
  const done = outcome(script, change);
  assert.deepEqual([done.why, done.commands], [null, 2]);
  assert.equal(done.unavailableMs, outcome(`${script}sleep 10\n`, change).unavailableMs);
  const { why } = outcome(`${script}etcdctl del precious\n`, change);
  assert.ok(why?.is === "violation" && why.text.includes("precious"), JSON.stringify(why));
});

test("a script that waits for input, or ends in the middle of a command, is told so", () => {
  assert.deepEqual(outcome("cat", { members: 1 }).why, { is: "stuck", line: "cat" });
  assert.deepEqual(outcome("for m in m1 m2; do\n", { members: 1 }).why, { is: "incomplete" });
});

test("clients below /clients/ are counted", () => {
  const start = "(while sleep 0.2; do etcdctl --command-timeout=1s put /clients/a $(date +%s%N); done) > /dev/null 2>&1 &";
  const done = outcome("lab stop m1 m2\nsleep 4\n", { start });
  assert.ok(done.failed > 0, `${done.failed} failed`);
});

test("lines are those of the text, the last one with or without a line end", () => {
  assert.deepEqual(linesOf("a\n\nb\n"), ["a", "", "b"]);
  assert.deepEqual(linesOf("a\nb"), ["a", "b"]);
  assert.deepEqual(linesOf(""), []);
});

test("a summary has medians, the worst, and what is within par", () => {
  const one = outcome("lab stop leader\n");
  const of = (unavailableMs: number, failed: number, holds = true): Outcome => ({ ...one, unavailableMs, failed, why: holds ? null : { is: "late" } });
  assert.deepEqual(sum([of(100, 1), of(900, 5), of(300, 2, false)], { unavailableMs: 500 }), { holds: 2, of: 3, withinPar: 1, medianMs: 300, worstMs: 900, medianFailed: 2, worstFailed: 5 });
});

test("the course's own solution costs the same here and under wazero", async () => {
  const assets = "dist/site/assets";
  const file = (start: string): string => readFileSync(`${assets}/${readdirSync(assets).find((name) => name.startsWith(start)) ?? ""}`, "utf8");
  const text = file("exercise-runbook-roll-");
  const spec = JSON.parse(text) as { readonly world: World };
  const done = attempt(lab.module, {
    lab: lab.sha256,
    world: spec.world,
    seed: 1,
    exercise: { id: "runbook-roll", sha256: labSha256(new TextEncoder().encode(text)), spec: spec as unknown as Json },
    script: file("solution-runbook-roll-"),
    mayLose: false,
  });
  assert.equal(done.why, null);
  const { stdout } = await promisify(execFile)(process.env["QUORUMLAB_BIN"] ?? "dist/quorumlab", ["--lab", lab.path, "runbook", "runbook-roll", "--seeds", "1", "--engine", "wazero"]);
  assert.match(stdout, /^seeds passed: 1 of 1/);
  assert.ok(stdout.includes(`without a leader: median ${(done.unavailableMs / 1000).toFixed(1)} s`), stdout);
  assert.ok(stdout.includes(`unanswered requests: median ${done.failed},`), stdout);
});
