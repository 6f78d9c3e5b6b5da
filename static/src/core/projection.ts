/**
 * The world as its events tell it: one fold, shared by the live view, by
 * scrubbing (a fold of fewer events) and by the tests. It knows no DOM and no
 * clock: the same events give the same State, always. A State is changed in
 * place, since thousands of events may arrive in one frame. What grows without
 * end in the world is bounded here, and the bound is named in state.ts.
 */

import type { Event, EventType } from "./event.ts";
import { emptyState, type State } from "./state.ts";
import { exercise } from "./fold/exercise.ts";
import { noteCommand } from "./fold/feedback.ts";
import type { Handlers } from "./fold/handlers.ts";
import { members } from "./fold/members.ts";
import { membership } from "./fold/membership.ts";
import { messages } from "./fold/messages.ts";
import { terminals } from "./fold/terminals.ts";
import { world } from "./fold/world.ts";

/** project folds events into a new State. */
export function project(events: Iterable<Event>): State {
  const state = emptyState();
  for (const event of events) {
    fold(state, event);
  }
  return state;
}

/** fold lets one event happen to a state. An event about an unknown member or message changes nothing. */
export function fold(state: State, event: Event): void {
  state.t = Math.max(state.t, event.t);
  state.events++;
  const handler = handlers[event.type] as ((state: State, event: Event) => void) | undefined;
  handler?.(state, event);
  if ((event.type === "command" || event.type === "echo") && event.session > 0) {
    noteCommand(state);
  }
  if (!silent.has(event.type)) {
    state.version++;
  }
}

/** Types that only move messages: they do not change State.version. */
const silent: ReadonlySet<EventType> = new Set<EventType>(["send", "deliver", "drop", "resend", "delay", "request", "answer", "completion", "typing", "read", "log"]);

const handlers: Handlers = { ...world, ...members, ...membership, ...messages, ...terminals, ...exercise };
