/**
 * The run as its events tell it, and the instant of it that is shown: its head,
 * which follows the world, or an earlier one. Looking back folds a State of its
 * own, so the head is there again at once.
 */

import { signal } from "@preact/signals";
import { Chronicle } from "../../core/chronicle.ts";
import type { Event } from "../../core/event.ts";
import type { Evidence } from "../../core/explanations.ts";
import { History } from "../../core/history.ts";
import { fold } from "../../core/projection.ts";
import { TICK_MICROS } from "../../core/recording.ts";
import { emptyState, type State } from "../../core/state.ts";
import type { Pace } from "../pace.ts";
import { Playhead } from "../playhead.ts";
import { Readings } from "../readings.ts";
import { Backfill } from "./backfill.ts";

/** Who is told what there is to see. */
export interface Audience {
  /** An event has entered the head of the run, whatever instant is shown. */
  happened(event: Event, head: State): void;
  /** The instant shown has come to an event, which is in its State now. */
  shown(event: Event, state: State): void;
  /** Another run is shown, or another instant: what was drawn holds no more. */
  reset(): void;
}

/** What somebody wants to be looked at: "show me". */
export interface Spotlight {
  readonly members: readonly string[];
  readonly messages: readonly number[];
  readonly text: string;
  /** Set if it is the evidence for an explanation. `panel` is a terminal's session, or null for the diagram. */
  readonly evidence?: Evidence & { readonly at: number; readonly panel: "logs" | "dashboard" | number | null };
  /** Time was running when the learner left the present for the evidence. */
  readonly resume?: boolean;
  /** Returns to the explanation. */
  readonly back?: () => void;
}

export class View {
  /** The run up to its head, whatever instant is shown. */
  readonly history = new History();
  readonly chronicle = new Chronicle();
  /** The learner's commands alone, for a timeline that must not show what happened in the cluster. */
  readonly commands = new Chronicle();
  readonly playhead = new Playhead();
  readonly readings = new Readings(this);
  readonly spotlight = signal<Spotlight | null>(null);
  /** Set during the setup of an exercise with `hide_setup`, and until the next frame, so that panels can catch up. */
  readonly inHiddenSetup = signal(false);
  /** At the instant that is shown; changed in place, so read it and do not keep parts. */
  state: State = emptyState();
  /** At the head of the run. */
  head: State = this.state;
  /** The events that are told now are not watched: only where they lead is shown. */
  leaping = false;
  /** More of the run is on its way, so playing waits at the last instant instead of continuing live. */
  growing = false;
  /** While looking back: the instant, and how many events were folded to show it. */
  private past = { now: 0, count: 0 };
  /** The instant to look at with the next frame. */
  private wanted: number | null = null;
  private backfill: Backfill | null = null;
  /** When the learner got the first prompt. */
  private setupEnd = Infinity;
  /** The run's exercise has `hide_setup`. */
  private setupIsHidden = false;

  constructor(
    private readonly pace: Pace,
    private readonly audience: Audience,
    private readonly hidesSetup: () => boolean = () => false,
  ) {}

  /** now is the instant that is shown, in microseconds. */
  get now(): number {
    return this.pace.live.value ? this.playhead.now : this.past.now;
  }

  /** aim is the instant that was asked for last, which the next frame shows. */
  get aim(): number {
    return this.wanted ?? this.now;
  }

  /** The first instant that can be shown. */
  get begin(): number {
    const hidden = this.setupIsHidden || this.hidesSetup();
    return Math.max(this.history.begin, hidden ? Math.min(this.setupEnd, this.end) : 0);
  }

  /** end is the instant of the run's head. */
  get end(): number {
    return this.playhead.now;
  }

  /** clear forgets the run; redraw is to follow. */
  clear(): void {
    this.head = this.state = emptyState();
    this.history.clear();
    this.chronicle.clear();
    this.commands.clear();
    this.setupEnd = Infinity;
    this.setupIsHidden = false;
    this.inHiddenSetup.value = false;
    this.playhead.reset();
    this.wanted = null;
    this.backfill?.cancel();
    this.backfill = null;
  }

  /** Declares that the run's first events are an outline, which `fillIn` will replace. */
  expectPast(outlined: number): void {
    this.backfill = new Backfill(outlined);
  }

  /** Takes the next of the events that the outline stood for. They are not news, so the audience does not hear them. */
  fillIn(events: readonly Event[], last: boolean): void {
    this.backfill?.add(events);
    if (last && this.backfill !== null) {
      this.backfill.finish(this.history, this.head);
      this.backfill = null;
      this.readings.forget();
      if (!this.pace.live.value) {
        this.turn(this.aim);
      }
    }
  }

  /** Resolves when the history has all events, instead of an outline. */
  async complete(): Promise<void> {
    await this.backfill?.done;
  }

