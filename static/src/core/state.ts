/**
 * What a world looks like at an instant: plain data (objects, arrays, Maps), so
 * structuredClone makes a keyframe of it, and what can be asked of it. Times
 * are microseconds of virtual time since boot. projection.ts makes it of events.
 */

import type { MachineEvent, MemberState, MessageKind, ObjectEvent, RoleName, StepState } from "./event.ts";

/** A message that nobody has delivered or dropped after this long is forgotten. */
export const FORGOTTEN_MICROS = 60_000_000;
/** A finished request stays this long. */
export const ANSWERED_MICROS = 2_000_000;
/** Messages on their way (or lost and not forgotten) that are kept. */
export const MAX_MESSAGES = 4_000;
export const MAX_REQUESTS = 4_000;
/** Runs of equal term kept per log; older ones are merged. */
export const MAX_RUNS = 64;
/** Pieces of transcript kept per session. */
export const MAX_PIECES = 4_000;
/** Notices (elections, faults, violations) kept. */
export const MAX_NOTICES = 400;
/** Keys kept for the store's view. */
export const MAX_KEYS = 2_000;
/** Objects of Kubernetes kept. */
export const MAX_OBJECTS = 2_000;

/** The latency of a link that no event has spoken of. */
export const DEFAULT_LATENCY_MICROS = 5_000;
export const DEFAULT_FSYNC_MICROS = 1_000;
/** The election timeout of a member that was started without another. */
export const ELECTION_TIMEOUT_MICROS = 1_000_000;

export const WORKSTATION = "workstation";

/** Entries first to last of a log were written in one term. */
export interface Run {
  first: number;
  last: number;
  term: number;
}

/** A member's log as its disk has it; empty when last < first. */
export interface Log {
  first: number;
  last: number;
  committed: number;
  applied: number;
  /** In order, without gaps, from first to last. */
  runs: Run[];
}

/** The ballot of a member that stands for election. */
export interface Ballot {
  kind: "pre-vote" | "vote";
  term: number;
  granted: string[];
  refused: string[];
}

export interface Disk {
  fsyncMicros: number;
  full: boolean;
  corrupt: boolean;
  /** Wiped, and nothing written since. */
  wiped: boolean;
}

export interface MemberView {
  readonly name: string;
  address: string;
  /** Hexadecimal member id; empty until an event has told it. */
  id: string;
  state: MemberState;
  /** Why it is in that state: "killed", "started", or a failure in words. */
  why: string;
  /** The voters of its cluster. Null if no membership has listed it yet, or if it has been removed. */
  voters: readonly string[] | null;
  removed: boolean;
  /** Its place in `State.clusters`, counted from 1, or 0. */
  cluster: number;
  /** Its role in Raft, where a learner is a follower. Views show `roleOf`. */
  role: RoleName;
  /** It has no vote, as far as it knows. */
  learner: boolean;
  /** The index of a learner's promotion until it has applied that entry, and otherwise 0. */
  promotedAt: number;
  term: number;
  /** The persisted vote of a term. */
  votedFor: string;
  votedTerm: number;
  /** Whom it takes for leader; empty for nobody. */
  leader: string;
  ballot: Ballot | null;
  /** The last entry of its log as a leader has heard of it, by its latest append-reply; 0 until there is one. */
  matched: number;
  /** When it last heard a leader, granted a vote or began to wait. */
  contactAt: number;
  /** Its election timeout: without a leader for one to two of these it stands for election. */
  timeoutMicros: number;
  log: Log;
  rev: number;
  hash: string;
  disk: Disk;
  /** Ports that a firewall drops. */
  closedPorts: number[];
  snapshot: { what: string; index: number; term: number; at: number } | null;
}

/** A machine with processes of its own. */
export interface MachineView {
  readonly name: string;
  readonly address: string;
  /** Its role in the topology, until it starts a program that implies another one. */
  role: MachineEvent["what"];
  on: boolean;
  /** Whether its API server can do what it is asked; null where nobody has told of one. */
  answers: boolean | null;
  /** By the program's name, in the order in which they were first started. */
  readonly programs: Map<string, ProgramView>;
}

/** A program through all its runs. */
export interface ProgramView {
  up: boolean;
  /** The exit code of its last run. */
  code: number;
  starts: number;
}

/** What one sees of an object of Kubernetes, as etcd has it. A change makes another. */
export interface ObjectView {
  readonly kind: ObjectEvent["what"];
  /** Behind its namespace, if it has one: shop/web. */
  readonly name: string;
  /** What lists say of a node or a pod, and who holds a lease; empty for what keeps pods. */
  readonly state: string;
  /** Of a pod that has one. */
  readonly node: string;
  /** Containers of a pod, pods of what keeps them. */
  readonly ready: number;
  readonly wanted: number;
  readonly restarts: number;
  /** When it became so. */
  readonly since: number;
}

