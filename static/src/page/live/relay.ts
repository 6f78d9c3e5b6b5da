/** Shows the cluster of `quorumlab up` from its events, without simulating it, once the recording is full. */

import type { Event } from "../../core/event.ts";
import type { Phase, Reply } from "../../core/protocol.ts";
import { type Recording, TICK_MICROS } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";

/** `Update` in server/operate/up. The server asks for a restart often enough to bound this page's memory. */
export interface Recent {
  readonly events: Event[];
  readonly now: number;
  readonly restart?: boolean;
  readonly horizon?: number;
}

/** A longer backlog, as after the tab was hidden, is not animated. */
const MAX_LAG_MICROS = 2_000_000;

/** Gives the lab the replies that its Worker would have sent for these events. */
export function relay(lab: Lab, begun: Recording, recent: Recent, confidential: boolean): void {
  const { events, now } = recent;
  const tick = Math.floor(now / TICK_MICROS);
  const status = (phase: Phase, speed: number): Reply => ({
    type: "status",
    phase,
    tick,
    now,
    speed,
    actual: speed,
    behind: false,
    ahead: 0,
    memoryBytes: 0,
  });
  if (!recent.restart) {
    lab.relay({ type: "events", events, tick, now });
    if (now - lab.playhead.now > MAX_LAG_MICROS) {
      lab.catchUp();
    }
    return;
  }
  lab.tell({ type: "release" });
  lab.runs.replay.begin(tick, { play: true, look: null }); // these events are not news
  lab.arriving.value = true;
  lab.relay({ type: "started", lab: begun.lab, world: begun.world, seed: begun.seed });
  lab.journal.confidential = confidential;
  lab.history.horizon = recent.horizon ?? 0;
  lab.relay({ type: "events", events, tick, now });
  lab.relay({ type: "ready", tick, now });
  lab.relay(status("paused", 0)); // ends the replay
  lab.relay(status("running", 1));
}
