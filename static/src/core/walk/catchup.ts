/** The steps by which a member that has fallen behind gets the leader's log: as entries, or as a snapshot. */

import type { SendEvent } from "../event.ts";
import { type MemberView, termAt } from "../state.ts";
import { type Fact, only, type Step } from "./step.ts";
import type { TopicOf } from "./topics.ts";
import type { Found, Trace } from "./trace.ts";

/** A restart or a repair that was longer before the first new entry did not cause it. */
const RETURN_MICROS = 10_000_000;
/** Without such a cause, the leader's search for the last common entry is looked for within this time. */
const SEARCH_MICROS = 500_000;
/** Further messages of the same kind are only counted, or left out. */
const MAX_BATCHES = 2;
const MAX_PROBES = 2;

interface Pair {
  readonly member: string;
  readonly leader: string;
}

export function catchUpSteps(trace: Trace, { t, member }: TopicOf<"catchUp">): Step[] {
  const isNews = (event: { type: string; member: string; what?: string }) =>
    event.member === member && (event.type !== "snapshot" || event.what === "installed");
  const first = trace.first(["append", "truncate", "snapshot"], trace.after(t - 1), trace.after(t), isNews);
  const state = trace.stateAt((first?.place ?? 0) - 1);
  const source = state.members.get(state.members.get(member)?.leader ?? "");
  if (first === undefined || source === undefined) {
    return [];
  }
  const leader = source.name;
  const pair = { member, leader };
  const target = Math.max(source.log.committed, first.type === "snapshot" ? (first.index ?? 0) : (first.first ?? 0));
  // What follows a crash or the loss of this leader is another episode.
  const over =
    trace.first(["member", "leader"], first.place, trace.end, (event) => {
      return event.member === member && (event.type === "leader" || event.state === "down");
    })?.place ?? trace.end;
  const changes: Found<"append" | "truncate" | "snapshot">[] = [];
  for (const change of trace.all(["append", "truncate", "snapshot"], first.place, over, isNews)) {
    changes.push(change);
    if (change.type !== "truncate" && (change.index ?? 0) >= target) {
      break;
    }
  }

  const back = returnOf(trace, pair, first);
  const since = back?.place ?? trace.after(t - SEARCH_MICROS);
  const exchange = [...searchSteps(trace, pair, since, first.place), ...transferSteps(trace, pair, since, changes)];
  const found = trace.last("leader", since, first.place, (event) => event.member === member && event.peer === leader);
  if (found !== undefined && exchange.every(({ place }) => place > found.place)) {
    const fact = { kind: "found", ...pair, term: found.term ?? 0 } as const;
    exchange.push({ place: found.place, fact, arrows: [{ from: leader, to: member }] });
  }
  const begun = Math.min(first.place, ...exchange.map(({ place }) => place)) - 1;
  const last = Math.max(first.place, ...exchange.map(({ place }) => place));
  // A member can apply committed entries before it has synced them, so the `apply` event may precede the `append`.
  const applying = (index: number) =>
    (state.members.get(member)?.log.applied ?? 0) >= index
      ? first
      : trace.first("apply", first.place, over, (event) => event.member === member && (event.index ?? 0) >= index);
  const done = applying(Math.max(target, changes.at(-1)?.index ?? 0)) ?? applying(target);
  const place = Math.max(last, done?.place ?? 0);
  const { log, rev = 0 } = trace.memberAt(place, member) ?? {};
  const index = log?.applied ?? 0;
  const end: Fact =
    index < target ? { kind: "catchingUp", member, index: target } : { kind: "caughtUp", member, index, rev };
  const known = trace.memberAt(begun, leader)?.log.last ?? 0;
  const grown = exchange.find(({ fact }) => fact.kind === "entries" && fact.last > known);
  Object.assign(grown?.fact ?? {}, { grown: true });
  return [
    ...(back && back.place <= begun ? [back] : []),
    ...gapStep(trace, pair, begun),
    ...exchange,
    { place, fact: end, members: [member] },
  ];
}

