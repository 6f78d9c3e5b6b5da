/** The lines over the time controls for somebody who comes back: the run is as it was left, or a finished one is kept; and whose lab it is. */

import type { Signal } from "@preact/signals";
import { workshopLabMissing } from "../class/labs.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import type { Found } from "./keeper.ts";

/** What the page does for somebody who comes back. */
export interface Returning {
  /** A finished run that was kept, while it is offered. */
  readonly offered: Signal<Found | null>;
  /** Shows the run that is offered. */
  openOffered(): void;
  goOn(): void;
  startOver(): void;
  focusTerminal(): void;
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
  const { offered } = returning;
  const failed = lab.health.value.is === "failed";
  if (lab.pace.returned.value && !failed && lab.watched().exercise?.verdict?.passed === false) {
    return null; // the exercise's message has the result and the way out
  }
  if (lab.pace.returned.value && (failed || !lab.arriving.value)) {
    return (
      <div class="lookback is-back">
        <p class="lookback-words" role="status">
          {failed ? strings.returnedLater : <WhereOne lab={lab} />}
        </p>
        {failed ? null : (
          <button type="button" class="button is-small is-main" onClick={() => returning.goOn()}>
            {strings.goOn}
          </button>
        )}
        <button type="button" class="button is-small" onClick={() => returning.startOver()}>
          {strings.startOver}
        </button>
      </div>
    );
  }
  if (offered.value === null) {
    return null;
  }
  return (
    <div class="lookback">
      <p class="lookback-words">{strings.lastRun(titleOf(offered.value))}</p>
      <button type="button" class="button is-small" onClick={() => returning.openOffered()}>
        {strings.goOn}
      </button>
      <button type="button" class="button is-small is-quiet" onClick={() => (offered.value = null)}>
        {strings.lastRunClose}
      </button>
    </div>
  );
}

function WhereOne({ lab }: { lab: Lab }) {
  const { exercise } = lab.watched();
  return <>{exercise !== null && exercise.verdict !== null ? strings.returnedToEnd(exercise.title) : strings.returnedTo(exercise?.title ?? "")}</>;
}

/** titleOf is that of the run's exercise, which its recording has with it. */
function titleOf({ kept }: Found): string {
  const entered = kept.run.recording.inputs.find(([, input]) => input.type === "exercise")?.[1];
  const spec = entered?.type === "exercise" ? (entered.spec as { readonly title?: unknown }) : null;
  return typeof spec?.title === "string" ? spec.title : "";
}
