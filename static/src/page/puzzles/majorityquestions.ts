/** Puts quorum and partition cases into words. */

import type { Choice, Question } from "../../core/question.ts";
import { quorumOf } from "../../core/state.ts";
import { text } from "../strings/puzzles.ts";
import { type PartitionCase, type QuorumCase, STOPPED } from "./majorities.ts";
import { linkOf } from "./scenario.ts";

export function quorumQuestion({ scenario, voters, running, options }: QuorumCase): Question {
  const words = text.quorum;
  const { members, removed, learner, down } = scenario;
  const intact = learner ? words.withLearner(members) : words.cluster(members);
  const cluster = removed.length > 0 ? words.shrunk(members, removed) : intact;
  const count = words.count(voters, quorumOf(voters), running);
  const result = (spare: number) =>
    spare === STOPPED ? words.tooFew : spare === 0 ? words.exact : words.enough(spare);
  return {
    html: `<p>${cluster} ${down.length > 0 ? words.down(down) : words.allUp} ${words.ask}</p>`,
    choices: options.map(({ value, belief }) => ({
      html: value === STOPPED ? words.stopped : words.spare(value),
      why: belief === "right" ? `${count} ${result(value)}` : `${words.beliefs[belief]} ${count}`,
      right: belief === "right",
    })),
    run: linkOf(scenario),
  };
}

export function partitionQuestion(puzzle: PartitionCase): Question {
  const words = text.partition;
  const { scenario, running, winner } = puzzle;
  const { members, leader, down, groups } = scenario;
  const quorum = quorumOf(members);
  const most = Math.max(...running);
  const intro = [words.cluster(members, leader), ...(down.length > 0 ? [words.down(down)] : []), words.split].join(" ");
  const sides = groups.map((group) => `<li>${words.members(group)}</li>`).join("");
  const none: Choice = {
    html: words.none,
    why:
      winner === null ? words.noQuorum(members, quorum, most) : words.oneHasQuorum(groups[winner] ?? [], most, members),
    right: winner === null,
  };
  return {
    html: `<p>${intro}</p><ul>${sides}</ul><p>${words.ask}</p>`,
    choices: [
      ...groups.map((group, i) => ({
        html: words.group(group),
        why: `${words.count(running[i] ?? 0, members, quorum)} ${groupOutcome(puzzle, i)}`,
        right: i === winner,
      })),
      none,
      { html: words.all(groups.length), why: words.splitBrain(members, quorum), right: false },
    ],
    run: linkOf(scenario),
  };
}

/** Says what a group does, or answers the most likely reasons for choosing it. */
function groupOutcome({ scenario, running, winner }: PartitionCase, position: number): string {
  const words = text.partition;
  const { members, leader, groups } = scenario;
  const group = groups[position] ?? [];
  const up = running[position] ?? 0;
  if (position === winner) {
    return group.includes(leader) ? words.keepsLeader(leader) : words.elects(leader);
  }
  const allUp = running.reduce((sum, n) => sum + n);
  const reasons = [
    (group.length >= quorumOf(members) || up >= quorumOf(allUp)) && words.countsDown,
    up * 2 === members && words.half,
    running.every((n, i) => i === position || n < up) && words.largest,
    group.includes(leader) && words.stepsDown(leader),
  ];
  return reasons.filter(Boolean).join(" ") || words.tooSmall;
}
