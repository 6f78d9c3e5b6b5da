/** Messages on their way, and requests of clients. */

import type { SendEvent } from "../event.ts";
import { latencyOf } from "../sites.ts";
import { ANSWERED_MICROS, FORGOTTEN_MICROS, MAX_MESSAGES, MAX_REQUESTS, type MemberView, type Message, type State, WORKSTATION } from "../state.ts";
import type { Handlers } from "./handlers.ts";

export const messages: Handlers = {
  send(state, event) {
    state.messages.set(event.id, newMessage(state, event));
    forgetOld(state);
  },

  deliver(state, event) {
    const message = state.messages.get(event.id);
    if (message !== undefined) {
      state.messages.delete(event.id);
      arrive(state, message, event.t);
    }
  },

  drop(state, event) {
    const message = state.messages.get(event.id);
    if (message !== undefined) {
      message.dropped = { at: event.t, why: event.why ?? "" };
    }
  },

  resend(state, event) {
    const message = state.messages.get(event.id);
    if (message !== undefined) {
      message.dropped = null;
      message.sentAt = event.t;
      message.latencyMicros = latencyOf(state, message.from, message.to);
      message.resent++;
    }
  },

  delay(state, event) {
    const message = state.messages.get(event.id);
    if (message !== undefined) {
      message.latencyMicros += event.latencyMicros ?? 0;
    }
  },

  request(state, event) {
    forgetAnswered(state);
    state.requests.set(event.id, {
      id: event.id,
      client: event.client ?? WORKSTATION,
      member: event.member ?? "",
      method: event.method ?? "",
      key: event.key ?? "",
      at: event.t,
      reply: null,
    });
  },

  reply(state, event) {
    const request = state.requests.get(event.id);
    if (request !== undefined) {
      request.reply = {
        at: event.t,
        ok: event.ok ?? false,
        unknown: event.unknown ?? false,
        error: event.error ?? "",
        rev: event.rev ?? 0,
      };
    }
  },
};

function newMessage(state: State, event: SendEvent): Message {
  const reply = event.msg.endsWith("-reply");
  return {
    id: event.id,
    from: event.from,
    to: event.to,
    msg: event.msg,
    term: event.term ?? 0,
    index: event.index ?? 0,
    logTerm: event.logTerm ?? 0,
    entries: event.entries ?? 0,
    commit: event.commit ?? 0,
    positive: reply ? positive(event) : null,
    bytes: event.bytes ?? 0,
    key: event.key ?? "",
    method: event.method ?? "",
    sentAt: event.t,
    latencyMicros: latencyOf(state, event.from, event.to),
    dropped: null,
    resent: 0,
  };
}

/** Votes are granted, everything else is ok; a reply that says neither is no refusal. */
function positive(event: SendEvent): boolean | null {
  if (event.msg === "vote-reply" || event.msg === "pre-vote-reply") {
    return event.granted ?? false;
  }
  return event.msg === "append-reply" ? (event.ok ?? false) : null;
}

/** A message has reached its receiver: a vote counts, a leader was heard. */
function arrive(state: State, message: Message, t: number): void {
  const receiver = state.members.get(message.to);
  if (receiver === undefined) {
    return;
  }
  const sender = state.members.get(message.from);
  if (message.msg === "append-reply" && message.positive === true && receiver.role === "leader" && sender !== undefined && message.index > 0) {
    sender.matched = message.index;
  }
  const fromLeader = message.msg === "append" || message.msg === "heartbeat" || message.msg === "snapshot";
  if (fromLeader && message.term >= receiver.term && receiver.state === "up") {
    receiver.contactAt = t;
  }
  if (message.msg === "vote-reply" || message.msg === "pre-vote-reply") {
    countVote(receiver, message);
  }
}

function countVote(candidate: MemberView, reply: Message): void {
  const ballot = candidate.ballot;
  if (ballot === null || ballot.kind !== (reply.msg === "vote-reply" ? "vote" : "pre-vote")) {
    return;
  }
  const list = reply.positive === true ? ballot.granted : ballot.refused;
  if (!ballot.granted.includes(reply.from) && !ballot.refused.includes(reply.from)) {
    list.push(reply.from);
  }
}

/** Maps keep the order in which things were put in, so the oldest come first: forgetting costs little per message. */
function forgetOld(state: State): void {
  for (const [id, message] of state.messages) {
    if (state.messages.size <= MAX_MESSAGES && state.t - message.sentAt <= FORGOTTEN_MICROS) {
      return;
    }
    state.messages.delete(id);
  }
}

function forgetAnswered(state: State): void {
  for (const [id, request] of state.requests) {
    const answered = request.reply !== null && state.t - request.reply.at > ANSWERED_MICROS;
    if (!answered && state.requests.size <= MAX_REQUESTS) {
      return;
    }
    state.requests.delete(id);
  }
}
