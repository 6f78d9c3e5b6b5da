/** One round of an election: a member asks for pre-votes or votes, and counts the replies. */

import { type MemberView, termAt } from "../state.ts";
import type { Refusal, Step } from "./step.ts";
import { absentStep, arrowOf, type Found, lostStep, type Sent, type Trace, tally, votersOf } from "./trace.ts";

export interface Round {
  readonly member: string;
  readonly pre: boolean;
  /** The term that the member wants to lead. */
  readonly term: number;
  readonly t: number;
  readonly place: number;
  /** The place at which it was won or given up, or the end of the trace. */
  end: number;
  passed: boolean;
}

/** Returns the rounds that begin in a range of places. A repeated pre-vote has no `role` event, only its messages. */
export function roundsIn(trace: Trace, from: number, to: number): Round[] {
  const rounds: Round[] = [];
  const open = new Map<string, Round>();
  const close = (member: string, place: number, passed = false): void => {
    Object.assign(open.get(member) ?? {}, { end: place, passed });
    open.delete(member);
  };
  const begin = (member: string, pre: boolean, term: number, { t, place }: { t: number; place: number }): void => {
    const previous = open.get(member);
    if (previous?.pre === pre && previous.term === term && (!pre || previous.t === t)) {
      return;
    }
    close(member, place, !pre && previous?.pre === true);
    if (place < to) {
      const round = { member, pre, term, t, place, end: trace.end, passed: false };
      rounds.push(round);
      open.set(member, round);
    }
  };
  const matters = (event: { type: string; msg?: string }) => event.type !== "send" || event.msg === "pre-vote";
  for (const event of trace.all(["role", "vote", "send", "member"], from, trace.end, matters)) {
    if (event.place >= to && open.size === 0) {
      break;
    }
    if (event.type === "send") {
      if (repeats(trace, open.get(event.from), event)) {
        begin(event.from, true, event.term ?? 0, event);
      }
    } else if (event.type === "member") {
      if (event.state === "down") {
        close(event.member, event.place);
      }
    } else if (event.type === "vote") {
      if (event.peer === event.member && open.has(event.member)) {
        begin(event.member, false, event.term ?? 0, event);
      }
    } else if (event.role === "leader" || event.role === "follower") {
      close(event.member, event.place, event.role === "leader");
    } else {
      const pre = event.role === "pre-candidate";
      begin(event.member, pre, (event.term ?? 0) + Number(pre), event);
    }
  }
  return rounds;
}

/** Tells a new pre-vote from a request of the open round that had to wait for its connection. */
function repeats(trace: Trace, open: Round | undefined, { from, t, place }: Found<"send">): boolean {
  if (open === undefined || !open.pre || open.t === t) {
    return false;
  }
  const receivers = (first: number, end: number) =>
    [...trace.all("send", first, end, (send) => send.msg === "pre-vote" && send.from === from)].map(({ to }) => to);
  const asked = receivers(open.place, place);
  return asked.length === 0 || receivers(place, trace.after(t)).some((to) => asked.includes(to));
}

export function requestsOf(trace: Trace, { member, pre, term, place, end }: Round): Sent[] {
  const msg = pre ? "pre-vote" : "vote";
  return trace.messages(place, end, (send) => send.from === member && send.msg === msg && send.term === term);
}

