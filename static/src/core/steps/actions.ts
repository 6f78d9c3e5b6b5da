/** Matches a run's inputs with its events, to tell which of the learner's actions changed something. */

import { SESSION } from "../attempt.ts";
import type { CommandEvent, EffectEvent, Event, ExitEvent, StdinEvent } from "../event.ts";
import { type Recording, type StampedInput, TICK_MICROS } from "../recording.ts";

export type ShellEvent = CommandEvent | StdinEvent | ExitEvent | EffectEvent;

/** A command of a terminal, a click or a saved file. All actions of one command share this object. */
export interface Command {
  /** `unknown` is for a run whose effects were not reported. */
  effect: "changed" | "none" | "unknown";
  /** When it exited, if its terminal has reported that. */
  exitedAt?: number;
}

/** One typed line, Ctrl+C, click or saved file. */
export interface Action {
  /** The index of its input in the recording. */
  readonly input: number;
  readonly t: number;
  readonly is: "line" | "interrupt" | "click" | "save";
  /** The terminal of a line or an interrupt. */
  readonly session?: number;
  /** The line, or the `lab` command of a click. */
  readonly text: string;
  /** What it started, continued or interrupted. It is null if it reached no command, like a line that was abandoned. */
  command: Command | null;
}

export interface Run {
  readonly recording: Recording;
  readonly actions: readonly Action[];
}

export function isShellEvent(event: Event): event is ShellEvent {
  return event.type === "command" || event.type === "stdin" || event.type === "exit" || event.type === "effect";
}

/**
 * Returns a run with the effects that its events report. A lab other than `today`'s may predate `effect` events, so
 * their absence means something only if it has emitted one.
 */
export function observedRun(recording: Recording, events: readonly ShellEvent[], today: string): Run {
  const reportsEffects = recording.lab === today || events.some(({ type }) => type === "effect");
  const effect = reportsEffects ? "none" : "unknown";
  const actions = recording.inputs.flatMap(actionsOf);
  const outside = actions.filter(({ session }) => session === undefined);
  for (const action of outside) {
    action.command = { effect };
  }
  const terminals = new Map<number, Terminal>();
  for (const event of events) {
    const { session } = event;
    if (session === undefined) {
      markChanged(outside.findLast(({ t }) => t <= event.t)?.command);
      continue;
    }
    const terminal = terminals.get(session) ?? new Terminal(actions.filter((action) => action.session === session));
    terminals.set(session, terminal);
    terminal.hear(event, effect);
  }
  for (const terminal of terminals.values()) {
    terminal.finish();
  }
  return { recording, actions };
}

/** Returns a run whose events are not available, such as a branch that is not shown. Any action may have had an effect. */
export function unobservedRun(recording: Recording): Run {
  const actions = recording.inputs.flatMap(actionsOf);
  let latest: Command | null = null;
  for (const action of actions) {
    latest = action.is === "interrupt" ? latest : { effect: "unknown" };
    action.command = latest;
  }
  return { recording, actions };
}

/** Returns the start of a branch at a tick. A command that is running then keeps the effect that it is about to have. */
export function runUpTo({ recording, actions }: Run, ticks: number): Run {
  const inputs = recording.inputs.filter(([tick]) => tick <= ticks);
  return { recording: { ...recording, inputs, ticks }, actions: actions.filter(({ input }) => input < inputs.length) };
}

/** Assigns the actions of one terminal to its commands. Time alone cannot, because lines can be typed ahead. */
class Terminal {
  private readonly commands = new Map<number | undefined, Command>();
  private latest: Command | null = null;
  private exitedAt = Infinity;
  /** The index of the first action that has not been assigned. */
  private next = 0;

  constructor(private readonly actions: readonly Action[]) {}

  hear(event: ShellEvent, initial: Command["effect"]): void {
    switch (event.type) {
      case "command": {
        const command = { effect: initial };
        this.assign(event, command);
        this.commands.set(event.n, command);
        this.latest = command;
        this.exitedAt = Infinity;
        break;
      }
      case "stdin":
        this.assign(event, this.latest);
        break;
      case "exit":
        this.exitedAt = event.t;
        if (this.latest !== null) {
          this.latest.exitedAt ??= event.t;
        }
        break;
      case "effect":
        markChanged(this.commands.get(event.n));
        break;
    }
  }

  finish(): void {
    this.skipTo(this.actions.length);
  }

  /** Gives a command the earliest unassigned lines that spell an event's text. */
  private assign({ t, text = "" }: CommandEvent | StdinEvent, command: Command | null): void {
    const lines = text.split("\n");
    for (let first = this.next; (this.actions[first]?.t ?? Infinity) <= t; first++) {
      const candidates = this.actions.slice(first, first + lines.length);
      if (lines.every((line, i) => candidates[i]?.is === "line" && candidates[i].text === line)) {
        this.skipTo(first);
        for (const action of candidates) {
          action.command = command;
        }
        this.next += lines.length;
        return;
      }
    }
  }

  /** Ctrl+C, passwords and an editor's commands have no event. They belong to the command that was running, if any. */
  private skipTo(end: number): void {
    for (const action of this.actions.slice(this.next, end)) {
      action.command = action.t <= this.exitedAt ? this.latest : null;
    }
    this.next = end;
  }
}

function markChanged(command: Command | null | undefined): void {
  if (command) {
    command.effect = "changed";
  }
}

function actionsOf([tick, input]: StampedInput, index: number): Action[] {
  const common = { input: index, t: tick * TICK_MICROS, text: "", command: null };
  switch (input.type) {
    case "line": {
      const lines = input.text.replace(/\r?\n?$/, "").split(/\r?\n/);
      return lines.map((text) => ({ ...common, is: "line", session: input.session || SESSION, text }));
    }
    case "interrupt":
      return [{ ...common, is: "interrupt", session: input.session || SESSION }];
    case "lab":
      return [{ ...common, is: "click", text: `lab ${input.text}` }];
    case "save":
      return [{ ...common, is: "save" }];
    default:
      return [];
  }
}