/** One direction between two members. */
export interface Link {
  readonly from: string;
  readonly to: string;
  up: boolean;
  latencyMicros: number;
  jitterMicros: number;
  lossPermille: number;
}

export interface SiteView {
  readonly name: string;
  /** Includes spare machines, which run no member yet. */
  readonly machines: readonly string[];
  readonly on: boolean;
}

/** The link between two sites, or the network within one. It is the same in both directions. */
export interface Route {
  readonly from: string;
  readonly to: string;
  readonly up: boolean;
  readonly roundTripMicros: number;
}

export interface Message {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly msg: MessageKind;
  readonly term: number;
  readonly index: number;
  readonly logTerm: number;
  readonly entries: number;
  readonly commit: number;
  /** Of a reply: granted or ok; null for what asks. */
  readonly positive: boolean | null;
  readonly bytes: number;
  readonly key: string;
  readonly method: string;
  sentAt: number;
  /** The link's latency when it was sent: when to expect it, not a promise. */
  latencyMicros: number;
  dropped: { at: number; why: string } | null;
  resent: number;
}

export interface ClientRequest {
  readonly id: number;
  readonly client: string;
  readonly member: string;
  readonly method: string;
  readonly key: string;
  readonly at: number;
  reply: { at: number; ok: boolean; unknown: boolean; error: string; rev: number } | null;
}

/** A piece of a session's transcript. */
export interface Piece {
  /** Counts up over all sessions, so that a reader can tell what is new. */
  readonly n: number;
  readonly kind: "out" | "err" | "echo" | "prompt" | "command" | "stdin" | "clear";
  readonly text: string;
  /** The piece has no text, and marks the place of the explanation with this ID. */
  readonly explanation?: number;
}

/** What an editor of the page shows while a command waits for it. */
export interface Editing {
  /** When it was opened. */
  readonly since: number;
  /** The command: vi, nano, … */
  readonly name: string;
  readonly path: string;
  /** The file as it was opened, or saved last. */
  readonly text: string;
  /** Why the last save failed. */
  readonly error: string;
}

export interface Session {
  readonly id: number;
  pieces: Piece[];
  /** The explanation that a running `lab why` prints. Its piece follows that output, when the command exits. */
  asked?: number;
  /** The prompt being shown; empty while a command runs. */
  prompt: string;
  cwd: string;
  /** True from `command` to the next `prompt`. */
  busy: boolean;
  /** What is typed is a password, and not shown. */
  hidden: boolean;
  /** The running command has waited for input. */
  reads: boolean;
  /** The file that an editor is open with. */
  editing: Editing | null;
  /** Commands begun, and the exit code of the last one that ended. */
  commands: number;
  code: number;
}

export interface StepView {
  readonly id: string;
  readonly title: string;
  readonly points: number;
  readonly hints: readonly string[];
  state: StepState | "waiting";
  expected: string;
  seen: string;
  /** When it was decided; 0 before. */
  at: number;
  /** Points so far: all of them once it is passed, before that what parts of it are worth. */
  earned: number;
  /** It had passed and no longer does. */
  reopened?: boolean;
}

export interface ViolationView {
  readonly at: number;
  readonly text: string;
  readonly step: string;
  /** The `never` condition. Empty for a default rule, as is `seen`. */
  readonly expected: string;
  readonly seen: string;
  readonly costs: number;
  /** Later events show that the text no longer describes the cluster. Its cost remains. */
  outdated?: boolean;
}

/** The result of "Check my work". */
export interface CheckResult {
  readonly at: number;
  readonly unmet: readonly string[];
  /** What is wrong with the cluster, if that reveals no hidden fault. */
  readonly why?: string;
  /** The lab is rebooting machines, and another result follows. */
  readonly rebooting?: boolean;
  /** A command has run or a step has changed state since. */
  outdated: boolean;
}

/** What keeps an attempt from progressing, in the grader's words. */
export interface Feedback {
  readonly at: number;
  readonly about: "rule" | "step" | "check";
  /** The step's ID. Empty for the result of a check. */
  readonly step: string;
  readonly text: string;
}

export interface Verdict {
  readonly at: number;
  readonly passed: boolean;
  readonly points: number;
  readonly of: number;
  readonly seconds: number;
  readonly commands: number;
  readonly unavailableMs: number;
  readonly revealed: boolean;
}

export interface ExerciseView {
  readonly id: string;
  readonly title: string;
  readonly steps: StepView[];
  readonly rules: readonly string[];
  violations: ViolationView[];
  finalCheckPending: boolean;
  lastCheck: CheckResult | null;
  /** Describes the present. Null while nothing is in the way. */
  feedback: Feedback | null;
  /** Feedback and check results that no longer apply, the oldest first. */
  earlier: Feedback[];
  /** The lab emits `feedback` events. Those of earlier releases do not. */
  emitsFeedback: boolean;
  /** The learner has run a command or used the diagram. */
  attempted: boolean;
  verdict: Verdict | null;
}

