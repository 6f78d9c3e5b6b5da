/** What a member tells of itself: its role, its term, its log. */

import type { EventOf } from "../event.ts";
import { appendRun, cutAfter, cutBefore } from "../log.ts";
import { type Ballot, DEFAULT_FSYNC_MICROS, ELECTION_TIMEOUT_MICROS, type MemberView, type State } from "../state.ts";
import type { Handlers } from "./handlers.ts";
import { notice } from "./notices.ts";

/** member.ReasonRemoved. After a forced start, no other event tells of a running member's removal. */
const REMOVED = "the member has been permanently removed from the cluster";

export const members: Handlers = {
  member(state, event) {
    arrived(state, event);
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    const was = member.state;
    member.state = event.state;
    member.why = event.why ?? "";
    member.id = event.text ?? member.id;
    if (event.why === REMOVED || (event.state === "up" && was === "starting")) {
      member.removed = event.why === REMOVED;
    }
    if (event.state === "down" || event.state === "starting") {
      forgetVolatile(member, event.t);
    }
    if (event.state === "up" && was !== "up") {
      member.contactAt = event.t;
    }
    if (was !== event.state) {
      notice(state, event.t, "member", event.state, { member: member.name, text: member.why });
    }
  },

  role(state, event) {
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    const changed = member.role !== event.role;
    member.role = event.role;
    member.term = Math.max(member.term, event.term ?? 0);
    member.ballot = ballotFor(member, event);
    if (changed) {
      member.contactAt = event.t;
      tellRole(state, member, event);
    }
  },

  term(state, event) {
    const member = state.members.get(event.member);
    if (member !== undefined) {
      member.term = event.term ?? 0;
    }
  },

  vote(state, event) {
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    member.votedFor = event.peer ?? "";
    member.votedTerm = event.term ?? 0;
    if (event.peer !== event.member) {
      member.contactAt = event.t;
    }
  },

  leader(state, event) {
    const member = state.members.get(event.member);
    if (member !== undefined) {
      member.leader = event.peer ?? "";
    }
  },

  append(state, event) {
    const member = state.members.get(event.member);
    const last = event.index ?? 0;
    const first = event.first ?? last;
    if (member !== undefined && last >= first && first > 0) {
      appendRun(member.log, { first, last, term: event.term ?? 0 });
      member.disk.wiped = false;
    }
  },

  truncate(state, event) {
    const member = state.members.get(event.member);
    if (member !== undefined) {
      cutAfter(member.log, (event.first ?? 1) - 1);
    }
  },

  compact(state, event) {
    const member = state.members.get(event.member);
    if (member !== undefined) {
      cutBefore(member.log, event.first ?? 1);
    }
  },

  commit(state, event) {
    const member = state.members.get(event.member);
    if (member !== undefined) {
      member.log.committed = Math.max(member.log.committed, event.index ?? 0);
    }
  },

  apply(state, event) {
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    member.log.applied = Math.max(member.log.applied, event.index ?? 0);
    member.log.committed = Math.max(member.log.committed, member.log.applied);
    member.rev = event.rev ?? member.rev;
    member.hash = event.hash ?? member.hash;
    applyPromotion(member);
  },
};

export function newMember(name: string, address: string): MemberView {
  return {
    name,
    address,
    id: "",
    state: "starting",
    why: "",
    voters: null,
    removed: false,
    cluster: 0,
    role: "follower",
    learner: false,
    promotedAt: 0,
    term: 0,
    votedFor: "",
    votedTerm: 0,
    leader: "",
    ballot: null,
    matched: 0,
    contactAt: 0,
    timeoutMicros: ELECTION_TIMEOUT_MICROS,
    log: { first: 1, last: 0, committed: 0, applied: 0, runs: [] },
    rev: 0,
    hash: "",
    disk: { fsyncMicros: DEFAULT_FSYNC_MICROS, full: false, corrupt: false, wiped: false },
    closedPorts: [],
    snapshot: null,
  };
}

/** arrived takes in a machine that the world did not begin with. `member add` has usually listed it already. */
function arrived(state: State, event: EventOf<"member">): void {
  for (const [name, address] of Object.entries(event.addresses ?? {})) {
    if (!state.members.has(name)) {
      const member = newMember(name, address);
      member.learner = state.learners.includes(name);
      member.voters = member.learner || state.voters.includes(name) ? state.voters : null;
      state.members.set(name, member);
      state.names = [...state.names, name].sort();
    }
  }
}

/** A learner that is cut off or paused remains one until it has applied its promotion. */
export function applyPromotion(member: MemberView): void {
  if (member.promotedAt > 0 && member.log.applied >= member.promotedAt) {
    member.learner = false;
    member.promotedAt = 0;
  }
}

/** What a process keeps in memory is gone when it ends. */
function forgetVolatile(member: MemberView, t: number): void {
  member.role = "follower";
  member.leader = "";
  member.ballot = null;
  member.contactAt = t;
  member.timeoutMicros = ELECTION_TIMEOUT_MICROS;
  member.log.committed = 0;
  member.log.applied = 0;
}

export function forgetDisk(member: MemberView): void {
  member.log = { first: 1, last: 0, committed: 0, applied: 0, runs: [] };
  member.term = 0;
  member.votedFor = "";
  member.votedTerm = 0;
  member.rev = 0;
  member.hash = "";
  member.snapshot = null;
}

/** A snapshot stands for all entries up to index. */
export function restoreLog(member: MemberView, index: number): void {
  if (index > member.log.last) {
    member.log = { first: index + 1, last: index, committed: index, applied: index, runs: [] };
  }
  member.disk.wiped = false;
  applyPromotion(member);
}

function ballotFor(member: MemberView, event: EventOf<"role">): Ballot | null {
  if (event.role !== "candidate" && event.role !== "pre-candidate") {
    return null;
  }
  const kind = event.role === "candidate" ? "vote" : "pre-vote";
  const term = event.term ?? member.term;
  return { kind, term, granted: [member.name], refused: [] };
}

function tellRole(state: State, member: MemberView, event: EventOf<"role">): void {
  const told = { member: member.name, term: event.term ?? member.term };
  if (event.role === "leader") {
    state.members.forEach((other) => (other.matched = 0));
    notice(state, event.t, "leader", "elected", told);
  } else if (event.role !== "follower") {
    notice(state, event.t, "election", event.role, told);
  }
}
