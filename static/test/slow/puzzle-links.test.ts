// The link of a quorum or partition puzzle runs its case in the lab, where the marked answer must come true.

import assert from "node:assert/strict";
import test from "node:test";
import { decodeEvents } from "../../src/core/event.ts";
import { Host } from "../../src/core/host.ts";
import type { Question } from "../../src/core/question.ts";
import { TICKS_PER_SECOND } from "../../src/core/recording.ts";
import { generate } from "../../src/page/puzzles/generate.ts";
import { range } from "../../src/page/puzzles/options.ts";
import { readScenario, scriptOf } from "../../src/page/puzzles/scenario.ts";
import { text } from "../../src/page/strings/puzzles.ts";
import { realLab } from "../labs.ts";

/** Runs a question's link, and returns the member behind each acknowledged write. Every other step must succeed. */
function follow({ run }: Question, seed: number) {
  const scenario = readScenario(new URL(run ?? "", "http://localhost").searchParams);
  assert.ok(scenario !== null && !("invalid" in scenario), run);
  const host = new Host(realLab().module, { members: scenario.members }, seed, false);
  const exitAtPrompt = (): number => {
    let code = 0;
    for (const limit = host.ticks + 30 * TICKS_PER_SECOND; host.ticks < limit;) {
      host.tick();
      const events = decodeEvents(host.drain());
      code = events.findLast((event) => event.type === "exit")?.code ?? code;
      if (events.some((event) => event.type === "prompt")) {
        return code;
      }
    }
    return assert.fail(`${run} hangs`);
  };
  exitAtPrompt();
  const acknowledged: number[] = [];
  for (const line of scriptOf(scenario).split("\n")) {
    host.input({ type: "line", session: 1, text: line });
    const ok = exitAtPrompt() === 0;
    const via = /put via m(\d)$/.exec(line)?.[1];
    assert.ok(ok || via !== undefined || line.startsWith("lab until"), `${run}: ${line} failed`);
    if (ok && via !== undefined) {
      acknowledged.push(Number(via));
    }
  }
  return { scenario, acknowledged };
}

/** Returns the first generated question of each shape, with its seed and marked answer. */
function examples(kind: "quorum" | "partition", ...shapes: RegExp[]) {
  const all = range(1, 200).map((seed) => {
    const question = generate(kind, seed);
    return { seed, question, right: question.choices.find(({ right }) => right) ?? assert.fail() };
  });
  return shapes.map(
    (shape) => all.find(({ question, right }) => shape.test(`${question.run} ${right.why}`)) ?? assert.fail(`${shape}`),
  );
}

test("writes stop after as many failures as a quorum puzzle says", () => {
  const shapes = [/learner.*too few/, /learner.*1 to spare/, /removed.*just enough/, /=6&failing/, /=5&down=m.&/];
  for (const { seed, question, right } of examples("quorum", ...shapes)) {
    const { scenario, acknowledged } = follow(question, seed);
    assert.equal(acknowledged.length, scenario.failing.length, `${question.run}: only the last write must fail`);
    const survived = acknowledged.length - 1;
    assert.equal(survived < 0 ? text.quorum.stopped : text.quorum.spare(survived), right.html, question.run);
  }
});

test("only the group that a partition puzzle marks accepts writes", () => {
  const shapes = [
    /remains the leader/,
    /elects a new/,
    /down.*elects a new/,
    /down.*no group/,
    /(group=.*){3}no group/,
  ];
  for (const { seed, question, right } of examples("partition", ...shapes)) {
    const { scenario, acknowledged } = follow(question, seed);
    const working = scenario.groups.filter((group) => group.some((m) => acknowledged.includes(m)));
    assert.equal(working.map(text.partition.group).join() || text.partition.none, right.html, question.run);
  }
});