export type NoticeKind = "machine" | "node" | "api" | "election" | "leader" | "member" | "clusters" | "fault" | "step" | "violation" | "check" | "verdict" | "snapshot" | "error" | "crash";

/** Something worth saying aloud; `what` names it for the catalogue of sentences. */
export interface Notice {
  readonly n: number;
  readonly t: number;
  readonly kind: NoticeKind;
  readonly what: string;
  readonly member: string;
  readonly term: number;
  readonly text: string;
}

export interface KeyView {
  value: string;
  bytes: number;
  create: number;
  mod: number;
  version: number;
}

export interface State {
  /** The time of the newest event. */
  t: number;
  /** Events folded so far. */
  events: number;
  epoch: string;
  seed: number;
  /** Machines in the order of their names. */
  names: string[];
  /** Those whose member has a vote, and those that learn. */
  voters: string[];
  learners: string[];
  /** The running members of each cluster. Empty unless there are several. */
  clusters: string[][];
  members: Map<string, MemberView>;
  /** Those with processes of their own; empty in worlds whose members are all there is. */
  machines: Map<string, MachineView>;
  /** Keyed "pods shop/web-1", in the order in which they were first told of. */
  objects: Map<string, ObjectView>;
  /** Keyed "m1>m2". */
  links: Map<string, Link>;
  /** In the order of their declaration. */
  sites: Map<string, SiteView>;
  /** Keyed both "east>west" and "west>east". */
  routes: Map<string, Route>;
  messages: Map<number, Message>;
  requests: Map<number, ClientRequest>;
  sessions: Map<number, Session>;
  pieces: number;
  keys: Map<string, KeyView>;
  rev: number;
  exercise: ExerciseView | null;
  notices: Notice[];
  noticed: number;
  ready: boolean;
  /** The Go stack of a world that has ended; empty while it lives. */
  crash: string;
  /** Changes whenever something other than messages in flight has changed. */
  version: number;
}

/** emptyState is the world before its first event. */
export function emptyState(): State {
  return {
    t: 0,
    events: 0,
    epoch: "",
    seed: 0,
    names: [],
    voters: [],
    learners: [],
    clusters: [],
    members: new Map(),
    machines: new Map(),
    objects: new Map(),
    links: new Map(),
    sites: new Map(),
    routes: new Map(),
    messages: new Map(),
    requests: new Map(),
    sessions: new Map(),
    pieces: 0,
    keys: new Map(),
    rev: 0,
    exercise: null,
    notices: [],
    noticed: 0,
    ready: false,
    crash: "",
    version: 0,
  };
}

/** linkKey names one direction between two members. */
export function linkKey(from: string, to: string): string {
  return `${from}>${to}`;
}

/** leaderOf is the member that leads now: up, and of the highest term if two believe it. */
export function leaderOf(state: State): MemberView | null {
  let found: MemberView | null = null;
  for (const member of state.members.values()) {
    if (member.role === "leader" && isRunning(member) && (found === null || member.term > found.term)) {
      found = member;
    }
  }
  return found;
}

export type Role = RoleName | "learner";

/** Returns the role that a member reports, as in `lab status`. */
export function roleOf({ role, learner }: MemberView): Role {
  return learner && role === "follower" ? "learner" : role;
}

/** isRunning says whether a member's process exists and takes part. */
export function isRunning(member: MemberView): boolean {
  return member.state === "up";
}

/** quorumOf is the number of members that a majority of n needs. */
export function quorumOf(n: number): number {
  return Math.floor(n / 2) + 1;
}

/**
 * sidesOf groups the members that can talk both ways, in the order of names;
 * one group means no partition. Only cuts count, not who is up.
 */
export function sidesOf(state: State): string[][] {
  const left = new Set(state.names);
  const sides: string[][] = [];
  for (const name of state.names) {
    if (left.delete(name)) {
      sides.push(reachable(state, name, left));
    }
  }
  return sides;
}

function reachable(state: State, from: string, left: Set<string>): string[] {
  const side = [from];
  for (let i = 0; i < side.length; i++) {
    for (const other of [...left]) {
      if (linkUp(state, side[i] ?? "", other) && linkUp(state, other, side[i] ?? "")) {
        left.delete(other);
        side.push(other);
      }
    }
  }
  return side.sort();
}

/** linkUp says whether one direction carries messages; links nobody has cut do. */
export function linkUp(state: State, from: string, to: string): boolean {
  return state.links.get(linkKey(from, to))?.up ?? true;
}

/** Reports whether a member has a role and a commit index. One that is down or starting has only its stored log. */
export function hasStarted({ state }: MemberView): boolean {
  return state === "up" || state === "paused";
}

/** termAt is the term of a log's entry, 0 where the log has none. */
export function termAt(log: Log, index: number): number {
  for (let i = log.runs.length - 1; i >= 0; i--) {
    const run = log.runs[i];
    if (run !== undefined && index >= run.first && index <= run.last) {
      return run.term;
    }
  }
  return 0;
}
