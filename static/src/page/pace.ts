/**
 * Which time goes on, and how fast: what the learner has set, and what the
 * Worker makes of it. Live, it is the world's own. While looking back, what has
 * happened passes by at the same pace; the world stands still meanwhile, and the
 * Worker is told nothing.
 */

import { batch, signal } from "@preact/signals";
import type { Phase, Reply, Request } from "../core/protocol.ts";
import type { Until } from "../core/until.ts";

/** What the Worker has reached in the first seconds says nothing of the machine. */
const SETTLING_MS = 3_000;

export class Pace {
  /** The speed the learner has set, virtual seconds per second; pausing does not change it. */
  readonly speed = signal(1);
  readonly playing = signal(true);
  /** The head of the run is shown; false while looking back. */
  readonly live = signal(true);
  /** Something was asked for while time stands still. */
  readonly held = signal(false);
  /** The run is as it was left, and its time stands still until somebody goes on. */
  readonly returned = signal(false);
  /** The speed that the Worker has reached. */
  readonly actual = signal(1);
  /** The machine cannot keep the speed that was set. */
  readonly behind = signal(false);
  /** While an earlier part of the run plays, it waits at this instant, in microseconds. */
  stopAt = Infinity;
  /** Time stands still only because the learner rewound, so a command at the present may resume it. */
  pausedToLook = false;
  /** Time stands still only because a run was opened at its end, so a typed line may resume it. */
  pausedAtEnd = false;
  private phase: Phase = "booting";
  private readyAt = 0;
  /** Time was asked to go on, and the Worker has not said yet that it does: a pause it tells of is an earlier one. */
  private awaited = false;

  constructor(private readonly tell: (request: Extract<Request, { type: "pace" | "step" }>) => void) {}

  /** rushing says that the world is still on its way to the instant at which it is to be seen, as fast as it can. */
  get rushing(): boolean {
    return this.phase === "booting" || this.phase === "replaying";
  }

  play(): void {
    this.pausedToLook = this.pausedAtEnd = false;
    batch(() => {
      this.playing.value = true;
      this.held.value = false;
      this.returned.value = false;
    });
    this.ask(this.speed.value);
  }

  pause(): void {
    this.pausedToLook = this.pausedAtEnd = false;
    this.playing.value = false;
    this.ask(0);
  }

  /** Pauses for a rewind. A pause that the learner had already chosen stays theirs. */
  pauseToLook(): void {
    const wasRunning = this.playing.value || this.pausedToLook;
    this.pause();
    this.pausedToLook = wasRunning;
  }

  setSpeed(speed: number): void {
    this.speed.value = speed;
    if (this.playing.value) {
      this.ask(speed);
    }
  }

  /** step pauses, and lets the world go on by one tick or to its next event. */
  step(by: "tick" | "event"): void {
    this.pausedToLook = this.pausedAtEnd = false;
    this.awaited = false;
    this.playing.value = false;
    this.held.value = false;
    if (this.live.value) {
      this.tell({ type: "step", by });
    }
  }

  /** runUntil lets the world run as fast as can be until something happens, and pause there. */
  runUntil(until: Until): void {
    this.pausedToLook = this.pausedAtEnd = false;
    this.held.value = false;
    this.awaited = false;
    this.tell({ type: "step", by: "until", until });
  }

  /** toPast leaves the world's time for an earlier one. */
  toPast(): void {
    this.live.value = false;
    this.held.value = false;
  }

  /** toHead comes back to the world's time, which stands still until somebody plays. */
  toHead(): void {
    this.live.value = true;
    this.playing.value = false;
  }

  /** hear takes what the Worker says of a world: that it begins, is ready, and how its time goes. */
  hear(reply: Reply): void {
    switch (reply.type) {
      case "started":
        this.pausedToLook = this.pausedAtEnd = false;
        this.awaited = false;
        break;
      case "ready":
        this.readyAt = performance.now();
        break;
      case "status":
        batch(() => {
          this.phase = reply.phase;
          this.actual.value = reply.actual;
          this.behind.value = reply.behind && reply.phase === "running" && performance.now() - this.readyAt > SETTLING_MS;
          this.awaited &&= reply.speed === 0;
          if (reply.phase === "paused" && this.live.value && !this.awaited) {
            this.playing.value = false;
          }
        });
        break;
    }
  }

  private ask(speed: number): void {
    if (this.live.value) {
      this.awaited = speed > 0;
      this.tell({ type: "pace", speed });
    }
  }
}