  /** redraw has everybody draw anew what is shown. */
  redraw(): void {
    this.readings.forget();
    this.audience.reset();
  }

  /** leap brings the head to the newest instant at once; nobody watches how it came to that. */
  leap(): void {
    this.leaping = true;
    try {
      this.playhead.jump((event) => this.happen(event));
    } finally {
      this.leaping = false;
    }
  }

  /** advance lets so much real time pass; true if what has happened has passed by up to the head, where time is to go on. */
  advance(elapsedMs: number): boolean {
    const { live, playing, speed, rushing } = this.pace;
    if (this.setupEnd < Infinity) {
      this.inHiddenSetup.value = false;
    }
    const following = playing.value && live.value ? speed.value : 0;
    this.playhead.advance(elapsedMs, rushing ? Infinity : following, (event) => this.happen(event));
    if (this.wanted !== null) {
      this.turn(this.wanted);
      return false;
    }
    if (!playing.value && !rushing) {
      this.readings.update(); // the end of a step can pass seconds in one frame, and the clock must not trail its output
    }
    const { now } = this.past;
    const next = Math.min(now + elapsedMs * 1000 * speed.value, Math.max(now, this.pace.stopAt));
    return !live.value && playing.value && this.pass(next);
  }

  /** look turns to an instant with the next frame; many in one frame cost one. */
  look(micros: number): void {
    this.wanted = Math.max(this.begin, micros);
  }

  /** Completes a pending look, so that an action before the next frame starts at the instant that the learner chose. */
  settle(): void {
    if (this.wanted !== null) {
      this.turn(this.wanted);
    }
  }

  /** turn shows an instant at once; from the end on it is the head. `upTo` stops within the instant, after that many events. */
  turn(micros: number, upTo?: number): void {
    this.wanted = null;
    const now = Math.min(Math.max(this.begin, micros), this.end);
    if (now === this.end && !this.growing) {
      this.toHead();
      return;
    }
    const count = upTo ?? this.history.indexAfter(now);
    this.past = { now, count };
    this.state = this.history.stateAt(count);
    this.pace.toPast();
    this.redraw();
    this.readings.update();
  }

  /** toHead shows the head of the run again. */
  toHead(): void {
    this.wanted = null;
    if (!this.pace.live.value) {
      this.state = this.head;
      this.pace.toHead();
      this.redraw();
    }
  }

  /** step lets what has happened pass by again, by one tick or to the next event. */
  step(by: "tick" | "event"): void {
    this.pass(by === "tick" ? this.past.now + TICK_MICROS : (this.next()?.t ?? Infinity));
  }

  /** happen takes the next event of the run into its head, and shows it if the head is what is shown. */
  happen(event: Event): void {
    fold(this.head, event);
    this.history.push(event, this.head);
    const isHiddenFault = event.type === "fault" && this.setupIsHidden && this.setupEnd === Infinity;
    if (!isHiddenFault) {
      this.chronicle.hear(event);
    }
    if (event.type === "command") {
      this.commands.hear(event);
    } else if (event.type === "exercise") {
      this.setupIsHidden = event.state === "hidden";
      this.inHiddenSetup.value = this.setupIsHidden;
    } else if (event.type === "ready") {
      this.setupEnd = event.t;
      if (this.setupIsHidden) {
        this.readings.update();
      }
    }
    this.audience.happened(event, this.head);
    if (this.pace.live.value) {
      this.audience.shown(event, this.state);
    }
  }

  /** find gives the first event behind the instant looked at that is looked for. */
  find(wanted: (event: Event) => boolean): Event | null {
    return this.search(this.past.count, wanted);
  }

  /** ready is the tick's instant at which the world was ready, in microseconds: before, there is nobody to go on with. */
  ready(): number {
    const ready = this.search(0, ({ type }) => type === "ready");
    return ready === null ? 0 : Math.ceil(ready.t / TICK_MICROS) * TICK_MICROS;
  }

  /** pass lets what has happened since the instant looked at pass by again, up to another; true if it comes to the head while it plays. */
  private pass(micros: number): boolean {
    for (let event = this.next(); event !== null && event.t <= micros; event = this.next()) {
      this.past.count++;
      fold(this.state, event);
      this.audience.shown(event, this.state);
    }
    this.past.now = Math.min(micros, this.end);
    if (micros < this.end || this.growing) {
      return false;
    }
    const playing = this.pace.playing.value;
    this.toHead();
    return playing;
  }

  /** next is what happens next after the instant looked at; null at the end. */
  private next(): Event | null {
    return this.past.count < this.history.count ? this.history.at(this.past.count) : null;
  }

  private search(from: number, wanted: (event: Event) => boolean): Event | null {
    for (let i = from; i < this.history.count; i++) {
      const event = this.history.at(i);
      if (wanted(event)) {
        return event;
      }
    }
    return null;
  }
}
