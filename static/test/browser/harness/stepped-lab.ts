/**
 * The source of events for pages that have no live simulation. It answers each request of a page with the events that
 * follow from it, computed from lab.wasm in the test's process. The wall clock plays no part: between two requests no
 * virtual time passes, so a page shows the same events however busy the machine is.
 */

import type { Event } from "../../../src/core/event.ts";
import type { Reply, Request, StartRequest } from "../../../src/core/protocol.ts";
import type { Input } from "../../../src/core/recording.ts";
import { begin, forward, optionsOf } from "../../../src/worker/requests.ts";
import { Session } from "../../../src/worker/session.ts";
import { labByHash } from "../../labs.ts";
import { findBoot, saveBoot } from "./boots.ts";

/** What a test, unlike a page, can ask for. */
export type Control =
  /** Lets virtual time pass, unless the simulation is paused. */
  | { readonly type: "advance"; readonly ms: number }
  /** Advances to the next event of a type, unless the last input has already led to one. */
  | { readonly type: "advance"; readonly until: Event["type"] }
  /** Sets how long time continues after the last effect of a request. */
  | { readonly type: "linger"; readonly ms: number };

/** Longer than an election timeout, so that a cluster has reacted to a fault before time stops. */
const LINGER_MS = 3000;
/** Time also stops during a command that has run for this long, such as a watch. */
const COMMAND_LIMIT_MS = 120_000;
const ADVANCE_LIMIT_MS = 600_000;
const STEP_MS = 100;

/** Events that show that a request is still having effects. */
const EFFECTS = new Set<Event["type"]>(["ready", "prompt", "exit", "fault", "role", "step", "check", "verdict"]);

export class SteppedLab {
  private session: Session | undefined;
  private replies: Reply[] = [];
  private clockMs = 0;
  private speed = 0;
  private hidden = false;
  private lingerMs = LINGER_MS;
  private nowMs = 0;
  private lastEffectMs = 0;
  /** The terminals in which a command is running, and not waiting for the learner. */
  private readonly busy = new Set<number>();
  /** The types of the events since the last input or advance. */
  private readonly seen = new Set<Event["type"]>();

  /** Set until the first prompt of a run that has no checkpoint yet. */
  private booting: { request: StartRequest; lines: Uint8Array[] } | undefined;
  /** Set while a status would only be a side effect of asking for the events. */
  private flushing = false;

  /**
   * Returns the replies to requests that a page has sent at once, and between which no time passes. A request to start
   * an exercise must include its spec.
   */
  receive(requests: readonly (Request | Control)[]): Reply[] {
    this.replies = [];
    for (const request of requests) {
      try {
        this.handle(request, request === requests.at(-1));
      } catch (error) {
        if (request.type === "advance" || request.type === "linger") {
          throw error;
        }
        this.replies.push({ type: "failed", during: request.type, text: (error as Error).message });
      }
    }
    const last = this.replies.findLast(({ type }) => type === "status");
    return this.replies.filter((reply) => reply.type !== "status" || reply.phase !== "running" || reply === last);
  }

  private handle(request: Request | Control, isLast: boolean): void {
    if (request.type === "input" || request.type === "start") {
      this.seen.clear();
    }
    if (request.type === "linger") {
      this.lingerMs = request.ms;
    } else if (request.type === "advance") {
      this.advance(request);
    } else if (request.type === "start") {
      this.start(request);
    } else if (request.type !== "load" && request.type !== "checkpoint" && request.type !== "prepare") {
      this.hidden = request.type === "visibility" ? request.hidden : this.hidden;
      if (this.session !== undefined) {
        forward(this.session, request);
      }
      if (request.type === "input" || request.type === "pace") {
        this.lastEffectMs = this.nowMs;
      }
    }
    if (request.type !== "linger" && request.type !== "advance" && request.type !== "checkpoint") {
      this.run(() => isLast && (request.type === "extend" || this.isActive()));
    }
  }

  private start(request: StartRequest): void {
    const { exercise, lab } = request;
    const post = (reply: Reply) => this.hear(reply);
    this.busy.clear();
    this.nowMs = this.lastEffectMs = 0;
    const boot = findBoot(request);
    this.booting = boot === undefined && request.recording === undefined ? { request, lines: [] } : undefined;
    const onLines = (lines: Uint8Array) => this.booting?.lines.push(lines);
    const options = { ...optionsOf(request), module: labByHash(lab.sha256), post, clock: () => this.clockMs, onLines };
    this.session = new Session(options, boot);
    const first = exercise && !boot ? ({ type: "exercise", ...exercise } as Input) : undefined;
    begin(this.session, request, first, this.hidden);
  }

  private advance(request: Extract<Control, { type: "advance" }>): void {
    const endMs = this.nowMs + ("ms" in request ? request.ms : ADVANCE_LIMIT_MS);
    const arrived = () => ("until" in request ? this.seen.has(request.until) : this.nowMs >= endMs);
    this.run(() => !arrived() && this.nowMs < endMs);
    if (!arrived()) {
      throw new Error(`${JSON.stringify(request)} ended at ${this.nowMs} ms, in phase ${this.session?.phase}`);
    }
    this.seen.clear();
  }

  private isActive(): boolean {
    return this.nowMs - this.lastEffectMs < (this.busy.size > 0 ? COMMAND_LIMIT_MS : Math.max(this.lingerMs, 1));
  }

  /** Completes a boot or a replay, and then lets time pass as long as it is wanted and the session is playing. */
  private run(wanted: () => boolean): void {
    const { session } = this;
    while (session !== undefined && session.wait() !== undefined && (session.phase !== "running" || wanted())) {
      this.clockMs += STEP_MS / Math.max(this.speed, 1);
      session.slice(); // the clock does not move during a slice, so the slice is never cut short
      this.flushing = true;
      session.visibility(this.hidden); // posts the events, which a slice does only once per frame
      this.flushing = false;
      if (this.booting !== undefined && session.canSave) {
        saveBoot(this.booting.request, session, this.booting.lines);
        this.booting = undefined;
      }
    }
  }

  private hear(reply: Reply): void {
    if (!this.flushing || reply.type !== "status" || reply.phase === "running") {
      this.replies.push(reply);
    }
    if (reply.type === "status") {
      this.speed = reply.speed;
      this.nowMs = reply.now / 1000;
    }
    for (const event of reply.type === "events" ? reply.events : []) {
      this.seen.add(event.type);
      if (event.type === "command" || event.type === "stdin") {
        this.busy.add(event.session);
      } else if (event.type === "prompt" || event.type === "read" || (event.type === "edit" && event.what)) {
        this.busy.delete(event.session);
      }
      if (EFFECTS.has(event.type)) {
        this.lastEffectMs = event.t / 1000;
      }
    }
  }
}
