/** The lines over the time controls for somebody who comes back: the run is as it was left, and whose lab it is. */

import { workshopLabMissing } from "../class/labs.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import type { Keeper } from "./keeper.ts";

/** What the page does for somebody who comes back. */
export interface Returning {
  readonly received: Keeper["received"];
  goOn(): void;
  /** Null if the page has its own button for that. */
  readonly startOver: (() => void) | null;
}

export function Welcome({ lab, returning }: { lab: Lab; returning: Returning }) {
  return (
    <>
      <MissingLab lab={lab} />
      <SavedRun lab={lab} returning={returning} />
    </>
  );
}

function MissingLab({ lab }: { lab: Lab }) {
  const blocked = lab.runs.labMissing.value;
  if (!blocked && !workshopLabMissing.value) {
    return null;
  }
  return (
    <div class="lookback">
      <p class="lookback-words" role="alert">
        {blocked ? strings.runLabMissing : strings.workshopLabMissing}
      </p>
      {blocked ? null : (
        <button type="button" class="button is-small is-quiet" onClick={() => (workshopLabMissing.value = false)}>
          {strings.labMissingDismiss}
        </button>
      )}
    </div>
  );
}

function SavedRun({ lab, returning }: { lab: Lab; returning: Returning }) {
  const { startOver } = returning;
  const failed = lab.health.value.is === "failed";
  if (!lab.pace.returned.value || (lab.arriving.value && !failed)) {
    return null;
  }
  // The result of an exercise, and the bar of somebody else's run, each have their own next action.
  if (!failed && (lab.watched().exercise?.verdict || returning.received.value !== null)) {
    return null;
  }
  return (
    <div class="lookback is-back">
      <p class="lookback-words" role="status">
        {failed ? strings.returnedLater : strings.returnedTo(lab.watched().exercise?.title ?? "")}
      </p>
      {failed ? null : (
        <button type="button" class="button is-small is-main" onClick={() => returning.goOn()}>
          {strings.goOn}
        </button>
      )}
      {startOver !== null && (
        <button type="button" class="button is-small" onClick={startOver}>
          {strings.startOver}
        </button>
      )}
    </div>
  );
}
