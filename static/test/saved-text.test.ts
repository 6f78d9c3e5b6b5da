// Every file that a user opens in a page is decoded in the same way.

import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { openFile } from "../src/page/progressfile.ts";
import { readText } from "../src/page/savedtext.ts";
import { readArchive } from "../src/page/share/archive.ts";

const TEXT = "Wähler\n";
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");

test("UTF-8, and UTF-16 with a byte order mark, are read", async () => {
  for (const saved of [TEXT, `\ufeff${TEXT}`, utf16(TEXT), utf16(TEXT).swap16()]) {
    assert.equal(await readText(new Blob([saved])), TEXT);
  }
});

test("other encodings are refused", async () => {
  const latin1 = Buffer.from(TEXT, "latin1");
  for (const saved of [latin1, Buffer.from("ASCII", "utf16le"), utf16(TEXT).subarray(0, 5)]) {
    await assert.rejects(readText(new Blob([saved])), /save it as UTF-8/);
  }
  await assert.rejects(readArchive(new Blob([gzipSync(latin1)])), /save it as UTF-8/);
  await assert.rejects(openFile(new Blob([latin1])), { why: "encoding" });
});

test("a progress file can be in UTF-16", async () => {
  const { progress } = await openFile(new Blob([utf16('{"kind":"quorum-lab-progress","version":3}')]));
  assert.equal(progress.version, 3);
});
