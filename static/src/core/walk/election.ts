/** The steps of an election, from its cause to the new leader's first heartbeat, or of a campaign that fails. */

import { linkUp, sidesOf } from "../state.ts";
import { ballotSteps, type Round, requestsOf, roundsIn } from "./round.ts";
import { type Fact, only, type Step } from "./step.ts";
import type { TopicOf } from "./topics.ts";
import { arrowOf, type Found, type Trace, tally, votersOf } from "./trace.ts";

/** Rivals may have timed out this long before the winner did. */
const RIVALS_MICROS = 3_000_000;
/** A leader's first messages are looked for within this time. */
const SETTLE_MICROS = 1_000_000;
/** Further candidates of a term appear only in its result. */
const MAX_RIVALS = 3;

export function electionSteps(trace: Trace, { t, member, term, since }: TopicOf<"election">): Step[] {
  const isWin = (event: { role: string }) => event.role === "leader";
  const win = trace.first(
    "role",
    trace.after(t - 1),
    trace.after(t),
    (event) => isWin(event) && event.member === member,
  );
  if (win === undefined) {
    return [];
  }
  const earliest = trace.after(since - RIVALS_MICROS);
  const previous = trace.last("role", earliest, trace.after(since - 1), isWin);
  const heard = (round: Round) =>
    requestsOf(trace, round).some(({ arrival }) => arrival < Math.min(round.end, win.place));
  const rounds = roundsIn(trace, previous?.place ?? earliest, win.place).filter((round) =>
    round.member === member ? round.t >= since : heard(round),
  );
  const final = rounds.findLast((round) => round.member === member);
  const voters = votersOf(trace.stateAt(win.place), member);
  const count = final === undefined ? 1 : ballotSteps(trace, final).count;
  const told = final !== undefined && transferTo(trace, final) !== undefined ? [final] : rounds;
  const repairs = repairSteps(trace, member, told[0]?.place ?? win.place, win.place);
  const healed = repairs.find(({ fact }) => fact.kind === "healed")?.place;
  return [
    ...repairs,
    // A rival's round can outlast the election.
    ...attemptsSteps(trace, told, member, healed).filter(({ place }) => place < win.place),
    { place: win.place, fact: { kind: "won", member, term, ...tally(count, voters) }, members: [member] },
    ...leadershipSteps(trace, win),
  ];
}

export function campaignSteps(trace: Trace, { t, member }: TopicOf<"campaign">): Step[] {
  const from = trace.after(t - 1);
  const over = [...trace.all(["leader", "member"], trace.after(t), trace.end, (event) => event.member === member)].find(
    (event) =>
      event.type === "leader"
        ? event.peer !== undefined && trace.memberAt(event.place, event.peer)?.role === "leader"
        : event.state === "down",
  );
  const rounds = roundsIn(trace, from, over?.place ?? trace.end);
  const rivals = (round: Round) =>
    !round.pre && rounds.some((own) => own.member === member && !own.pre && own.term === round.term);
  const steps = attemptsSteps(
    trace,
    rounds.filter((round) => round.member === member || rivals(round)),
    member,
  );
  if (over?.type === "leader" && over.peer !== undefined) {
    const fact = { kind: "rejoined", member, leader: over.peer, term: over.term ?? 0 } as const;
    steps.push(...repairSteps(trace, member, from, over.place), {
      place: over.place,
      fact,
      arrows: [{ from: over.peer, to: member }],
    });
  }
  return steps;
}

/** Groups rounds into attempts: a failed pre-vote, or all candidates of one term with the pre-votes that they passed. */
function attemptsOf(rounds: readonly Round[]): Round[][] {
  const attempts = new Map<number | Round, Round[]>();
  for (const round of rounds) {
    const key = round.pre && !round.passed ? round : round.term;
    attempts.set(key, [...(attempts.get(key) ?? []), round]);
  }
  return [...attempts.values()];
}

/**
 * Tells the attempt that `hero` won, and the most instructive of those that failed. The others are only counted. If the
 * network was repaired at the place `healed`, the partition explains the failures, and all of them are only counted.
 */
