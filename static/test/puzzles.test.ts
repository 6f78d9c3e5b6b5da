// Generated questions, and their links into the sandbox. internal/test/raftpuzzles tests the answers of the log puzzles.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import test from "node:test";
import { Draw } from "../src/page/puzzles/draw.ts";
import { generate } from "../src/page/puzzles/generate.ts";
import { commitCase, electionCase, isFigure8, overwriteCase } from "../src/page/puzzles/logs.ts";
import { partitionCase, quorumCase } from "../src/page/puzzles/majorities.ts";
import { range } from "../src/page/puzzles/options.ts";
import { linkOf, readScenario } from "../src/page/puzzles/scenario.ts";

const SEEDS = range(1, 120);

for (const kind of ["quorum", "partition", "election", "commit", "overwrite"] as const) {
  test(`${kind} puzzles are repeatable, fully explained and vary their answers`, () => {
    const answers = new Map<string, number>();
    for (const seed of [...SEEDS, 0, 2 ** 32 - 1, Number.MAX_SAFE_INTEGER]) {
      const question = generate(kind, seed);
      const { choices } = question;
      const shown = JSON.stringify(question);
      assert.ok(choices.length >= 3 && choices.length <= 6, shown);
      assert.equal(new Set(choices.map(({ html }) => html)).size, choices.length, shown);
      assert.doesNotMatch(shown, /undefined|NaN|\bm0\b|(index|term) 0|"why":""| {2}/);
      const right = choices.filter((choice) => choice.right).map(({ html }) => html);
      assert.equal(right.length, 1, shown);
      answers.set(right.join(), (answers.get(right.join()) ?? 0) + 1);
    }
    assert.deepEqual(generate(kind, 7), generate(kind, 7));
    assert.ok(answers.size >= 4 && Math.max(...answers.values()) < SEEDS.length / 2, JSON.stringify([...answers]));
  });
}

test("an entry on a majority that can still be lost comes up regularly", () => {
  for (const drawCase of [commitCase, overwriteCase]) {
    const cases = SEEDS.map((seed) => drawCase(new Draw(seed)));
    const figure8 = cases.filter(({ ask, logs, leader }) => ask !== "repair" && isFigure8(logs, leader));
    assert.ok(figure8.length > SEEDS.length / 5, `${figure8.length} cases`);
    assert.ok(figure8.every(({ options }) => options.some(({ belief }) => belief === "majority")));
  }
});

test("the cases that run on hashicorp/raft are the generator's", () => {
  const path = "internal/test/raftpuzzles/testdata/cases.jsonl";
  const lines = [electionCase, commitCase, overwriteCase].flatMap((drawCase) =>
    range(1, 30).map((seed) => {
      const { options, ...puzzle } = drawCase(new Draw(seed));
      const answer = [options.find(({ belief }) => belief === "right")?.value].flat();
      return `${JSON.stringify({ seed, ...puzzle, answer })}\n`;
    }),
  );
  if (process.env.UPDATE) {
    writeFileSync(path, lines.join(""));
  }
  assert.equal(readFileSync(path, "utf8"), lines.join(""), `run this test with UPDATE=1 to rewrite ${path}`);
});

test("a link describes its whole case", () => {
  for (const drawCase of [quorumCase, partitionCase]) {
    for (const seed of SEEDS) {
      const { scenario } = drawCase(new Draw(seed));
      assert.deepEqual(readScenario(new URL(linkOf(scenario), "http://localhost").searchParams), scenario);
    }
  }
});

test("a link may only name members of its cluster", () => {
  assert.equal(readScenario(new URLSearchParams("members=5&data=shop")), null);
  for (const [query, invalid] of Object.entries({
    "down=m1": "members",
    "members=10&down=m1": "members",
    "members=3&members=5&down=m1": "members",
    "members=3&down=m4": "down",
    "members=3&down=": "down",
    "members=3&down=m1,m1": "down",
    "members=3&down=m1;echo": "down",
    "members=3&down=m1%0A": "down",
    "members=3&leader=$(echo)": "leader",
    "members=3&leader=m1,m2": "leader",
    "members=3&learner=yes": "learner",
    "members=9&learner=1": "learner",
    "members=4&removed=m1,m2": "removed",
    "members=3&removed=m1&down=m1": "down",
    "members=3&group=m1,m2,m3": "group",
    "members=3&group=m1&group=m2": "group",
    "members=3&group=m1,m2&group=m2": "group",
    "members=3&down=m1&failing=m1": "failing",
  })) {
    assert.deepEqual(readScenario(new URLSearchParams(query)), { invalid }, query);
  }
});
