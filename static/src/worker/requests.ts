/** What the page's requests mean for a session. Downloads, storage and timers belong to lab.worker.ts. */

import type { Request, StartRequest } from "../core/protocol.ts";
import type { Input } from "../core/recording.ts";
import type { Session, SessionOptions } from "./session.ts";

/** A request about the session that is already running. */
export type SessionRequest = Exclude<Request, { type: "start" | "load" | "checkpoint" | "prepare" }>;

/** Returns the options of the session that a request starts. A recording overrides the request's own cluster. */
export function optionsOf(request: StartRequest): Omit<SessionOptions, "module" | "post" | "clock"> {
  const { recording, lab, exercise } = request;
  const { world, seed } = recording ?? { world: request.world ?? { members: 3 }, seed: request.seed ?? 1 };
  return {
    lab: lab.sha256,
    epoch: lab.epoch,
    world,
    seed,
    exercise: recording?.exercise ?? (exercise && { id: exercise.id, sha256: exercise.sha256 }),
    speed: recording === undefined ? (request.speed ?? 1) : 0,
    hashed: request.hashed ?? false,
    turn: request.turn,
  };
}

/** Gives a new session its recording or, without one, the input that loads its exercise. */
export function begin(session: Session, request: StartRequest, exercise: Input | undefined, hidden: boolean): void {
  const { recording, untilTick, blocks } = request;
  if (recording !== undefined && blocks !== undefined) {
    session.playAndType(recording.inputs, recording.ticks, blocks);
  } else if (recording !== undefined) {
    session.play(recording.inputs, recording.ticks, untilTick ?? recording.ticks);
  } else if (exercise !== undefined) {
    session.exercise(exercise);
  }
  // This posts a status. Any earlier, that would be a pause, which the page takes for the end of the replay.
  session.visibility(hidden);
}

/** Passes a request on to a session, which posts the replies. */
export function forward(session: Session, request: SessionRequest): void {
  switch (request.type) {
    case "input":
      session.input(request.input);
      break;
    case "pace":
      session.pace(request.speed);
      break;
    case "step":
      if (request.by === "until") {
        session.runUntil(request.until);
      } else {
        session.step(request.by);
      }
      break;
    case "seek":
      session.forward(Math.floor(request.tick));
      break;
    case "extend":
      session.extend(request.inputs, request.tick, request.withinMs);
      break;
    case "release":
      session.release();
      break;
    case "export":
      session.export();
      break;
    case "visibility":
      session.visibility(request.hidden);
      break;
    default:
      request satisfies never;
  }
}
