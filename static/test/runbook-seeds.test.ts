/** A runbook in a workshop, whose server is a stand-in for `fetch`. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Status } from "../src/page/class/status.ts";
import type { ExerciseConfig } from "../src/page/config.ts";

Object.assign(globalThis, {
  document: { baseURI: "http://lab/", documentElement: { lang: "en", getAttribute: () => null } },
  location: { search: "?class=1&learner=ana" },
});
const { afterPassing, trialsOf } = await import("../src/page/runbook/seeds.ts");
const { status } = await import("../src/page/class/status.ts");

const exercise = { id: "roll", variants: "/variants.json" } as ExerciseConfig;
const variant = (sha256: string) => ({ sha256, spec: { world: { members: 3 }, title: sha256 } });

test("a script is tried with the workshop's checks, including a correction made while the page is open", async () => {
  let current = [variant("first"), variant("second")];
  globalThis.fetch = async (url) => {
    const responses = { "/variants.json": [variant("course")], "/api/v1/class/exercises/roll": { variants: current } };
    return Response.json(responses[String(url) as keyof typeof responses] ?? { labs: [], missing: [] });
  };
  const tried = async () => (await trialsOf(exercise, "lab", "true", 3)).map((trial) => trial.exercise.spec);
  const inTurn = ["first", "second", "first"].map((name) => variant(name).spec);
  assert.deepEqual(await tried(), inTurn);
  current = [variant("corrected")];
  assert.deepEqual(await tried(), Array(3).fill(variant("corrected").spec));
});

test("a workshop does not ask for more seeds than its grade needs", () => {
  const workshop = (partialCredit: boolean) =>
    ({ received: 1, partialCredit, items: [{ key: "roll" }] }) as unknown as Status;
  status.value = workshop(true);
  assert.match(afterPassing("roll", 10), /server grades this script/);
  assert.match(afterPassing("unassigned", 10), /must pass with at least 20/);
  status.value = workshop(false);
  assert.match(afterPassing("roll", 10), /^To submit this version/);
  assert.equal(afterPassing("roll", 20), "Passed.");
});
