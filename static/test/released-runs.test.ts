/** Reads every shared link and saved run in static/test/released. browser/release-*.test.ts open them in a page. */

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import test from "node:test";
import { gunzipSync } from "node:zlib";
import { readArchive } from "../src/page/share/archive.ts";
import { readFragment } from "../src/page/share/link.ts";
import { releases } from "./releases.ts";

const links = globSync("static/test/released/*/link.txt").sort();
const archives = globSync("static/test/released/*/*.quorumlab.jsonl.gz").sort();

/** Both directories are named after a commit, but abbreviate it differently. */
const releaseOf = (file: string) =>
  releases().find(({ name }) => basename(dirname(file)).startsWith(name)) ?? assert.fail(`${file} has no release`);

async function linkedRecording(file: string) {
  const { hash } = new URL(readFileSync(file, "utf8").trim(), "http://127.0.0.1");
  return (await readFragment(hash))?.recording ?? assert.fail(`${file} has no run`);
}

test("each released link has a run of its release's lab", async () => {
  assert.ok(links.length >= 4);
  for (const file of links) {
    assert.equal((await linkedRecording(file)).lab, releaseOf(file).lab.sha256, file);
  }
});

test("the link of release 41589f08 has exactly the recording that it was made from", async () => {
  const file = "static/test/released/41589f08/link.txt";
  const golden = releaseOf(file).runs.find(({ name }) => name === "snapshot-restore");
  assert.deepEqual(await linkedRecording(file), golden?.recording);
});

test("each released run with events is read completely", async () => {
  assert.ok(archives.length >= 4);
  for (const file of archives) {
    const bytes = readFileSync(file);
    const [, ...lines] = gunzipSync(bytes).toString().trim().split("\n");
    const stored: unknown[] = lines.map((line) => JSON.parse(line));
    const { recording, events } = await readArchive(new Blob([bytes]));
    assert.equal(recording.lab, releaseOf(file).lab.sha256, file);
    assert.deepEqual(events, stored, file);
  }
});
