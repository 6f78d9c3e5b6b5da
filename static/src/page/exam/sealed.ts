/** Keeps the grader's word from the page while an exam goes on, and from it the marks of the exam. */

import type { Event } from "../../core/event.ts";
import { Grace } from "../../core/grace.ts";
import { fold } from "../../core/projection.ts";
import { emptyState, type ExerciseView } from "../../core/state.ts";
import type { Reply, Request } from "../../core/protocol.ts";
import type { Transport } from "../transport.ts";

const grader: ReadonlySet<Event["type"]> = new Set<Event["type"]>(["step", "feedback", "violation", "check", "verdict"]);

/** Sealed is a Transport whose page does not hear what the grader says of steps, unless it is open. */
export class Sealed implements Transport {
  open = true;
  /** Follows the simulation directly: the page's history lags behind it. */
  grace = new Grace();
  private state = emptyState();
  private seeking: { readonly tick: number; readonly resolve: () => void } | null = null;

  constructor(private readonly inner: Transport) {}

  /** attempt is how the exercise of the world that runs stands; null without one. It is that of the world's own time, which the picture may be behind. */
  get attempt(): ExerciseView | null {
    return this.state.exercise;
  }

  send(request: Request): void {
    this.inner.send(request);
  }

  listen(reply: (reply: Reply) => void, failed: (text: string) => void): void {
    this.inner.listen(
      (heard) => reply(this.take(heard)),
      (text) => {
        this.endSeek();
        failed(text);
      },
    );
  }

  /** Runs the simulation to a later tick at full speed. Resolves when it is there or cannot continue. */
  fastForward(tick: number): Promise<void> {
    return new Promise((resolve) => {
      this.seeking = { tick, resolve };
      this.send({ type: "seek", tick });
    });
  }

  private endSeek(): void {
    this.seeking?.resolve();
    this.seeking = null;
  }

  private take(reply: Reply): Reply {
    if (reply.type === "started") {
      this.state = emptyState();
      this.grace = new Grace();
    }
    const reached = reply.type === "status" && reply.tick >= (this.seeking?.tick ?? Infinity);
    if (reached || reply.type === "crash" || reply.type === "failed" || reply.type === "started") {
      this.endSeek();
    }
    if (reply.type !== "events" && reply.type !== "past") {
      return reply;
    }
    for (const event of reply.type === "events" ? reply.events : []) {
      if (event.type !== "verdict") {
        this.grace.observe(event); // a shorter grace period would tell the candidate that the task has passed
      }
      if (event.type === "exercise" || grader.has(event.type)) {
        fold(this.state, event);
      }
    }
    return this.open ? reply : { ...reply, events: reply.events.filter((event) => !grader.has(event.type)) };
  }
}
