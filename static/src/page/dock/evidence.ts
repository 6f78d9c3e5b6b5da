/** Lets a panel bring the element that an explanation cites into view. */

import { useEffect, useMemo } from "preact/hooks";
import type { Lab } from "../lab.ts";
import { backOnEscape } from "../why/caption.tsx";

export interface EvidenceProps {
  readonly ref: (element: HTMLElement | null) => void;
  readonly tabIndex: -1;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** Returns the props for the cited element. It gets the focus once for each piece of evidence. */
export function useEvidence(lab: Lab): EvidenceProps {
  const evidence = lab.spotlight.value?.evidence;
  const target = useMemo<{ element: HTMLElement | null }>(() => ({ element: null }), [evidence]);
  useEffect(() => {
    if (target.element !== null) {
      target.element.scrollIntoView({ block: "nearest" });
      target.element.focus({ preventScroll: true });
    }
  }, [target]);
  const ref = (element: HTMLElement | null): void => {
    target.element = element ?? target.element;
  };
  return { ref, tabIndex: -1, onKeyDown: (event) => backOnEscape(lab, event) };
}
