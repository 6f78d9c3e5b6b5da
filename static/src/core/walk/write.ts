/** The steps of a write, from the client's request to its commit or its loss. */

import type { KVEvent } from "../event.ts";
import { termAt } from "../state.ts";
import { only, type Step } from "./step.ts";
import type { TopicOf } from "./topics.ts";
import { absentStep, arrowOf, type Found, lostStep, type Trace, tally, votersOf } from "./trace.ts";

/** Followers that confirm or apply an entry within this time of each other are told of together. */
const TOGETHER_MICROS = 20_000;
/** A follower that takes longer than this after the commit is catching up, which is a topic of its own. */
const STRAGGLER_MICROS = 3_000_000;
/** A deposed leader passes a write on to its successor. */
const MAX_HOPS = 3;

/** A leader has the write from `place` on, and makes it entry `index`. */
interface Proposal {
  readonly leader: string;
  readonly term: number;
  readonly index: number;
  readonly place: number;
}

export function writeSteps(trace: Trace, { t, id, member, method, key }: TopicOf<"write">): Step[] {
  const request = trace.first("request", trace.after(t - 1), trace.after(t), (event) => event.id === id);
  if (request === undefined) {
    return [];
  }
  const reply = trace.first("reply", request.place, trace.end, (event) => event.id === id);
  const answered = reply?.place ?? trace.end;
  const message = trace.message(
    request.place,
    trace.after(t),
    (send) => send.msg === "request" && send.to === member && send.method === method,
  );
  const client = message?.from ?? "";
  // A real client's request has no message: its event is the arrival.
  const arrival = message?.arrival ?? request.place;
  const steps: Step[] = [
    {
      place: arrival < answered ? arrival : request.place,
      fact: { kind: "request", member, method, key },
      members: [member],
      arrows: message ? [arrowOf(message)] : [],
    },
  ];
  // After a definite error, the entries that follow are somebody else's, such as an alarm.
  const refused = reply !== undefined && !reply.ok && !reply.unknown;
  if (arrival < answered && !refused) {
    const route = routeOf(trace, member, arrival, answered);
    const proposal = route.leader && proposalOf(trace, route.leader, request, reply);
    steps.push(...route.steps, ...(proposal ? entrySteps(trace, proposal, answered) : []));
  } else if (message !== undefined) {
    steps.push(...lostStep([message], message.place, answered));
  } else if (["down", "paused"].includes(trace.memberAt(request.place, member)?.state ?? "")) {
    steps.push({ place: request.place, fact: { kind: "offline", member }, members: [member] });
  }
  const members = [member];
  const arrows = message && !reply?.unknown ? [{ from: member, to: client }] : [];
  if (reply === undefined) {
    steps.push({ place: trace.end - 1, fact: { kind: "pending", member }, members });
  } else if (reply.ok) {
    steps.push({ place: reply.place, fact: { kind: "succeeded", member, rev: reply.rev ?? 0 }, members, arrows });
  } else {
    const fact = { kind: "failed", error: reply.error ?? "", unknown: reply.unknown === true } as const;
    steps.push({ place: reply.place, fact, members: [client, member], arrows: arrival < answered ? arrows : [] });
  }
  return steps;
}

/** Follows a write from the member that received it to a leader. */
function routeOf(trace: Trace, first: string, arrival: number, answered: number) {
  const steps: Step[] = [];
  let [member, place] = [first, arrival];
  for (let hop = 0; hop <= MAX_HOPS; hop++) {
    const holder = trace.memberAt(place, member);
    if (holder === undefined || holder.role === "leader") {
      return { steps, leader: holder && { name: member, place, elected: false } };
    }
    const waits = holder.leader === "";
    const limit = hop === 0 ? answered : trace.after(trace.timeAt(place) + STRAGGLER_MICROS);
    const known = waits
      ? trace.first("leader", place, limit, (event) => event.member === member && event.peer !== undefined)
      : undefined;
    if (waits) {
      steps.push({ place, fact: { kind: "leaderless", member }, members: [member] });
    }
    if (known?.peer === member) {
      return { steps, leader: { name: member, place: known.place, elected: true } };
    }
    if (waits && known === undefined) {
      break;
    }
    // A member forwards a write as soon as it knows a leader. A later message would be another write.
    const soon = trace.after(trace.timeAt(known?.place ?? place) + TOGETHER_MICROS + 3 * holder.disk.fsyncMicros);
    const forward = trace.message(place, soon, (send) => send.msg === "forward" && send.from === member);
    const leader = forward?.to ?? known?.peer ?? holder.leader;
    if (forward === undefined) {
      const gone = trace.memberAt(soon - 1, leader)?.state === "down";
      steps.push(
        ...(gone
          ? [{ place: soon - 1, fact: { kind: "unreachable", member, leader } as const, members: [member, leader] }]
          : []),
      );
      break;
    }
    const shown = forward.arrival < answered || forward.drop === undefined ? forward.arrival : Infinity;
    steps.push({
      place: shown < Infinity ? shown : forward.place,
      fact: { kind: "forward", member, leader },
      arrows: [arrowOf(forward)],
    });
    steps.push(...lostStep([forward], forward.place, Math.min(answered, shown + 1)));
    if (forward.arrival === Infinity) {
      break;
    }
    [member, place] = [leader, forward.arrival];
  }
  return { steps, leader: undefined };
}

