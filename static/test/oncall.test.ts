import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { Event } from "../src/core/event.ts";
import { chooseKey, type Entry, historyOf, type Rating, withEntry } from "../src/page/oncall/history.ts";
import { exerciseId, LEVELS, levelOf, numberFor, parseNumber, pickVariant } from "../src/page/oncall/numbers.ts";
import { writePostmortem } from "../src/page/oncall/postmortem.ts";
import { Report } from "../src/page/oncall/report.ts";
import { transcriptOf } from "../src/page/oncall/transcript.ts";
import { merge, nothing } from "../src/page/progress.ts";
import { readFile, writeFile } from "../src/page/progressfile.ts";

const { keys, vectors } = JSON.parse(readFileSync("internal/course/exercises/testdata/incident-numbers.json", "utf8"));

const entry = (cause: string, rating: Rating, number = 1): Entry => ({ number, causes: [cause], rating });

test("a number selects the same incident as in Go", () => {
  for (const { number, level, variant } of vectors) {
    assert.deepEqual([exerciseId(levelOf(number)), pickVariant(keys, number)], [level, variant], `number ${number}`);
  }
});

test("every cause has a number at every difficulty", () => {
  for (const level of LEVELS) {
    for (const key of keys) {
      const number = numberFor(level, keys, key, () => 0);
      assert.deepEqual([levelOf(number), keys[pickVariant(keys, number)]], [level, key]);
    }
  }
  assert.throws(() => numberFor("easy", keys, "unknown"), RangeError);
});

test("only whole numbers in range are incident numbers", () => {
  assert.deepEqual(["1", " #42 ", "999999999", "2000000000"].map(parseNumber), [1, 42, 999_999_999, 2_000_000_000]);
  for (const typed of ["", "0", "-1", "1.5", "1e3", "0x10", "1000000000", "3000000000", "12 3"]) {
    assert.equal(parseNumber(typed), null, typed);
  }
});

test("causes that went badly come back sooner, but not twice in a row", () => {
  const history = [
    entry("last", "poor"),
    entry("a", "good"),
    entry("a", "poor"),
    entry("b", "fair"),
    entry("c", "poor"),
  ];
  const all = ["last", "a", "a", "b", "c", "new"];
  const drawn = Array.from({ length: 37 }, (_, i) => chooseKey(all, history, () => (i + 0.5) / 37));
  const counts = ["last", "a", "new", "b", "c"].map((key) => drawn.filter((other) => other === key).length);
  assert.deepEqual(counts, [0, 1, 4, 8, 24]);
  assert.equal(chooseKey(["last"], history), "last");
  assert.equal(
    chooseKey(["a+new", "a+c", "c+last"], history, () => 0.2),
    "a+c",
  );
});

test("history travels in the progress file, without repeats or damaged entries", () => {
  const [first, second] = [entry("a", "poor", 7), entry("b", "good", 8)];
  const laptop = withEntry({ ...nothing, incidents: { x: null, y: { ...first, rating: "?" } } }, first, new Date(1));
  const phone = withEntry(nothing, second, new Date(2));
  const merged = merge(phone, readFile(writeFile(laptop, new Date(3))).progress);
  assert.deepEqual(historyOf(withEntry(merged, entry("a", "good", 7), new Date(4))), [second, first]);
});

test("a debrief interleaves commands, omits a recovery that did not happen, and shows the score", () => {
  const report = new Report();
  const steps = [
    { id: "diagnosis", title: "", points: 1 },
    { id: "repair", title: "", points: 3 },
  ];
  report.observe({ type: "exercise", t: 0, steps });
  report.observe({ type: "incident", t: 2, what: "paged" });
  report.observe({ type: "command", t: 3, session: 1, text: "ls" });
  report.observe({ type: "step", t: 9, step: "diagnosis", state: "passed" });
  for (const [i, what] of (["distraction", "paged", "unsafe", "recovery"] as const).entries()) {
    report.observe({ type: "finding", t: 9, at: i + 1, what, text: "", n: 2 });
  }
  assert.deepEqual(
    report.timeline.map(({ what }) => what),
    ["paged", "command", "unsafe"],
  );
  assert.deepEqual(report.score, { repair: "0 of 3", diagnosis: "1 of 1", safety: "−2" });
});

test("a debrief keeps the last explanation that found a cause", () => {
  const report = new Report();
  for (const [id, state] of (["cause", "cause", "fact"] as const).entries()) {
    report.observe({ type: "why", t: 1, id, n: 1, of: 1, verb: "workload", state, text: "" });
  }
  assert.equal(report.explanation[0]?.id, 1);
});

test("a postmortem keeps commands from becoming markup", () => {
  const report = new Report();
  report.observe({ type: "incident", t: 1, what: "paged" });
  report.observe({ type: "command", t: 61e6, session: 1, text: "cat <<E\n```\nE" });
  report.observe({ type: "finding", t: 70e6, at: 61e6, what: "outage", text: "a | b\n<img>" });
  report.observe({ type: "finding", t: 70e6, at: 62e6, what: "unsafe", text: "`rm *` `a|<b>", n: 2 });
  report.observe({ type: "finding", t: 70e6, at: 63e6, what: "recovery", text: "`<a>``b`", ok: true });
  report.observe({ type: "finding", t: 70e6, at: 63e6, what: "diagnosis", text: "", ok: true });
  report.observe({ type: "verdict", t: 70e6, passed: true, points: 2, of: 4 });
  const rest = { number: 7, link: "", hints: 0, reference: null, paragraphs: [], sources: [] };
  const markdown = writePostmortem({ ...rest, report });
  assert.ok(markdown.includes("| 1:01 | Outage | a \\| b \\<img\\> |\n"), markdown);
  assert.ok(markdown.includes("| `rm *` \\`a\\|\\<b\\> |\n"), markdown);
  assert.ok(markdown.includes("| \\`\\<a\\>\\`\\`b\\` |\n"), markdown);
  assert.ok(markdown.includes("Resolved, but not safely, 2 of 4 points\n"), markdown);
  assert.ok(markdown.includes("\n\n    1:01  cat <<E\n    ```\n    E\n"), markdown);
});

test("a transcript puts comments above their command, and plain output below it", () => {
  const prompt = (text = "$ "): Event => ({ type: "prompt", t: 0, session: 1, text });
  const output = (text: string, session = 1): Event => ({ type: "output", t: 0, session, text });
  const script = "# Look\n# first.\nls\n\nfor n in 1; do\ndone\n";
  const listing = [output("\x1b[1ma\x1b[0m\n"), output("setup\n", 0), output("b\n")];
  const events = [prompt(), prompt(), prompt(), ...listing, prompt(), prompt(), prompt("> "), prompt()];
  assert.deepEqual(transcriptOf(script, events), [
    { comment: "Look first.", prompt: "$ ", command: "ls", output: "a\nb" },
    { comment: "", prompt: "$ ", command: "for n in 1; do\ndone", output: "" },
  ]);
});
