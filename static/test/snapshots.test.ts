import assert from "node:assert/strict";
import { test } from "node:test";
import { isConfidential } from "../src/core/confidential.ts";
import { Journal } from "../src/page/runs/journal.ts";
import { fileOf, inputsOf, keysOnlyRun } from "../src/page/snapshots/file.ts";

Object.assign(globalThis, { document: { documentElement: { lang: "en", getAttribute: () => null } } });
const { readRecording } = await import("../src/page/share/files.ts");
const { summaryOf } = await import("../src/page/snapshots/summary.ts");

const bytes = new Uint8Array(400_000).map((_, i) => i * 7);

test("a file survives the way through inputs and events, and reading it can be canceled", async () => {
  const inputs = (await inputsOf(new Blob([bytes]), () => true)) ?? [];
  const texts = inputs.map(([, input]) => (input.type === "import" ? input.data : ""));
  const file = fileOf(texts.map((text) => ({ type: "download", t: 0, path: "", bytes: bytes.length, text })));
  assert.deepEqual(new Uint8Array(await file.arrayBuffer()), bytes);
  assert.equal(await inputsOf(new Blob([bytes]), (done) => done < 0.5), null);
});

test("the journal withholds a run with values from everything that stores or uploads, but not one without", async () => {
  const journal = new Journal();
  const stripped = keysOnlyRun("lab", { type: "import", t: 0, state: "verified", text: btoa("keys") });
  for (const inputs of [(await inputsOf(new Blob([bytes]), () => true)) ?? [], stripped?.inputs ?? []]) {
    journal.hear({ type: "started", lab: "lab", world: { members: 3 }, seed: 1 });
    journal.hear({ type: "events", events: [], tick: 0, now: 0, inputs });
    assert.equal(journal.recording() === null, inputs !== stripped?.inputs);
    assert.equal(isConfidential(inputs), inputs !== stripped?.inputs);
  }
});

test("the error for any other file names both kinds that can be opened", async () => {
  for (const file of [new Blob(["some notes"]), new Blob([new Uint8Array(5 << 20).fill(65)])]) {
    await assert.rejects(readRecording(file), /(?=.*recording)(?=.*snapshot)/);
  }
});

test("the summary warns if a restore will take minutes", () => {
  const summary = (entries: number) => summaryOf({ type: "import", t: 0, state: "verified", keys: 1, entries });
  assert.doesNotMatch(summary(57_000), /minutes/);
  assert.match(summary(300_000), /300,000 revisions.*minutes/);
});
