/** Tells a screen reader why the current goal is not met. */

import type { Lab } from "../lab.ts";
import { plainText } from "./code.tsx";
import { sentence } from "./message.ts";

/** Longer than the grader takes to notice a change, so that a passing state such as an election is not spoken. */
const SETTLE_MS = 1500;

/** Adds a live region after `announcer`. In one region, feedback and the cluster's news would replace each other. */
export function feedbackRegion(announcer: HTMLElement): HTMLElement {
  const region = document.createElement("div");
  region.id = "spoken-feedback";
  region.className = announcer.className;
  region.setAttribute("aria-live", "polite");
  announcer.after(region);
  return region;
}

/**
 * Writes the feedback into `region` once it has stopped changing, and removes it when it no longer applies. Feedback
 * that contains a counter never stops changing, so it is spoken once after each command.
 */
export function announceFeedback(lab: Lab, region: HTMLElement): void {
  let current = "";
  let settled: ReturnType<typeof setTimeout> | undefined;
  let afterCommand: ReturnType<typeof setTimeout> | undefined;
  const say = (): void => {
    const text = current === "" ? "" : sentence(plainText(current));
    if (region.textContent !== text) {
      region.textContent = text;
    }
  };
  lab.onReset(() => {
    current = "";
    say();
  });
  lab.onEvent((event) => {
    if (event.type === "command" || event.type === "echo") {
      clearTimeout(afterCommand);
      afterCommand = setTimeout(say, 2 * SETTLE_MS);
    }
    const next = feedbackOf(lab);
    if (next !== current) {
      current = next;
      region.textContent = "";
      clearTimeout(settled);
      settled = setTimeout(say, SETTLE_MS);
    }
  });
}

/** Returns "" if there is nothing to say. The announcer speaks broken rules, checks and results. */
function feedbackOf({ state: { exercise: run }, concealed }: Lab): string {
  if (concealed.value || !run?.attempted || run.feedback?.about !== "step") {
    return "";
  }
  return run.feedback.text;
}
