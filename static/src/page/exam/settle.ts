/** Gives the cluster of an exam task its grace period. The time is recorded, so a replay earns the same points. */

import { TICKS_PER_SECOND } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";
import type { Sealed } from "./sealed.ts";

/** Lines that were typed ahead enter during a grace period and start another one, at most this many times. */
const MAX_ROUNDS = 100;

export function isRunning(lab: Lab): boolean {
  return lab.health.value.is === "running" && !lab.arriving.value;
}

/** Runs the simulation to the end of the grace period and leaves it paused. */
export async function settle(lab: Lab, seal: Sealed): Promise<void> {
  lab.toNow();
  for (let round = 0; round < MAX_ROUNDS && isRunning(lab); round++) {
    lab.step("tick"); // starts a command that was just entered, and flushes all events
    const recording = await lab.recording();
    let { ticks } = recording;
    // Advance one second at a time, because the end moves when a running command exits.
    for (;;) {
      lab.catchUp(); // when the terminal sees its prompt, it enters the next waiting line
      const end = seal.grace.endTick(recording);
      if (ticks >= end || lab.pace.held.value || !isRunning(lab)) {
        break;
      }
      ticks = Math.min(end, ticks + TICKS_PER_SECOND);
      await seal.fastForward(ticks);
    }
    if (!lab.pace.held.value) {
      return;
    }
  }
}
