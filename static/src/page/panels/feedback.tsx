/** The rules of an exercise, "Check my work" and the status of the final check. */

import { useLayoutEffect, useRef } from "preact/hooks";
import type { CheckResult } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { stopwatch, strings } from "../strings.ts";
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

/** The list unfolds when one of its rules is broken. */
export function Rules({ rules, broken = false }: { rules: readonly string[]; broken?: boolean }) {
  return rules.length === 0 ? null : (
    <details class="steps-rules" open={broken}>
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
        queueMicrotask(() => document.querySelector<HTMLElement>(".moment .link-button, #steps-button")?.focus());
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

/** The announcer reads the result aloud, so this is not a live region. */
export function CheckReport({ at, unmet, why, rebooting, outdated }: CheckResult) {
  const report = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    report.current?.parentElement?.scrollTo(0, 0);
  }, [at]);
  const summary = rebooting ? strings.checkRebooting : strings.checkSummary(unmet.length);
  return (
    <div ref={report} class={`check-result${outdated ? " is-outdated" : ""}`}>
      <p>
        <strong>{outdated ? strings.checkOutdated : summary}</strong>
        <span class="figure">{stopwatch(at)}</span>
      </p>
      {rebooting ? null : <Lines lines={unmet} />}
      {why ? <div>{withCode(why)}</div> : null}
    </div>
  );
}

/** Says what the final check is waiting for. */
export function finalCheckStatus(lab: Lab): string {
  return lab.live.value && !lab.playing.value ? strings.finalCheckPaused : strings.finalCheckPending;
}
