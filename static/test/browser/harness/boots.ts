/**
 * Checkpoints of the clusters that this process has booted, at their first prompt. As in the real Worker, a later run of
 * the same cluster starts there and has the same events. A Kubernetes cluster takes seconds to boot.
 */

import { joined } from "../../../src/core/globals.ts";
import type { StartRequest } from "../../../src/core/protocol.ts";
import { optionsOf } from "../../../src/worker/requests.ts";
import type { Session, Start } from "../../../src/worker/session.ts";

/** A checkpoint takes up to 50 MB. */
const MAX_BOOTS = 12;

/** The most recently used one is last. */
const boots = new Map<string, { ticks: number; start: Start }>();

function keyOf(request: StartRequest): string {
  const { lab, epoch, world, seed, exercise } = optionsOf(request);
  return JSON.stringify([lab, epoch, Object.entries(world).sort(), seed, exercise?.sha256]);
}

/** Returns a checkpoint that the requested run passes. It includes the input that loads the exercise. */
export function findBoot(request: StartRequest): Start | undefined {
  const key = keyOf(request);
  const boot = boots.get(key);
  if (boot === undefined) {
    return undefined;
  }
  boots.delete(key);
  boots.set(key, boot);
  const { recording, untilTick = Infinity } = request;
  if (recording === undefined) {
    return boot.start;
  }
  const earlyInputs = recording.inputs.filter(([tick]) => tick < boot.ticks);
  const passes = earlyInputs.length === boot.start.inputs?.length && Math.min(recording.ticks, untilTick) > boot.ticks;
  return passes ? boot.start : undefined;
}

/** Saves a session that has just booted, unless it has had other inputs than its exercise. */
export function saveBoot(request: StartRequest, session: Session, lines: Uint8Array[]): void {
  const { inputs, exercise } = session.recording();
  if (inputs.length !== (exercise === undefined ? 0 : 1)) {
    return;
  }
  const state = session.state(); // adds the last events to `lines`
  boots.set(keyOf(request), { ticks: session.ticks, start: { state, events: joined(lines), inputs } });
  for (const key of [...boots.keys()].slice(0, -MAX_BOOTS)) {
    boots.delete(key);
  }
}
