/** Joins the blocks and predictions of a lesson's page to its lab. */

import { SESSION } from "../../core/attempt.ts";
import type { LabConfig } from "../config.ts";
import { bindPredictions } from "../course/predict.tsx";
import { keepActivity } from "../storage.ts";
import { when } from "../when.ts";
import { bindNotice } from "./notice.tsx";
import { bindPlace, showReached } from "./place.ts";
import { prepareWhileReading } from "./preparation.ts";
import { type Host, Steps } from "./steps.ts";

/** `returning` is true after a reload or the Back button. */
export function bindSteps(lesson: string, config: LabConfig, host: Host, returning: boolean): Steps {
  const steps = new Steps(config, host);
  for (const step of steps.all) {
    bindNotice(steps, step);
  }
  bindPredictions(lesson, steps);
  noteFirstCommand(lesson, host);
  // Without machines, restoring any step takes less time than loading the page.
  if (config.world.topology !== undefined && steps.all.length > 1) {
    prepareWhileReading(host.lab, () => (host.downloading ? null : steps.routeTo(steps.all.length - 1)));
  }
  const text = document.getElementById("text") as HTMLElement;
  const placed = bindPlace(text, returning);
  const { arriving } = host.lab;
  // The run of an earlier visit takes a moment to arrive, and a reader who has scrolled since must not be moved.
  void when(() => !arriving.value).then(() => showReached(steps, !placed && !location.hash && text.scrollTop === 0));
  return steps;
}

/** A replayed command does not count: it may be from someone else's link. */
function noteFirstCommand(lesson: string, { lab }: Host): void {
  let noted = false;
  lab.onEvent((event) => {
    if (!noted && event.type === "command" && event.session === SESSION && !lab.runs.retold) {
      noted = true;
      keepActivity(lesson, "command");
    }
  });
}
