/** Says what the evidence shows, and offers the ways back. It is in the dock, so the diagram keeps its size. */

import { useLayoutEffect, useRef } from "preact/hooks";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import { BranchButton } from "../timeline/lookback.tsx";

/** Takes the focus, until a panel moves that to a log line or a chart. */
export function EvidenceCaption({ lab, wentOn }: { lab: Lab; wentOn: (typing?: boolean) => void }) {
  const { evidence, back, text } = lab.spotlight.value ?? {};
  const caption = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => caption.current?.focus(), [evidence]);
  if (evidence === undefined || text === "") {
    return null; // a walkthrough has no text here, because it has its own panel
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (/^[\w./]$/.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) {
      lab.leaveEvidence();
      wentOn(true); // the character follows the focus into the terminal
    }
    backOnEscape(lab, event);
  };
  return (
    <div class="why-caption" role="status" onKeyDown={onKeyDown}>
      <p tabIndex={-1} ref={caption}>
        {text}
      </p>
      <button type="button" class="button is-small is-main" onClick={() => lab.leaveEvidence()}>
        {strings.toNow}
      </button>
      {back && (
        <button type="button" class="button is-small" onClick={back}>
          {strings.backToExplanation}
        </button>
      )}
      {!lab.live.value && <BranchButton lab={lab} wentOn={wentOn} />}
    </div>
  );
}

/** Handles a key on the evidence or its caption. */
export function backOnEscape(lab: Lab, event: KeyboardEvent): void {
  const back = lab.spotlight.value?.back;
  if (event.key === "Escape" && back !== undefined) {
    event.preventDefault();
    back();
  }
}