/** Finds a write's entry. Messages do not name their keys, so only the `kv` event of its commit is proof. */
function proposalOf(
  trace: Trace,
  { name: leader, place, elected }: { name: string; place: number; elected: boolean },
  request: Found<"request">,
  reply: Found<"reply"> | undefined,
): Proposal | undefined {
  const { term = 0, log } = trace.memberAt(place, leader) ?? {};
  const keys = [request.key, ...(request.ops ?? []).map(({ key }) => key)];
  const isOurs = ({ ops = [] }: KVEvent) => ops.some(({ key }) => request.end !== undefined || keys.includes(key));
  const proof = reply?.ok
    ? trace.first("kv", place, reply.place, (kv) => kv.rev === reply.rev && isOurs(kv))
    : undefined;
  if (proof?.index !== undefined) {
    return proof.term === term ? { leader, term, index: proof.index, place } : undefined;
  }
  // Otherwise it is the leader's next entry. The leader sends entries while it still writes them to its own disk.
  const sent = trace.last(
    "send",
    0,
    place,
    (send) => send.from === leader && send.msg === "append" && send.term === term,
  );
  const index = Math.max(log?.last ?? 0, (sent?.index ?? 0) + (sent?.entries ?? 0)) + (elected ? 2 : 1);
  const other = trace.first(
    "kv",
    place,
    trace.end,
    (kv) => kv.index === index && kv.term === term && kv.ops !== undefined,
  );
  return other === undefined || isOurs(other) ? { leader, term, index, place } : undefined;
}

function entrySteps(trace: Trace, proposal: Proposal, answered: number): Step[] {
  const { leader, term, index, place } = proposal;
  const entries = only(index);
  const voters = votersOf(trace.stateAt(place), leader);
  const decision = trace.first(["apply", "commit"], place, trace.end, (event) => {
    return (event.index ?? 0) >= index && voters.includes(event.member);
  });
  const decided = decision?.place ?? trace.end;
  const horizon = decision === undefined ? trace.end : trace.after(decision.t + STRAGGLER_MICROS);
  const own = trace.first("append", place, horizon, (event) => {
    return event.member === leader && event.term === term && (event.first ?? 0) <= index && index <= (event.index ?? 0);
  });
  const copies = trace.messages(place, Math.min(decided, answered), (send) => {
    const { index: after = 0, entries: count = 0 } = send;
    return (
      send.msg === "append" && send.from === leader && send.term === term && after < index && index <= after + count
    );
  });
  if (own === undefined && copies.length === 0) {
    return [];
  }
  const confirmations = trace
    .messages(
      place,
      horizon,
      ({ msg, to, ok, ...send }) =>
        msg === "append-reply" && to === leader && ok === true && send.term === term && (send.index ?? 0) >= index,
    )
    .filter(({ arrival }) => arrival < horizon);

  const steps: Step[] = [];
  const ownFirst = own !== undefined && confirmations.every(({ arrival }) => arrival > own.place);
  if (ownFirst) {
    steps.push({ place: own.place, fact: { kind: "appended", leader, index }, members: [leader], entries });
  }
  const sent = Math.max(ownFirst ? own.place : place, ...copies.slice(0, 1).map((copy) => copy.place));
  const reached = Math.min(...copies.map(({ arrival }) => arrival));
  const shown = reached < Math.min(decided, answered) ? Math.max(sent, reached) : sent;
  if (copies.length > 0) {
    const fact = { kind: "replicate", leader, to: copies.map(({ to }) => to), index } as const;
    steps.push({ place: shown, fact, arrows: copies.map(arrowOf), entries });
  }
  steps.push(...lostStep(copies, shown, Math.min(decided, answered)), ...absentStep(trace, shown, leader, voters));

  const holders = [
    ...confirmations.map(({ from, arrival }) => ({ member: from, place: arrival })),
    ...(own ? [own] : []),
  ];
  holders.sort((a, b) => a.place - b.place);
  // A confirmation that arrives after the leader has stepped down commits nothing.
  const deposed =
    trace.first("role", place + 1, decided, (event) => event.member === leader && event.role !== "leader")?.place ??
    decided;
  const counted: typeof holders = [];
  for (const holder of holders.filter(({ place }) => place < deposed)) {
    const { member } = holder;
    const step = {
      place: holder.place,
      members: [member],
      arrows: member === leader ? [] : [{ from: member, to: leader }],
      entries,
    };
    if (counted.length >= tally(0, voters).need) {
      break;
    }
    if (!voters.includes(member)) {
      steps.push({ ...step, fact: { kind: "learnerStored", member, index } });
    } else if (counted.push(holder) > 1 || !ownFirst) {
      steps.push({
        ...step,
        fact: { kind: "stored", member, index, own: member === leader, ...tally(counted.length, voters) },
      });
    }
  }
  const waited = Math.min(answered, trace.end - 1);
  const had = counted.filter(({ place }) => place <= waited).map(({ member }) => member);
  if (decision === undefined || decided > waited || !survives(trace, decision, proposal)) {
    const fact = { kind: "uncommitted", index, ...tally(had.length, voters) } as const;
    const place = Math.min(
      waited,
      Math.max(shown, ...steps.map((step) => step.place).filter((place) => place <= waited)),
    );
    steps.push(...(fact.count < fact.need ? [{ place, fact, members: [leader, ...had], entries }] : []));
  }
  return decision === undefined ? steps : [...steps, ...outcomeSteps(trace, proposal, decision, holders)];
}