/** Returns the steps from a round's requests to the reply that decides it, and the number of votes by then. */
export function ballotSteps(trace: Trace, round: Round): { steps: Step[]; count: number } {
  const { member, pre, term, end } = round;
  const voters = votersOf(trace.stateAt(round.place), member);
  const requests = requestsOf(trace, round);
  const arrived = requests.filter(({ arrival }) => arrival < end);
  const asked = Math.max(round.place, ...requests.map(({ place }) => place));
  const shown = arrived.length > 0 ? Math.min(...arrived.map(({ arrival }) => arrival)) : asked;
  const steps: Step[] = [];
  if (requests.length > 0) {
    const fact = { kind: "ask", member, to: requests.map(({ to }) => to), term, pre } as const;
    steps.push({ place: shown, fact, arrows: requests.map(arrowOf) });
  }
  steps.push(...lostStep(requests, shown, end));
  if (!round.passed) {
    steps.push(...absentStep(trace, shown, member, voters));
  }

  const exchanges = arrived.map((request) => ({ request, reply: replyTo(trace, request, end) }));
  const replies = exchanges.flatMap(({ request, reply }) => (reply && reply.arrival < end ? [{ request, reply }] : []));
  const refusals = new Map<string, { refusal: Refusal; replies: Sent[] }>();
  let granted: Sent[] = [];
  let count = 1;
  for (const { request, reply } of replies.sort((a, b) => a.reply.arrival - b.reply.arrival)) {
    if (count >= tally(count, voters).need) {
      break;
    }
    if (reply.granted) {
      // Votes are told one by one, and pre-votes together.
      granted = pre ? [...granted, reply] : [reply];
      const names = granted.map(({ from }) => from).sort();
      const fact = { kind: "granted", member, voters: names, term, pre, ...tally(++count, voters) } as const;
      if (granted.length > 1) {
        steps.pop();
      }
      steps.push({ place: reply.arrival, fact, arrows: granted.map(arrowOf) });
    } else {
      const refusal = refusalOf(trace.memberAt(reply.place, reply.from), request);
      const key = JSON.stringify(refusal);
      refusals.set(key, { refusal, replies: [...(refusals.get(key)?.replies ?? []), reply] });
    }
  }
  for (const { refusal, replies } of refusals.values()) {
    const fact = { kind: "refused", member, voters: replies.map(({ from }) => from).sort(), pre, ...refusal } as const;
    steps.push({ place: Math.max(...replies.map(({ arrival }) => arrival)), fact, arrows: replies.map(arrowOf) });
  }
  if (!round.passed) {
    steps.push(
      ...ignoredStep(
        trace,
        exchanges.flatMap(({ request, reply }) => (reply ? [] : request)),
      ),
    );
    steps.push(...exchanges.flatMap(({ reply }) => (reply ? lostStep([reply], shown, end) : [])));
  }
  return { steps, count };
}

function replyTo(trace: Trace, request: Sent, before: number): Sent | undefined {
  return trace.message(request.arrival, before, ({ from, to, msg, granted, term }) => {
    const isReply = from === request.to && to === request.from && msg === `${request.msg}-reply`;
    return isReply && (!granted || term === request.term);
  });
}

/** A refusal carries no reason. These are the voter's checks, in the order of lab/etcd/raftnode/election.go. */
function refusalOf(voter: MemberView | undefined, { term = 0, index = 0, logTerm = 0 }: Sent): Refusal {
  if (voter === undefined) {
    return { reason: "unknown" };
  }
  if (voter.term > term) {
    return { reason: "term", term: voter.term };
  }
  if (voter.votedTerm === term && voter.votedFor !== "") {
    const rival = voter.votedFor;
    return rival === voter.name ? { reason: "candidates", term } : { reason: "voted", term, rival };
  }
  if (voter.term === term && voter.leader !== "") {
    return { reason: "leader", term };
  }
  const lastTerm = termAt(voter.log, voter.log.last) || (voter.snapshot?.term ?? 0);
  return { reason: lastTerm > logTerm || (lastTerm === logTerm && voter.log.last > index) ? "log" : "unknown" };
}

/** A voter that takes up a request forgets its leader in that instant. One that still has it has ignored the request. */
function ignoredStep(trace: Trace, unanswered: readonly Sent[]): Step[] {
  const loyal = unanswered.flatMap((request) => {
    const voter = trace.memberAt(trace.after(trace.timeAt(request.arrival)) - 1, request.to);
    const ignores = voter?.state === "up" && voter.leader !== "" && voter.term < (request.term ?? 0);
    return ignores ? [{ ...request, leader: voter.leader }] : [];
  });
  const leader = loyal[0]?.leader;
  const voters = loyal.filter((request) => request.leader === leader).map(({ to }) => to);
  const place = Math.max(...loyal.map(({ arrival }) => arrival));
  return leader === undefined ? [] : [{ place, fact: { kind: "ignored", voters, leader }, members: voters }];
}
