import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";

const DIRECTORY = "static/test/browser";
/** A live test costs several times as much as one with a stepped lab, and depends on the machine's speed. */
const MOST = 40;

test(`at most ${MOST} browser tests run a live simulation`, () => {
  const files = readdirSync(DIRECTORY, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  let count = 0;
  for (const file of files) {
    const text = readFileSync(join(DIRECTORY, file), "utf8");
    count += text.match(/^ *liveTest\(/gm)?.length ?? 0;
    assert.doesNotMatch(text, /^for .*\{\n(?: .*\n|\n)*? +liveTest\(/m, `${file} declares live tests in a loop`);
  }
  assert.ok(count > 0 && count <= MOST, `there are ${count} live tests`);
});