/** Returns the restart or the repair that let the leader reach a member again. */
function returnOf(trace: Trace, { member, leader }: Pair, first: { t: number; place: number }): Step | undefined {
  const appended = trace.last("append", 0, first.place, (event) => event.member === member);
  const from = Math.max(appended?.place ?? 0, trace.after(first.t - RETURN_MICROS));
  const event = trace.last(["member", "link", "firewall"], from, first.place, (event) => {
    if (event.type === "link") {
      return event.from === leader && event.to === member && event.state === "up";
    }
    // A member that has started reports "up" in the course of its catch-up.
    const serves = event.type === "member" && event.state === "up" && event.why === "started";
    return event.member === member && !serves && ["starting", "up", "accept"].includes(event.state ?? "");
  });
  const before = event && trace.stateAt(event.place - 1);
  if (event === undefined || before === undefined) {
    return undefined;
  }
  const resumed = before.members.get(member)?.state === "paused";
  if (
    event.type === "link" ? before.links.get(`${leader}>${member}`)?.up !== false : event.state === "up" && !resumed
  ) {
    return undefined;
  }
  const fact: Fact =
    event.type === "member"
      ? { kind: "back", member, how: resumed ? "resumed" : "started" }
      : { kind: "healed", member };
  // A repair changes several links in one instant, and a member that starts reads its disk.
  const place = event.type === "member" && resumed ? event.place : Math.min(first.place, trace.after(event.t)) - 1;
  return { place, fact, members: [member] };
}

/** Compares the two logs. */
function gapStep(trace: Trace, pair: Pair, place: number): Step[] {
  const { members } = trace.stateAt(place);
  const [own, theirs] = [members.get(pair.member), members.get(pair.leader)];
  if (own === undefined || theirs === undefined) {
    return [];
  }
  const step = { place, members: [pair.member, pair.leader] };
  const index = firstConflict(own, theirs);
  if (index !== undefined) {
    const terms = { term: termAt(own.log, index), leaderTerm: termAt(theirs.log, index) };
    return [{ ...step, fact: { kind: "diverged", ...pair, index, ...terms }, entries: only(index) }];
  }
  const [last, leaderLast] = [own.log.last, theirs.log.last];
  const entries = { first: last + 1, last: leaderLast };
  return last < leaderLast ? [{ ...step, fact: { kind: "behind", ...pair, last, leaderLast }, entries }] : [];
}

function firstConflict({ log: a }: MemberView, { log: b }: MemberView): number | undefined {
  const starts = [...a.runs, ...b.runs].map(({ first }) => first).sort((x, y) => x - y);
  return starts.find((index) => termAt(a, index) > 0 && termAt(b, index) > 0 && termAt(a, index) !== termAt(b, index));
}

/** Tells the appends that the member rejected, because its log lacks the entry before them. */
function searchSteps(trace: Trace, { member, leader }: Pair, from: number, to: number): Step[] {
  const steps: Step[] = [];
  const hints = new Set<number>();
  const isRejection = (send: SendEvent) =>
    send.msg === "append-reply" && !send.ok && send.from === member && send.to === leader;
  for (const rejection of trace.all("send", from, to, isRejection)) {
    const hint = rejection.index ?? 0;
    if (hints.size >= MAX_PROBES || hints.has(hint)) {
      continue;
    }
    const { log } = trace.memberAt(rejection.place, member) ?? {};
    const probe = deliveredBefore(trace, rejection.place, from, (send) => {
      const lacks = log !== undefined && termAt(log, send.index ?? 0) !== send.logTerm && (send.index ?? 0) > hint;
      return (
        send.msg === "append" && send.from === leader && send.to === member && send.term === rejection.term && lacks
      );
    });
    const { arrival } = trace.follow(rejection);
    if (probe !== undefined && arrival < to) {
      hints.add(hint);
      const { index = 0, logTerm: term = 0 } = probe;
      const entries = only(index);
      steps.push(
        {
          place: probe.arrival,
          fact: { kind: "probe", member, leader, index, term },
          arrows: [{ from: leader, to: member }],
          entries,
        },
        { place: arrival, fact: { kind: "mismatch", member, hint }, arrows: [{ from: member, to: leader }], entries },
      );
    }
  }
  return steps;
}

