/** Says that the page shows somebody else's run, and what that run's task was. */

import type { Lab } from "../lab.ts";
import { withCode } from "../panels/code.tsx";
import { stopwatch, strings } from "../strings.ts";
import type { Keeper } from "./keeper.ts";
import type { Preview } from "./preview.ts";

interface Props {
  readonly lab: Lab;
  readonly received: Keeper["received"];
  /** Returns to the learner's own run. */
  leave(): void;
  /** The ID of the exercise whose task the page displays anyway. */
  readonly displayed: string | undefined;
}

export function SharedRun({ lab, received, leave, displayed }: Props) {
  const from = received.value?.from;
  const preview = lab.runs.preview.value;
  if (from === undefined && preview === null) {
    return null;
  }
  const { exercise } = lab.watched();
  return (
    <div class="lookback shared-run">
      <p class="lookback-words" role="status">
        {preview === null ? from && strings.receivedRun(from, exercise?.title ?? "") : statusOf(preview)}
      </p>
      {preview !== null && <Simulated lab={lab} end={preview.end} />}
      <button type="button" class="button is-small" onClick={leave}>
        {strings.sharedLeave}
      </button>
      {exercise !== null && exercise.id !== displayed && (
        <details>
          <summary>{strings.steps}</summary>
          <ol>
            {exercise.steps.map(({ id, title, state }) => (
              <li key={id}>
                {withCode(title)} ({strings.stepStates[state]})
              </li>
            ))}
          </ol>
        </details>
      )}
    </div>
  );
}

function statusOf(preview: Preview): string {
  const destination = preview.destination.value;
  if (destination === null) {
    return strings.simulatingRest;
  }
  return strings.simulatingTo(destination === Infinity ? "" : stopwatch(destination));
}

function Simulated({ lab, end }: { lab: Lab; end: number }) {
  return <progress aria-label={strings.simulated} value={lab.end.value} max={end} />;
}
