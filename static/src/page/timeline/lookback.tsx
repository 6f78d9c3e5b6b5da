/** What one can do about time beyond play and pause: run until something, come back to now, branch, change between runs, see what is pointed at. */

import { UNTILS, type Until } from "../../core/until.ts";
import type { Lab } from "../lab.ts";
import { hasOtherRuns, type RunsHost, RunsList } from "../runs/list.tsx";
import type { Spotlight } from "../runs/view.ts";
import { strings } from "../strings.ts";
import { askCondition } from "./untilform.ts";

const CONDITION = "condition";

/** RunUntil is a list of things to wait for; choosing one runs. */
export function RunUntil({ lab, off }: { lab: Lab; off: boolean }) {
  return (
    <select
      class="until"
      disabled={off}
      aria-label={strings.runUntilLabel}
      value=""
      onChange={(event) => {
        const until = event.currentTarget.value;
        event.currentTarget.value = "";
        if (until === CONDITION) {
          askCondition(lab);
        } else {
          lab.runUntil(until as Until);
        }
      }}
    >
      <option value="">{strings.runUntil}</option>
      {UNTILS.map((until) => (
        <option key={until} value={until}>
          {strings.untils[until]}
        </option>
      ))}
      <option value={CONDITION}>{strings.untilCondition}</option>
    </select>
  );
}

/** LookBack is the bar over the time controls while an earlier instant is shown, while there are other runs, or while an earlier release's lab runs. */
export function LookBack({ host, wentOn }: { host: RunsHost; wentOn: () => void }) {
  const { lab } = host;
  const evidence = lab.spotlight.value?.evidence !== undefined; // it has its own caption and buttons
  const unsettled = lab.runs.preview.value !== null && lab.runs.awaited.value; // the viewer has not chosen this instant
  const back = !lab.live.value && !evidence && !unsettled;
  const hasRuns = hasOtherRuns(host) && lab.following.value === null;
  const spotlight = evidence ? null : lab.spotlight.value;
  const archive = lab.archive.value;
  const made = lab.runs.made.value;
  const wordy = spotlight !== null || archive !== null || made !== null;
  if (!back && !wordy && !hasRuns) {
    return null;
  }
  // The list of runs waits until the rewind ends, because another row would take the diagram's room.
  const listsRuns = hasRuns && (wordy || !back);
  return (
    <div class={`lookback${back ? " is-back" : ""}${wordy ? "" : " is-short"}`}>
      {spotlight === null ? null : <Caption lab={lab} spotlight={spotlight} />}
      {archive === null ? null : (
        <p class="lookback-why">
          {strings.archiveTitle(archive.lab.slice(0, 8))}
          <button type="button" class="button is-small" onClick={() => lab.runs.restart()}>
            {strings.archiveLeave}
          </button>
        </p>
      )}
      {back ? (
        <>
          <span class="lookback-title">{strings.lookingBack}</span>
          <button type="button" class="button is-small is-main" onClick={() => lab.toNow()}>
            {strings.toNow}
          </button>
          <BranchButton lab={lab} wentOn={wentOn} />
        </>
      ) : null}
      {listsRuns ? <RunsList host={host} /> : null}
      {made === null ? null : <span class="lookback-made">{strings.madeWith(made)}</span>}
    </div>
  );
}

/** Says what is highlighted. */
function Caption({ lab, spotlight }: { lab: Lab; spotlight: Spotlight }) {
  return (
    <p class="lookback-why" role="status">
      <span>{spotlight.text}</span>
      <button type="button" class="text-button" onClick={() => (lab.spotlight.value = null)}>
        {strings.spotlightClose}
      </button>
    </p>
  );
}

export function BranchButton({ lab, wentOn }: { lab: Lab; wentOn: () => void }) {
  return lab.archive.value !== null || lab.oneWay.value ? null : (
    <button type="button" class="button is-small lookback-branch" title={strings.branchHereTitle} onClick={() => goOn(lab, wentOn)}>
      {strings.branchHere}
    </button>
  );
}

function goOn(lab: Lab, wentOn: () => void): void {
  void lab.branch();
  wentOn();
}
