/** The rules of an incident, and "Check my work". */

import { useLayoutEffect, useRef } from "preact/hooks";
import { strings } from "../strings.ts";
import type { Checklist } from "./checklist.ts";
import { withCode } from "./code.tsx";

function Lines({ lines }: { lines: readonly string[] }) {
  return (
    <ul class="feedback-lines">
      {lines.map((line) => (
        <li key={line}>{withCode(line)}</li>
      ))}
    </ul>
  );
}

export function Rules({ rules }: { rules: readonly string[] }) {
  return rules.length === 0 ? null : (
    <details class="steps-rules">
      <summary>{strings.rulesTitle}</summary>
      <Lines lines={rules} />
    </details>
  );
}

export function CheckButton({ list }: { list: Checklist }) {
  const button = useRef<HTMLButtonElement>(null);
  // A check that ends the exercise removes the button. Keyboard focus then moves to the result.
  useLayoutEffect(() => {
    const element = button.current;
    return () => {
      if (document.activeElement === element) {
        // The result of somebody else's run has no next step.
        const find = (selector: string) => document.querySelector<HTMLElement>(selector);
        queueMicrotask(() => (find(".moment .is-main, #message") ?? find(".moment button"))?.focus());
      }
    };
  }, []);
  return (
    <button
      ref={button}
      type="button"
      class="button is-small"
      aria-label={strings.checkWork}
      onClick={() => list.check()}
    >
      <span class="check-label">{strings.checkWork}</span>
      <span class="check-label-short">{strings.checkWorkShort}</span>
    </button>
  );
}
