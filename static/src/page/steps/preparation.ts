/** Lets the Worker prepare a lesson's later steps whenever the learner is only reading. */

import { SESSION } from "../../core/attempt.ts";
import type { Route } from "../../core/steps/position.ts";
import { hasPowerToSpare } from "../device.ts";
import type { Lab } from "../lab.ts";

const CHECK_MS = 1000;
/** A learner who enters commands more often than this is not reading. */
const QUIET_CHECKS = 3;

/** `route` returns the route to the lesson's last step, or null while the lab is being downloaded. */
export function prepareWhileReading(lab: Lab, route: () => Route | null): void {
  let quietChecks = 0;
  let preparing = false;

  const stop = (): void => {
    quietChecks = 0;
    if (preparing) {
      preparing = false;
      lab.tell({ type: "prepare", route: null });
    }
  };

  const check = async (): Promise<void> => {
    const allowed = isQuiet(lab) && (await hasPowerToSpare());
    if (!allowed || !isQuiet(lab)) {
      stop();
    } else if (++quietChecks >= QUIET_CHECKS && !preparing) {
      const wanted = route();
      if (wanted !== null && wanted.blocks.length > 0) {
        preparing = true;
        lab.tell({ type: "prepare", route: wanted });
      }
    }
  };

  lab.onJournal((entered) => entered && stop());
  lab.arriving.subscribe((arriving) => arriving && stop());
  setInterval(check, CHECK_MS);
}

/** Reports whether the page is visible, and its own simulation has little to do. */
function isQuiet(lab: Lab): boolean {
  const running = lab.health.value.is === "running" && !lab.arriving.value && lab.following.value === null;
  const busy = lab.typingBlock || lab.state.sessions.get(SESSION)?.busy === true;
  const fast = lab.pace.rushing || (lab.playing.value && lab.pace.speed.value > 1);
  return running && !busy && !fast && !document.hidden;
}