function attemptsSteps(trace: Trace, rounds: readonly Round[], hero: string, healed = 0): Step[] {
  const [first] = rounds;
  if (first === undefined) {
    return [];
  }
  const attempts = attemptsOf(rounds);
  const won = attempts.findLast((attempt) =>
    attempt.some(({ member, pre, passed }) => member === hero && passed && !pre),
  );
  // A rival that times out while the winner is already collecting votes changes nothing.
  const failed = attempts.slice(0, won && attempts.indexOf(won));
  const refusal = trace.first(
    "send",
    first.place,
    won?.[0]?.place ?? trace.end,
    (send) => send.msg === "pre-vote-reply" && !send.granted,
  );
  const refused = failed.findLast(
    ([round]) => round !== undefined && round.member === refusal?.to && round.place < refusal.place,
  );
  const voted =
    failed.find((attempt) => splitOf(trace, attempt)) ?? failed.find((attempt) => attempt.some(({ pre }) => !pre));
  const wasRefused = refused?.some((round) =>
    ballotSteps(trace, round).steps.some(({ fact }) => fact.kind === "refused"),
  );
  const told = [won, ...(healed > 0 ? [] : voted === undefined ? [failed[0], wasRefused && refused] : [voted])];

  const steps = causeSteps(trace, first, Math.max(first.place, healed));
  const timedOut = new Set<string>();
  let skipped: Round[][] = [];
  const countSkipped = (before: number): void => {
    const members = [...new Set(skipped.flat().map(({ member }) => member))];
    const latest = Math.max(
      before > healed ? healed : 0,
      skipped.at(-1)?.at(-1)?.place ?? 0,
      ...steps.map((step) => step.place),
    );
    const place = Math.min(before, latest);
    const fact = { kind: "retries", count: skipped.length, more: timedOut.size > 0 } as const;
    steps.push(...(skipped.length > 0 ? [{ place, fact, members }] : []));
    for (const member of members) {
      timedOut.add(member);
    }
    skipped = [];
  };
  for (const attempt of won === undefined ? failed : [...failed, won]) {
    if ((skipped[0]?.at(-1)?.place ?? healed) < healed && (attempt.at(-1)?.place ?? 0) > healed) {
      countSkipped(healed - 1);
    }
    if (told.includes(attempt)) {
      countSkipped((attempt[0]?.place ?? 0) - 1);
      steps.push(...attemptSteps(trace, attempt, hero, timedOut));
      for (const { member } of attempt) {
        timedOut.add(member);
      }
    } else {
      skipped.push(attempt);
    }
  }
  countSkipped(trace.end - 1);
  // The same obstacle is told only once.
  const same = (a: Step, b: Step) => JSON.stringify(a.fact) === JSON.stringify(b.fact);
  return steps.filter(
    (step) => !["lost", "absent"].includes(step.fact.kind) || step === steps.find((other) => same(step, other)),
  );
}

/** Follows the messages of one member. Those of several would interleave, so its rivals only become candidates. */
function attemptSteps(trace: Trace, attempt: readonly Round[], hero: string, timedOut: ReadonlySet<string>): Step[] {
  const candidates = attempt.filter(({ pre }) => !pre);
  const main = (candidates.find(({ member }) => member === hero) ?? candidates[0] ?? attempt[0])?.member;
  const contested = candidates.length > 1;
  const split = splitOf(trace, attempt);
  const told = attempt.filter((round) =>
    round.member === main ? !(contested && round.pre) : candidates.slice(0, MAX_RIVALS).includes(round),
  );
  const steps: Step[] = [];
  for (const round of told) {
    const { member, pre, term, place, t } = round;
    const voters = votersOf(trace.stateAt(place), member);
    const members = [member];
    if (pre) {
      // Just before the event, the diagram still shows the timer that has run out.
      steps.push({ place: place - 1, t, fact: { kind: "timeout", member, again: timedOut.has(member) }, members });
    } else {
      const preVoted = voters.length > 1 && attempt.some((other) => other.member === member && other.pre);
      const after = preVoted ? (contested ? "race" : "pre-vote") : transferTo(trace, round) ? "transfer" : "timeout";
      steps.push({ place, fact: { kind: "candidate", member, term, after }, members });
    }
    if (member !== main) {
      continue;
    }
    const ballot = ballotSteps(trace, round);
    steps.push(...ballot.steps);
    const counted = tally(ballot.count, voters);
    if (!round.passed && counted.count < counted.need && split === undefined) {
      const fact = { kind: "short", member, pre, open: round.end === trace.end, ...counted } as const;
      steps.push({ place: Math.max(place, ...ballot.steps.map((step) => step.place)), fact, members });
    }
  }
  return split === undefined
    ? steps
    : [...steps, { ...split, place: Math.max(split.place, ...steps.map(({ place }) => place)) }];
}

