/** Says that the page shows somebody else's run, and what that run's task was. */

import type { ReadonlySignal } from "@preact/signals";
import type { Lab } from "../lab.ts";
import { withCode } from "../panels/code.tsx";
import { strings } from "../strings.ts";

interface Props {
  readonly lab: Lab;
  readonly shown: ReadonlySignal<boolean>;
  /** The ID of the exercise whose task the page displays anyway. */
  readonly displayed: string | undefined;
}

export function SharedRun({ lab, shown, displayed }: Props) {
  if (!shown.value) {
    return null;
  }
  const { exercise } = lab.watched();
  return (
    <div class="lookback shared-run">
      <p class="lookback-words" role="status">
        {strings.sharedRun(exercise?.title ?? "")}
      </p>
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

/** Opens the page again without the run, which returns to the learner's own. */
function leave(): void {
  const address = new URL(location.href);
  address.hash = "";
  address.searchParams.delete("watch");
  location.replace(address);
}
