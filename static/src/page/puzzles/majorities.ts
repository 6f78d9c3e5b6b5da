/** The cases of the quorum and partition puzzles. */

import { quorumOf } from "../../core/state.ts";
import type { Draw } from "./draw.ts";
import { MIN_OPTIONS, type Option, optionsOf, range, sorted } from "./options.ts";
import type { Scenario } from "./scenario.ts";

export type QuorumBelief = "learner" | "removed" | "running" | "half" | "roundsUp" | "everyone" | "lastOne";

/** How many more voters can fail without stopping writes? */
export interface QuorumCase {
  readonly scenario: Scenario;
  readonly voters: number;
  readonly running: number;
  /** A value is a number of failures, or STOPPED. */
  readonly options: readonly Option<number, QuorumBelief>[];
}

/** Writes fail already. */
export const STOPPED = -1;

export function quorumCase(draw: Draw): QuorumCase {
  const spare = draw.pick([STOPPED, 0, 0, 1, 1, 2]);
  const twist = draw.pick(["none", "none", "none", "learner", "removed"]);
  for (;;) {
    const members = draw.between(3, twist === "learner" ? 7 : 9);
    const order = draw.shuffled(range(1, members));
    const removed = sorted(order.splice(0, twist === "removed" ? draw.between(1, members - quorumOf(members)) : 0));
    const voters = order.length;
    const running = quorumOf(voters) + spare;
    if (running > voters) {
      continue;
    }
    const needing = (quorum: number): number => Math.max(STOPPED, running - quorum);
    const options = optionsOf<number, QuorumBelief>(spare, [
      ["learner", twist === "learner" ? spare + 1 : spare],
      ["removed", needing(quorumOf(members))],
      ["half", needing(Math.ceil(voters / 2))],
      ["running", needing(quorumOf(running))],
      ["roundsUp", needing(Math.ceil(voters / 2) + 1)],
      ...draw.shuffled<[QuorumBelief, number]>([
        ["everyone", needing(voters)],
        ["lastOne", needing(1)],
      ]),
    ]);
    if (options.length >= MIN_OPTIONS) {
      const down = sorted(order.splice(running));
      const failing = order.slice(0, spare + 1);
      const scenario = { members, removed, learner: twist === "learner", leader: null, down, groups: [], failing };
      return { scenario, voters, running, options };
    }
  }
}

/** Which side of a partition accepts writes? */
export interface PartitionCase {
  readonly scenario: Scenario & { readonly leader: number };
  /** The number of running members in each group. */
  readonly running: readonly number[];
  /** The position of the group that has a quorum, or null. */
  readonly winner: number | null;
}

export function partitionCase(draw: Draw): PartitionCase {
  const survives = draw.between(1, 5) <= 3;
  const members = draw.pick([4, 5, 5, 6, 6, 7, 7, 9]);
  const all = range(1, members);
  for (;;) {
    const sides = draw.pick([2, 2, 3]);
    const failures = draw.pick([0, 0, 1, 2]);
    const ends = [...sorted(draw.shuffled(range(1, members - 1)).slice(0, sides - 1)), members];
    const groups = ends.map((end, i) => all.slice(ends[i - 1] ?? 0, end));
    const down = sorted(draw.shuffled(all).slice(0, failures));
    const up = all.filter((m) => !down.includes(m));
    const running = groups.map((group) => group.filter((m) => up.includes(m)).length);
    const winner = running.findIndex((n) => n >= quorumOf(members));
    // The largest group is within one member of the quorum, so the learner has to count.
    const close = Math.abs(Math.max(...running) - quorumOf(members)) <= 1;
    if (survives === winner >= 0 && close && up.length >= quorumOf(members) && !running.includes(0)) {
      const scenario = { members, removed: [], learner: false, leader: draw.pick(up), down, groups, failing: [] };
      return { scenario, running, winner: survives ? winner : null };
    }
  }
}