/** Returns a step if several candidates shared the votes of a term, and all have given up without a majority. */
function splitOf(trace: Trace, attempt: readonly Round[]): Step | undefined {
  const candidates = attempt.filter(({ pre }) => !pre);
  const [first] = candidates;
  if (
    first === undefined ||
    candidates.length < 2 ||
    candidates.some(({ term, passed }) => passed || term !== first.term)
  ) {
    return undefined;
  }
  const { term } = first;
  const cast = [...trace.all("vote", first.place, trace.end, (vote) => vote.term === term)];
  const votes = candidates
    .map(({ member }) => [member, cast.filter(({ peer }) => peer === member).length] as const)
    .sort();
  const { need, of } = tally(0, votersOf(trace.stateAt(first.place), first.member));
  const decided = cast.length === of || candidates.every(({ end }) => end < trace.end);
  if (!decided || votes.some(([, count]) => count >= need)) {
    return undefined;
  }
  const members = votes.map(([member]) => member);
  return { place: cast.at(-1)?.place ?? first.place, fact: { kind: "split", term, votes, need }, members };
}

/** Tells the restarts and the repair that let a member reach others again after its earlier attempts had failed. */
function repairSteps(trace: Trace, member: string, from: number, to: number): Step[] {
  const step = ({ t }: { t: number }, fact: Fact & { member: string }): Step => {
    return { place: Math.min(to, trace.after(t)) - 1, fact, members: [fact.member] };
  };
  const starts = [...trace.all("member", from, to, ({ state }) => state === "starting")];
  const steps = [...new Map(starts.map((start) => [start.member, start])).values()].map((start) =>
    step(start, { kind: "back", member: start.member, how: "started" }),
  );
  const healed = trace.last("link", from, to, (link) => link.to === member && link.state === "up");
  const wasCut = healed !== undefined && !linkUp(trace.stateAt(healed.place - 1), healed.from, member);
  return wasCut ? [...steps, step(healed, { kind: "healed", member })] : steps;
}

/** Returns the leader's message that made a member start a round, if there was one. */
function transferTo(trace: Trace, { member, pre, term, place }: Round) {
  const send = pre
    ? undefined
    : trace.last("send", 0, place, (send) => send.msg === "timeout-now" && send.to === member);
  const message = send?.term === term - 1 ? trace.follow(send) : undefined;
  return message !== undefined && message.arrival < place ? message : undefined;
}

