/** Raft's rules for logs, and random histories that follow them, so that every puzzle shows a reachable state. */

import { quorumOf } from "../../core/state.ts";
import type { Draw } from "./draw.ts";
import { range } from "./options.ts";

/** The term of each entry. Indexes start at 1, so `log[0]` is index 1. */
export type Log = readonly number[];

/** One leader's time in office. */
export interface Reign {
  readonly term: number;
  readonly leader: number;
  /** The number of entries that it appends, including the empty one that starts its term. */
  readonly appends: number;
  /** For each member, the highest index that the leader gets to send to it. */
  readonly sent: readonly number[];
}

/** All members start with one committed entry of term 1. */
export interface History {
  readonly reigns: readonly Reign[];
  /** Each member's log after the last reign. */
  readonly logs: readonly Log[];
}

export const MEMBERS: readonly number[] = range(1, 5);
export const QUORUM = quorumOf(MEMBERS.length);
/** A longer log does not fit on a phone. */
const MAX_ENTRIES = 7;

export const logOf = (logs: readonly Log[], member: number): Log => logs[member - 1] ?? [];
export const lastTerm = (log: Log): number => log.at(-1) ?? 0;

/** Orders logs from the least to the most up to date (Raft paper, section 5.4.1). */
export const compareLogs = (a: Log, b: Log): number => lastTerm(a) - lastTerm(b) || a.length - b.length;

/** Returns the members among `running` that would vote for the candidate, including itself. */
export function votersFor(logs: readonly Log[], candidate: number, running = MEMBERS, compare = compareLogs): number[] {
  return running.filter((voter) => compare(logOf(logs, candidate), logOf(logs, voter)) >= 0);
}

export function electable(logs: readonly Log[], running = MEMBERS, quorum = QUORUM, compare = compareLogs): number[] {
  return running.filter((candidate) => votersFor(logs, candidate, running, compare).length >= quorum);
}

/** Returns the last index up to which two logs agree. */
export function matchIndex(a: Log, b: Log): number {
  const differs = a.findIndex((term, i) => term !== b[i]);
  return differs < 0 ? a.length : differs;
}

/** Returns the members that have the entry at `index` of `log`. */
export function holders(logs: readonly Log[], log: Log, index: number): number[] {
  return MEMBERS.filter((member) => matchIndex(log, logOf(logs, member)) >= index);
}

/** Returns the highest index of `log` whose entry at least `copies` members have. */
export function storedOn(logs: readonly Log[], log: Log, copies: number): number {
  return range(1, log.length).findLast((index) => holders(logs, log, index).length >= copies) ?? 0;
}

/** Returns the commit index of a leader that started at 1: only an entry of its own term moves it (section 5.4.2). */
export function commitIndex(logs: readonly Log[], leader: number): number {
  const log = logOf(logs, leader);
  const index = storedOn(logs, log, QUORUM);
  return log[index - 1] === lastTerm(log) ? index : 1;
}

export function drawHistory(draw: Draw): History {
  for (;;) {
    let logs: readonly Log[] = MEMBERS.map(() => [1]);
    const reigns = range(2, draw.between(3, 5)).map((term): Reign => {
      const leader = draw.pick(electable(logs));
      const appends = draw.pick([1, 1, 2, 2, 3]);
      const log = [...logOf(logs, leader), ...Array<number>(appends).fill(term)];
      const sent = MEMBERS.map((m) => (m === leader ? log.length : draw.pick([1, draw.between(2, log.length)])));
      logs = logs.map((own, i) => (matchIndex(own, log) >= (sent[i] ?? 0) ? own : log.slice(0, sent[i])));
      return { term, leader, appends, sent };
    });
    if (logs.every((log) => log.length <= MAX_ENTRIES)) {
      return { reigns, logs };
    }
  }
}
