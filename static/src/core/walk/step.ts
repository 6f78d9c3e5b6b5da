/** The steps of a walkthrough. Each states one fact of a run; page/strings/walk.ts has a sentence for each kind. */

type Names = readonly string[];

/** `count` of the `of` voters agree, and `need` are a majority. */
export interface Tally {
  readonly count: number;
  readonly need: number;
  readonly of: number;
}

/** Log indexes, both included. */
export interface Span {
  readonly first: number;
  readonly last: number;
}

export type Refusal =
  | { readonly reason: "term"; readonly term: number }
  | { readonly reason: "voted"; readonly term: number; readonly rival: string }
  | { readonly reason: "candidates" | "leader"; readonly term: number }
  | { readonly reason: "log" | "unknown" };

export interface Facts {
  // Elections. `pre` is set in a pre-vote.
  founded: { voters: number };
  started: { member: string };
  heartbeat: { leader: string; term: number };
  leaderLost: { leader: string; member: string; how: "down" | "paused" | "cut" | "silent" };
  /** `near` is the leader's side. */
  partitioned: { near: Names; far: Names };
  /** `term` is the later term that it has learned of, or 0 if it has lost its majority. */
  steppedDown: { member: string; term: number };
  transfer: { leader: string; member: string };
  timeout: { member: string; again: boolean };
  candidate: { member: string; term: number; after: "pre-vote" | "race" | "timeout" | "transfer" };
  ask: { member: string; to: Names; term: number; pre: boolean };
  granted: Tally & { member: string; voters: Names; term: number; pre: boolean };
  refused: Refusal & { member: string; voters: Names; pre: boolean };
  ignored: { voters: Names; leader: string };
  short: Tally & { member: string; pre: boolean; open: boolean };
  split: { term: number; votes: readonly (readonly [string, number])[]; need: number };
  retries: { count: number; more: boolean };
  won: Tally & { member: string; term: number };
  announce: { leader: string; to: Names; index: number };
  settled: { leader: string; term: number; followers: Names };
  rejoined: { member: string; leader: string; term: number };

  // Messages that do not arrive.
  lost: { from: string; to: Names; why: string };
  absent: { members: Names; from: string };
  offline: { member: string };

  // Writes.
  request: { member: string; method: string; key: string };
  leaderless: { member: string };
  unreachable: { member: string; leader: string };
  forward: { member: string; leader: string };
  appended: { leader: string; index: number };
  replicate: { leader: string; to: Names; index: number };
  stored: Tally & { member: string; index: number; own: boolean };
  learnerStored: { member: string; index: number };
  late: { members: Names; ms: number };
  committed: { leader: string; index: number; inherited: boolean };
  applied: { leader: string; members: Names; index: number };
  uncommitted: Tally & { index: number };
  superseded: { leader: string; index: number; term: number };
  discarded: { member: string; index: number };
  succeeded: { member: string; rev: number };
  failed: { error: string; unknown: boolean };
  pending: { member: string };

  // Catching up.
  back: { member: string; how: "started" | "resumed" };
  healed: { member: string };
  behind: { member: string; leader: string; last: number; leaderLast: number };
  diverged: { member: string; leader: string; index: number; term: number; leaderTerm: number };
  found: { member: string; leader: string; term: number };
  probe: { member: string; leader: string; index: number; term: number };
  mismatch: { member: string; hint: number };
  /** `grown`: the first message with entries that the leader did not have when the logs were compared. */
  entries: Span & { member: string; leader: string; grown?: boolean };
  overwritten: Span & { member: string };
  confirmed: { member: string; index: number };
  batches: Span & { member: string };
  compacted: { member: string; leader: string; first: number };
  snapshot: { member: string; leader: string; index: number };
  installed: { member: string; index: number };
  caughtUp: { member: string; index: number; rev: number };
  catchingUp: { member: string; index: number };
}

export type Fact = { [Kind in keyof Facts]: { readonly kind: Kind } & Readonly<Facts[Kind]> }[keyof Facts];

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly lost?: boolean;
}

export interface Step {
  /** The place in the history of the last event that has happened. Several steps can share an instant. */
  readonly place: number;
  /** The instant to show, if it is later than that event. */
  readonly t?: number;
  readonly fact: Fact;
  /** The members to highlight, in addition to the ends of the arrows. */
  readonly members?: Names;
  /** One message, or its copies to or from several members. */
  readonly arrows?: readonly Arrow[];
  /** The entries to highlight in the logs of those members. */
  readonly entries?: Span;
}

export function only(index: number): Span {
  return { first: index, last: index };
}

export function involved({ members = [], arrows = [] }: Step): string[] {
  return [...new Set([...members, ...arrows.flatMap(({ from, to }) => [from, to])])];
}
