/**
 * A runbook in the page: one script against one seed of an incident. It is
 * what server/operate/runbook does, by the same rules: what it is held to, how long
 * lines may take, how long the end may be waited for.
 */

import { Attempt, patience, SESSION } from "./attempt.ts";
import { decodeEvents, type Event } from "./event.ts";
import { Crash, Host } from "./host.ts";
import { linearizable, type Operation } from "./linearizable.ts";
import { fold } from "./projection.ts";
import { emptyState, type ExerciseView, type ViolationView } from "./state.ts";
import { FORMAT, type ExerciseName, type Recording, type World } from "./recording.ts";
import type { Json } from "./json.ts";

/** The incident's own clients write and read below this; their history is judged for linearizability. */
export const CLIENTS = "/clients/";

/** A script that holds on all of so many seeds has passed. */
export const PASSING_SEEDS = 20;

/** What is tried. */
export interface Trial {
  /** Hex SHA-256 of the module. */
  readonly lab: string;
  readonly world: World;
  readonly seed: number;
  readonly exercise: ExerciseName & { readonly spec: Json };
  readonly script: string;
  /** Acknowledged writes may be gone in the end. */
  readonly mayLose: boolean;
  /** Return the events with the outcome. */
  readonly keepEvents?: boolean;
}

/** Why a script does not hold on a seed. */
export type Why =
  | { readonly is: "refused" | "late" }
  | { readonly is: "stuck"; readonly line: string }
  | { readonly is: "incomplete" | "unsettled" }
  | { readonly is: "crash"; readonly text: string }
  | { readonly is: "not-linearizable" | "unjudged"; readonly key: string }
  | { readonly is: "violation"; readonly text: string }
  | { readonly is: "step"; readonly title: string; readonly expected: string; readonly seen: string };

export interface Outcome {
  readonly seed: number;
  /** null: the script holds. */
  readonly why: Why | null;
  /** The instant to look at, in microseconds; null is the end. */
  readonly at: number | null;
  readonly unavailableMs: number;
  readonly commands: number;
  /** Of the clients' operations: those that failed or are of unknown outcome. */
  readonly failed: number;
  readonly recording: Recording;
  readonly events?: readonly Event[];
}

/** attempt plays a script into a world of its own and judges what came of it. Throws what Host throws for a world that will not boot. */
export function attempt(module: WebAssembly.Module, trial: Trial): Outcome {
  return new Tried(module, trial).run();
}

class Tried extends Attempt {
  private readonly clients = new Clients();
  /** Only the exercise of it is kept. */
  private readonly state = emptyState();
  private readonly events: Event[] = [];
  private commands = 0;
  private unavailableMs = 0;

  constructor(
    module: WebAssembly.Module,
    private readonly trial: Trial,
  ) {
    super(new Host(module, trial.world, trial.seed, false));
  }

  run(): Outcome {
    const why = this.played() ?? this.judged();
    const { lab, world, seed, exercise } = this.trial;
    const { verdict } = this.exercise;
    return {
      seed,
      why,
      at: why?.is === "violation" ? (this.violation?.at ?? null) : null,
      unavailableMs: verdict?.unavailableMs ?? this.unavailableMs,
      commands: verdict?.commands ?? this.commands,
      failed: this.clients.failed,
      ...(this.trial.keepEvents && { events: this.events }),
      recording: { format: FORMAT, lab, world, exercise: { id: exercise.id, sha256: exercise.sha256 }, seed, inputs: this.inputs, ticks: this.host.ticks },
    };
  }

  private get exercise(): Pick<ExerciseView, "steps" | "violations" | "verdict"> {
    return this.state.exercise ?? { steps: [], violations: [], verdict: null };
  }

  /** The first violation that explains a failure. Default rules apply only to the end state. */
  private get violation(): ViolationView | undefined {
    return this.exercise.violations.find(({ expected, outdated }) => expected !== "" || outdated !== true);
  }

  /** played types the script; null if it came to its end. */
  private played(): Why | null {
    const { id, sha256, spec } = this.trial.exercise;
    const lines = linesOf(this.trial.script);
    try {
      const early = this.type({ exercise: { type: "exercise", id, sha256, spec }, lines, ...patience });
      if (early !== null) {
        return "late" in early ? { is: "late" } : { is: "stuck", line: lines[early.stuck] ?? "" };
      }
    } catch (error) {
      if (error instanceof Crash) {
        return { is: "crash", text: error.message };
      }
      throw error;
    }
    if (this.state.exercise === null) {
      return { is: "refused" };
    }
    return this.incomplete ? { is: "incomplete" } : null;
  }

