/** The cases of the log puzzles. internal/test/raftpuzzles checks their answers against hashicorp/raft. */

import { quorumOf } from "../../core/state.ts";
import type { Draw } from "./draw.ts";
import {
  commitIndex,
  drawHistory,
  electable,
  type History,
  type Log,
  logOf,
  MEMBERS,
  matchIndex,
  QUORUM,
  storedOn,
} from "./history.ts";
import { MIN_OPTIONS, type Option, optionsOf, range } from "./options.ts";

export type ElectionBelief = "longest" | "length" | "running" | "best" | "anyone";
export type CommitBelief = "majority" | "anyTerm" | "appended" | "everyone" | "minority" | "next";
export type RiskBelief = "majority" | "everyone" | "never" | "oldTerms";
export type RepairBelief = "never" | "overlap" | "uncommitted" | "last" | "whole";

/** Which members can win the next election? A value lists members. */
export interface ElectionCase extends History {
  readonly ask: "election";
  readonly running: readonly number[];
  readonly options: readonly Option<readonly number[], ElectionBelief>[];
}

/** What is the leader's commit index? */
export interface CommitCase extends History {
  readonly ask: "commit";
  readonly leader: number;
  readonly options: readonly Option<number, CommitBelief>[];
}

/** Which of the leader's entries can the next leader overwrite? A value lists indexes. */
export interface RiskCase extends History {
  readonly ask: "risk";
  readonly leader: number;
  readonly options: readonly Option<readonly number[], RiskBelief>[];
}

/** Which of its entries does a follower discard when it catches up? A value lists indexes. */
export interface RepairCase extends History {
  readonly ask: "repair";
  readonly leader: number;
  readonly follower: number;
  readonly options: readonly Option<readonly number[], RepairBelief>[];
}

export type LogCase = ElectionCase | CommitCase | RiskCase | RepairCase;

/** Returns a member that can win the next election without the entry at `index` of `log`, if there is one. */
export function rivalOf(logs: readonly Log[], log: Log, index: number): number | undefined {
  return electable(logs).find((member) => matchIndex(log, logOf(logs, member)) < index);
}

/** Reports whether one of the leader's entries is on a majority and can still be lost: figure 8 of the Raft paper. */
export function isFigure8(logs: readonly Log[], leader: number): boolean {
  const log = logOf(logs, leader);
  return rivalOf(logs, log, storedOn(logs, log, QUORUM)) !== undefined;
}

/** Draws histories until `build` accepts one, and the case has enough options. */
function search<Case extends LogCase>(draw: Draw, build: (history: History, leader: number) => Case | null): Case {
  for (;;) {
    const history = drawHistory(draw);
    const found = build(history, history.reigns.at(-1)?.leader ?? 0);
    if (found !== null && found.options.length >= MIN_OPTIONS) {
      return found;
    }
  }
}

export function electionCase(draw: Draw): ElectionCase {
  const failures = draw.pick([0, 0, 1, 1, 2]);
  const longestLoses = draw.between(1, 3) > 1;
  return search<ElectionCase>(draw, (history, leader) => {
    const { logs } = history;
    const down = [leader, ...draw.shuffled(MEMBERS.filter((m) => m !== leader))].slice(0, failures);
    const running = MEMBERS.filter((m) => !down.includes(m));
    const byLength = (a: Log, b: Log): number => a.length - b.length;
    const winners = electable(logs, running);
    const longest = electable(logs, running, running.length, byLength);
    const options = optionsOf<readonly number[], ElectionBelief>(winners, [
      ["longest", longest],
      ["running", electable(logs, running, quorumOf(running.length))],
      ["best", electable(logs, running, running.length)],
      ["length", electable(logs, running, QUORUM, byLength)],
      ["anyone", running],
    ]);
    const fits = longestLoses === longest.some((m) => !winners.includes(m));
    return fits ? { ask: "election", ...history, running, options } : null;
  });
}

export function commitCase(draw: Draw): CommitCase {
  const figure8 = draw.between(1, 3) === 1;
  return search<CommitCase>(draw, (history, leader) => {
    const { logs } = history;
    const log = logOf(logs, leader);
    const commit = commitIndex(logs, leader);
    const options = optionsOf<number, CommitBelief>(commit, [
      ["majority", storedOn(logs, log, QUORUM)],
      ["anyTerm", range(1, log.length).findLast((i) => logs.filter((own) => own.length >= i).length >= QUORUM) ?? 1],
      ["everyone", storedOn(logs, log, MEMBERS.length)],
      ["appended", log.length],
      ["minority", storedOn(logs, log, QUORUM - 1)],
      ["next", storedOn(logs, log, QUORUM + 1)],
    ]);
    // In figure 8, only counting a bare majority may lead past the commit index, or an explanation would not apply.
    const fits = figure8 ? isFigure8(logs, leader) && storedOn(logs, log, QUORUM + 1) === commit : commit > 1;
    return fits ? { ask: "commit", ...history, leader, options } : null;
  });
}

export function overwriteCase(draw: Draw): RiskCase | RepairCase {
  const shape = draw.pick(["figure8", "risk", "repair"]);
  return shape === "repair" ? repairCase(draw) : riskCase(draw, shape === "figure8");
}

function riskCase(draw: Draw, figure8: boolean): RiskCase {
  return search<RiskCase>(draw, (history, leader) => {
    const { logs } = history;
    const log = logOf(logs, leader);
    const after = (index: number): number[] => range(index + 1, log.length);
    const commit = commitIndex(logs, leader);
    const atRisk = after(0).filter((index) => rivalOf(logs, log, index) !== undefined);
    const options = optionsOf<readonly number[], RiskBelief>(atRisk, [
      ["majority", after(storedOn(logs, log, QUORUM))],
      ["everyone", after(storedOn(logs, log, MEMBERS.length))],
      ["never", []],
      ["oldTerms", after(log.findLastIndex((term) => term !== log.at(-1)) + 1)],
    ]);
    // Every entry is either committed or at risk now, so no answer depends on the elections after the next.
    const clear = atRisk.length === log.length - commit;
    const fits = figure8 ? isFigure8(logs, leader) : commit > 1;
    return clear && fits ? { ask: "risk", ...history, leader, options } : null;
  });
}

function repairCase(draw: Draw): RepairCase {
  const conflicts = draw.between(1, 4) > 1;
  return search<RepairCase>(draw, (history, leader) => {
    const { logs } = history;
    const follower = draw.pick(MEMBERS.filter((m) => m !== leader));
    const [log, own] = [logOf(logs, leader), logOf(logs, follower)];
    const match = matchIndex(own, log);
    const options = optionsOf<readonly number[], RepairBelief>(range(match + 1, own.length), [
      ["never", []],
      ["overlap", range(match + 1, Math.min(own.length, log.length))],
      ["uncommitted", range(Math.min(match, commitIndex(logs, leader)) + 1, own.length)],
      ["last", match < own.length ? [own.length] : []],
      ["whole", range(1, own.length)],
    ]);
    const fits = match < log.length && conflicts === match < own.length;
    return fits ? { ask: "repair", ...history, leader, follower, options } : null;
  });
}
