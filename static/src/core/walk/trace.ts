/** Searches a history for events and follows its messages. */

import type { Event, EventOf, SendEvent } from "../event.ts";
import type { History } from "../history.ts";
import { type MemberView, quorumOf, type State } from "../state.ts";
import type { Arrow, Step, Tally } from "./step.ts";

export type Found<Type extends Event["type"]> = EventOf<Type> & { readonly place: number };

export interface Sent extends SendEvent {
  readonly place: number;
  /** The place of its delivery, or Infinity. */
  readonly arrival: number;
  /** Its first drop. It can still arrive later, after a retransmission. */
  readonly drop: Found<"drop"> | undefined;
}

/** Ranges of places include `from` and exclude `to`. */
export class Trace {
  /** Later events are ignored. */
  readonly end: number;

  constructor(
    private readonly history: History,
    untilMicros: number,
  ) {
    this.end = history.indexAfter(untilMicros);
  }

  timeAt(place: number): number {
    return this.history.at(place).t;
  }

  /** Returns the place of the first event after an instant. */
  after(micros: number): number {
    return Math.min(this.end, this.history.indexAfter(micros));
  }

  /** Returns the state that includes the event at a place. */
  stateAt(place: number): State {
    return this.history.stateAt(place + 1);
  }

  memberAt(place: number, name: string): MemberView | undefined {
    return this.stateAt(place).members.get(name);
  }

  *all<Type extends Event["type"]>(
    types: Type | readonly Type[],
    from: number,
    to: number,
    matches: (event: EventOf<Type>) => boolean,
  ): Generator<Found<Type>, undefined> {
    const wanted: readonly string[] = [types].flat();
    for (let place = Math.max(0, from); place < Math.min(to, this.end); place++) {
      const event = this.history.at(place) as EventOf<Type>;
      if (wanted.includes(event.type) && matches(event)) {
        yield { ...event, place };
      }
    }
  }

  first<Type extends Event["type"]>(
    types: Type | readonly Type[],
    from: number,
    to: number,
    matches: (event: EventOf<Type>) => boolean,
  ): Found<Type> | undefined {
    return this.all(types, from, to, matches).next().value;
  }

  last<Type extends Event["type"]>(
    types: Type | readonly Type[],
    from: number,
    to: number,
    matches: (event: EventOf<Type>) => boolean,
  ): Found<Type> | undefined {
    const wanted: readonly string[] = [types].flat();
    for (let place = Math.min(to, this.end) - 1; place >= Math.max(0, from); place--) {
      const event = this.history.at(place) as EventOf<Type>;
      if (wanted.includes(event.type) && matches(event)) {
        return { ...event, place };
      }
    }
    return undefined;
  }

  /** Adds what became of a message. */
  follow(send: Found<"send">): Sent {
    const arrival = this.first("deliver", send.place, this.end, ({ id }) => id === send.id)?.place ?? Infinity;
    return { ...send, arrival, drop: this.first("drop", send.place, arrival, ({ id }) => id === send.id) };
  }

  message(from: number, to: number, matches: (send: SendEvent) => boolean): Sent | undefined {
    const send = this.first("send", from, to, matches);
    return send && this.follow(send);
  }

  /** Returns the first matching message between each two members. */
  messages(from: number, to: number, matches: (send: SendEvent) => boolean): Sent[] {
    const firsts = new Map<string, Sent>();
    for (const send of this.all("send", from, to, matches)) {
      const link = `${send.from}>${send.to}`;
      firsts.set(link, firsts.get(link) ?? this.follow(send));
    }
    return [...firsts.values()].sort((a, b) => `${a.from} ${a.to}`.localeCompare(`${b.from} ${b.to}`, "en"));
  }
}

/** Returns the voters of a member's cluster. The first `membership` event only follows the first election. */
export function votersOf(state: State, name: string): readonly string[] {
  const founders = state.names.filter((other) => (state.members.get(other)?.term ?? 0) > 0);
  return state.members.get(name)?.voters ?? founders;
}

export function tally(count: number, voters: readonly string[]): Tally {
  return { count, need: quorumOf(voters.length), of: voters.length };
}

export function arrowOf({ from, to }: Arrow): Arrow {
  return { from, to };
}

/** Returns a step for those of one sender's messages that were dropped, and had not arrived before a place. */
export function lostStep(messages: readonly Sent[], notBefore: number, before: number): Step[] {
  const lost = messages.filter(({ drop, arrival }) => drop !== undefined && drop.place < before && arrival >= before);
  const [first] = lost;
  if (first === undefined) {
    return [];
  }
  const why = lost.every(({ drop }) => drop?.why === first.drop?.why) ? (first.drop?.why ?? "") : "";
  return [
    {
      place: Math.max(notBefore, ...lost.map(({ drop }) => drop?.place ?? 0)),
      fact: { kind: "lost", from: first.from, to: lost.map(({ to }) => to), why },
      arrows: lost.map(({ from, to }) => ({ from, to, lost: true })),
    },
  ];
}

/** Returns a step for the voters that are down or paused, and so cannot respond to a member. */
export function absentStep(trace: Trace, place: number, from: string, voters: readonly string[]): Step[] {
  const state = trace.stateAt(place);
  const members = voters.filter((name) => ["down", "paused"].includes(state.members.get(name)?.state ?? ""));
  return members.length === 0 ? [] : [{ place, fact: { kind: "absent", members, from }, members }];
}