/** Tells why a member had no leader when it began a round, and whether that leader had stepped down by `until`. */
function causeSteps(trace: Trace, round: Round, until: number): Step[] {
  const { member, place } = round;
  const transfer = transferTo(trace, round);
  if (transfer !== undefined) {
    return [
      {
        place: transfer.arrival,
        fact: { kind: "transfer", leader: transfer.from, member },
        arrows: [arrowOf(transfer)],
      },
    ];
  }
  const state = trace.stateAt(place - 1);
  const known = trace.last(["leader", "member"], 0, place, (event) => {
    return event.member === member && (event.type === "leader" ? event.peer !== undefined : event.state === "starting");
  });
  if (known?.type !== "leader" || known.peer === undefined) {
    const voters = votersOf(state, member);
    const founding = known !== undefined && trace.last("role", 0, place, ({ role }) => role === "leader") === undefined;
    const up = trace.last("role", known?.place ?? place, place, (event) => founding || event.member === member);
    const fact = founding
      ? ({ kind: "founded", voters: voters.length } as const)
      : ({ kind: "started", member } as const);
    return up === undefined ? [] : [{ place: up.place, fact, members: founding ? voters : [member] }];
  }
  const leader = known.peer;
  const stop = trace.first("member", known.place, place, ({ member, state }) => member === leader && state === "down");
  const paused = state.members.get(leader)?.state === "paused";
  const halt =
    stop ?? (paused ? trace.last("member", known.place, place, ({ member }) => member === leader) : undefined);
  const voters = votersOf(state, member);
  // A leader that has been removed also becomes a follower.
  const down =
    halt === undefined && voters.includes(leader)
      ? trace.first("role", known.place, until, (event) => event.member === leader && event.role === "follower")
      : undefined;
  const near =
    sidesOf(state)
      .find((side) => side.includes(leader))
      ?.filter((name) => voters.includes(name)) ?? [];
  const far = voters.filter((name) => !near.includes(name));
  const parted = near.length > 0 && (far.includes(member) || (down !== undefined && far.length > 0));
  const cut =
    parted || !linkUp(state, leader, member)
      ? trace.last("link", known.place, place, (link) => link.state === "cut" && [link.from, link.to].includes(leader))
      : undefined;
  const steps: Step[] = [];
  if (halt !== undefined || cut !== undefined || (down === undefined && leader !== member)) {
    const how = stop ? "down" : halt ? "paused" : cut ? "cut" : "silent";
    // One fault changes several links in the same instant.
    const lost = halt?.place ?? (cut ? Math.min(place, trace.after(cut.t)) - 1 : place - 1);
    steps.push(
      ...reignStep(trace, leader, (halt?.place ?? cut?.place ?? known.place + 1) - 1),
      how === "cut" && parted
        ? { place: lost, fact: { kind: "partitioned", near, far }, members: voters }
        : {
            place: lost,
            fact: { kind: "leaderLost", leader, member, how },
            members: halt ? [leader] : [leader, member],
          },
    );
  }
  if (down !== undefined) {
    const term = down.term === known.term ? 0 : (down.term ?? 0);
    steps.push({ place: down.place, fact: { kind: "steppedDown", member: leader, term }, members: [leader] });
  }
  return steps;
}

/** Shows the cluster as it was before it lost its leader. */
function reignStep(trace: Trace, leader: string, latest: number): Step[] {
  const place = trace.after(trace.timeAt(latest) - 1) - 1;
  const state = trace.stateAt(place);
  const { role, term = 0 } = state.members.get(leader) ?? {};
  const followers = [...state.members.values()].filter((one) => one.leader === leader && one.name !== leader);
  const arrows = followers.map(({ name }) => ({ from: leader, to: name }));
  return role === "leader" && arrows.length > 0 ? [{ place, fact: { kind: "heartbeat", leader, term }, arrows }] : [];
}

function leadershipSteps(trace: Trace, { member: leader, term = 0, place, t }: Found<"role">): Step[] {
  const deposed = trace.first(["role", "member"], place + 1, trace.end, (event) => {
    return event.member === leader && (event.type === "role" || event.state === "down");
  });
  const end = Math.min(deposed?.place ?? trace.end, trace.after(t + SETTLE_MICROS));
  const sent = (msg: string) =>
    trace
      .messages(place, end, (send) => send.from === leader && send.msg === msg)
      .filter(({ arrival }) => arrival < end);
  const appends = sent("append");
  const index = trace.first("append", place, end, (event) => event.member === leader && event.term === term)?.first;
  if (index === undefined || appends.length === 0) {
    return [];
  }
  const steps: Step[] = [
    {
      place: Math.min(...appends.map(({ arrival }) => arrival)),
      fact: { kind: "announce", leader, to: appends.map(({ to }) => to), index },
      arrows: appends.map(arrowOf),
      entries: only(index),
    },
  ];
  const beats = sent("heartbeat");
  if (beats.length > 0) {
    const heard = Math.max(...[...beats, ...appends].map(({ arrival }) => arrival));
    const fact = { kind: "settled", leader, term, followers: beats.map(({ to }) => to) } as const;
    steps.push({ place: Math.min(end, trace.after(trace.timeAt(heard))) - 1, fact, arrows: beats.map(arrowOf) });
  }
  return steps;
}