/** Reports whether the entry that was committed at the write's index is the write. */
function survives(trace: Trace, decision: Found<"apply" | "commit">, { index, term }: Proposal): boolean {
  const decider = trace.memberAt(decision.place, decision.member);
  return decider !== undefined && (termAt(decider.log, index) || decider.term) === term;
}

function outcomeSteps(
  trace: Trace,
  proposal: Proposal,
  decision: Found<"apply" | "commit">,
  holders: readonly { member: string; place: number }[],
): Step[] {
  const { index, term } = proposal;
  const { place } = decision;
  const entries = only(index);
  const { leader: known = "", term: now = term } = trace.memberAt(place, decision.member) ?? {};
  const leader = known || decision.member;
  if (!survives(trace, decision, proposal)) {
    const cut = trace.first("truncate", proposal.place, trace.end, (event) => {
      return event.member === proposal.leader && (event.first ?? 0) <= index;
    });
    const fact = { kind: "discarded", member: proposal.leader, index } as const;
    return [
      { place, fact: { kind: "superseded", leader, index, term: now }, members: [leader, proposal.leader], entries },
      ...(cut ? [{ place: cut.place, fact, members: [proposal.leader], entries }] : []),
    ];
  }
  const steps: Step[] = [
    { place, fact: { kind: "committed", leader, index, inherited: now > term }, members: [leader], entries },
  ];
  const followers = holders.map(({ member }) => member).filter((member) => member !== leader);
  const isApply = (event: { member: string; index?: number }) =>
    followers.includes(event.member) && (event.index ?? 0) >= index;
  const first = trace.first("apply", place + 1, trace.after(decision.t + STRAGGLER_MICROS), isApply);
  if (first !== undefined) {
    const applies = [...trace.all("apply", first.place, trace.after(first.t + TOGETHER_MICROS), isApply)];
    const members = [...new Set(applies.map(({ member }) => member))].sort();
    steps.push({
      place: Math.max(...members.map((name) => applies.find(({ member }) => member === name)?.place ?? 0)),
      fact: { kind: "applied", leader, members, index },
      arrows: members.map((to) => ({ from: leader, to })),
      entries,
    });
  }
  const late = holders.filter(
    (holder) => holder.member !== leader && trace.timeAt(holder.place) > decision.t + TOGETHER_MICROS,
  );
  const last = late.at(-1);
  if (last !== undefined) {
    const members = late.map(({ member }) => member).sort();
    const fact = { kind: "late", members, ms: Math.round((trace.timeAt(last.place) - decision.t) / 1000) } as const;
    steps.push({ place: last.place, fact, arrows: members.map((from) => ({ from, to: proposal.leader })), entries });
  }
  return steps;
}
