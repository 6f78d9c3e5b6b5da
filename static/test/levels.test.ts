import assert from "node:assert/strict";
import test from "node:test";
import { coloured } from "../src/page/terminal/levels.ts";

const plain = (text: string): string => text;
const colours: Readonly<Record<string, string>> = { faint: "\x1b[90m", amber: "\x1b[33m", red: "\x1b[31m" };

const table: [stream: "out" | "err", line: string, colour: keyof typeof colours | "none"][] = [
  ["err", '{"level":"info","ts":"2026-11-23T12:00:07Z","msg":"saved","path":"b.db"}', "faint"],
  ["out", '{"level":"warn","msg":"retrying"}', "amber"],
  ["err", '{"level":"fatal","msg":"discovery failed"}', "red"],
  ["err", "Error: context deadline exceeded", "red"],
  ["err", "http://10.0.0.12:2379 is unhealthy: failed to commit proposal", "red"],
  ["err", "http://10.0.0.13:2379 is healthy: successfully committed proposal: took = 16ms", "none"],
  ["err", "usage: lab members [-l]", "red"],
  ["err", "lab: the lab does not simulate CPU or memory usage", "none"],
  ["out", "Error handling is a chapter", "none"],
  ["out", '{"key":"level","value":"error"}', "none"],
];

for (const [stream, line, colour] of table) {
  test(`${stream}: ${line.slice(0, 50)} is ${colour}`, () => {
    assert.equal(coloured(line, stream), colour === "none" ? plain(line) : `${colours[colour]}${line}\x1b[39m`);
  });
}

test("each line of a piece of output has its own colour", () => {
  assert.equal(coloured('{"level":"info"}\nOK\n', "err"), '\x1b[90m{"level":"info"}\x1b[39m\nOK\n');
});