/** Returns the latest matching message that arrived between `since` and `place`. It may have been sent long before. */
function deliveredBefore(trace: Trace, place: number, since: number, matches: (send: SendEvent) => boolean) {
  const ids = new Set([...trace.all("deliver", since, place, () => true)].map(({ id }) => id));
  const send = trace.last("send", 0, place, (event) => ids.has(event.id) && matches(event));
  return send && trace.follow(send);
}

function transferSteps(
  trace: Trace,
  pair: Pair,
  since: number,
  changes: readonly Found<"append" | "truncate" | "snapshot">[],
): Step[] {
  const { member, leader } = pair;
  const [there, back] = [[{ from: leader, to: member }], [{ from: member, to: leader }]];
  const members = [member];
  const steps: Step[] = [];
  const untold: Found<"append">[] = [];
  let [batches, covered] = [0, 0];
  for (const change of changes) {
    const { place, index = 0 } = change;
    if (change.type === "truncate") {
      const entries = { first: change.first ?? index, last: index };
      steps.push({ place, fact: { kind: "overwritten", member, ...entries }, members, entries });
      continue;
    }
    if (change.type === "append" && (index <= covered || ++batches > MAX_BATCHES)) {
      untold.push(...(index > covered ? [change] : []));
      continue;
    }
    const message = deliveredBefore(trace, place, since, ({ msg, from, to, index: after = 0, entries = 0 }) => {
      const carries = change.type === "snapshot" ? after === index : after < index && index <= after + entries;
      return msg === change.type && from === leader && to === member && carries;
    });
    if (change.type === "snapshot") {
      const first = message && trace.memberAt(message.place, leader)?.log.first;
      const needed = (trace.memberAt(place - 1, member)?.log.last ?? 0) + 1;
      if (message !== undefined && first !== undefined && first >= needed && first > 1) {
        steps.push({
          place: Math.max(since, message.place),
          fact: { kind: "compacted", ...pair, first },
          members: [leader],
        });
      }
      steps.push(
        { place: message?.arrival ?? place, fact: { kind: "snapshot", ...pair, index }, arrows: there },
        { place, fact: { kind: "installed", member, index }, members, entries: only(index) },
      );
    } else {
      // A slow disk saves the entries of several messages together. One that arrived during a pause is not found.
      const entries = {
        first: Math.max(covered + 1, change.first ?? 0),
        last: message ? (message.index ?? 0) + (message.entries ?? 0) : index,
      };
      covered = entries.last;
      steps.push({
        place: message?.arrival ?? place,
        fact: { kind: "entries", ...pair, ...entries },
        arrows: there,
        entries,
      });
      const reply = trace.message(place, trace.end, (send) => {
        return (
          send.msg === "append-reply" &&
          send.from === member &&
          send.to === leader &&
          send.ok === true &&
          (send.index ?? 0) >= entries.last
        );
      });
      if (reply !== undefined && reply.arrival < Infinity) {
        steps.push({
          place: reply.arrival,
          fact: { kind: "confirmed", member, index: entries.last },
          arrows: back,
          entries,
        });
      }
    }
  }
  const [from, to] = [untold[0], untold.at(-1)];
  if (from !== undefined && to !== undefined) {
    const entries = { first: Math.max(covered + 1, from.first ?? 0), last: to.index ?? 0 };
    steps.push({ place: to.place, fact: { kind: "batches", member, ...entries }, arrows: there, entries });
  }
  return steps;
}