  /** judged looks at safety first: a recovery that lost something is none. */
  private judged(): Why | null {
    const judgement = this.trial.mayLose ? ({ is: "linearizable" } as const) : linearizable(this.clients.history());
    if (judgement.is !== "linearizable") {
      return { is: judgement.is === "not" ? "not-linearizable" : "unjudged", key: judgement.key };
    }
    const { verdict, steps } = this.exercise;
    const broken = this.violation;
    if (broken !== undefined && verdict?.passed !== true) {
      return { is: "violation", text: broken.text };
    }
    const step = steps.find(({ state }) => state !== "passed");
    if (step === undefined) {
      return verdict === null ? { is: "unsettled" } : null;
    }
    return { is: "step", title: step.title, expected: step.expected, seen: step.seen };
  }

  protected look(): void {
    if (this.host.pendingBytes > 0) {
      decodeEvents(this.host.drain()).forEach((event) => this.see(event));
    }
  }

  private see(event: Event): void {
    this.clients.see(event);
    if (this.trial.keepEvents) {
      this.events.push(event);
    }
    switch (event.type) {
      case "ready":
        this.ready = true;
        break;
      case "prompt":
        this.prompt = event.session === SESSION ? (event.text ?? "") : this.prompt;
        break;
      case "command":
      case "echo":
        this.commands += this.ready && (event.session ?? 0) > 0 ? 1 : 0;
        break;
      case "step":
        this.unavailableMs = event.unavailableMs ?? 0;
        fold(this.state, event);
        break;
      case "verdict":
        this.decided = true;
        fold(this.state, event);
        break;
      case "exercise":
      case "violation":
        fold(this.state, event);
        break;
    }
  }
}

/** What clients below CLIENTS asked for and were told: puts, and linearizable reads of one key. */
class Clients {
  failed = 0;
  private readonly open = new Map<number, Operation>();
  private readonly ended: Operation[] = [];

  see(event: Event): void {
    if (event.type === "request") {
      const { id, method, key = "", value = "", serializable } = event;
      if (key.startsWith(CLIENTS) && key !== CLIENTS && serializable !== true && (method === "Put" || method === "Range")) {
        this.open.set(id, { kind: method === "Put" ? "put" : "get", key, value: method === "Put" ? value : "", call: event.t, end: Infinity });
      }
    } else if (event.type === "reply") {
      this.end(event);
    }
  }

  /** Puts that were not answered yet may take effect at any time. */
  history(): readonly Operation[] {
    return [...this.ended, ...[...this.open.values()].filter(({ kind }) => kind === "put")];
  }

  private end(event: Extract<Event, { type: "reply" }>): void {
    const asked = this.open.get(event.id);
    if (asked === undefined) {
      return;
    }
    this.open.delete(event.id);
    if (event.ok === true) {
      this.ended.push({ ...asked, value: asked.kind === "get" ? (event.value ?? "") : asked.value, end: event.t });
      return;
    }
    this.failed++;
    if (asked.kind === "put" && event.unknown === true) {
      this.ended.push(asked);
    }
  }
}

/** linesOf are the lines of a script as somebody would type them. */
export function linesOf(script: string): readonly string[] {
  const lines = script.split("\n");
  return lines.at(-1) === "" ? lines.slice(0, -1) : lines;
}

/** Many outcomes in a few figures. */
export interface Summary {
  readonly holds: number;
  readonly of: number;
  /** Of those that hold. */
  readonly withinPar: number;
  readonly medianMs: number;
  readonly worstMs: number;
  readonly medianFailed: number;
  readonly worstFailed: number;
}

/** sum adds outcomes up; medians are upper ones. */
export function sum(outcomes: readonly Outcome[], par: { readonly commands?: number; readonly unavailableMs?: number } = {}): Summary {
  const held = outcomes.filter(({ why }) => why === null);
  const within = ({ unavailableMs, commands }: Outcome): boolean => unavailableMs <= (par.unavailableMs || Infinity) && commands <= (par.commands || Infinity);
  const unavailable = outcomes.map(({ unavailableMs }) => unavailableMs).sort((a, b) => a - b);
  const failed = outcomes.map((outcome) => outcome.failed).sort((a, b) => a - b);
  const middle = outcomes.length >> 1;
  return {
    holds: held.length,
    of: outcomes.length,
    withinPar: held.filter(within).length,
    medianMs: unavailable[middle] ?? 0,
    worstMs: unavailable.at(-1) ?? 0,
    medianFailed: failed[middle] ?? 0,
    worstFailed: failed.at(-1) ?? 0,
  };
}
