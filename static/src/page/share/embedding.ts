/**
 * The lab in somebody else's page: the line that puts it there, and what it
 * tells the page around it. It tells by postMessage what happened and nothing
 * that is the learner's; it takes no messages.
 */

import type { Recording } from "../../core/recording.ts";
import { isProgramRun } from "../../core/spec.ts";
import type { Verdict } from "../../core/state.ts";
import { copier } from "../copying.ts";
import { element } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import { at, packaged } from "../site.ts";
import { strings } from "../strings.ts";

/** What the page around an embedded lab hears. Fields may be added, and none will go. */
export type Told =
  | { readonly source: "quorumlab"; readonly type: "ready" }
  | { readonly source: "quorumlab"; readonly type: "step"; readonly exercise: string; readonly step: string; readonly title: string; readonly state: "passed" | "failed" }
  | {
      readonly source: "quorumlab";
      readonly type: "verdict";
      readonly exercise: string;
      readonly passed: boolean;
      readonly points: number;
      readonly of: number;
      readonly seconds: number;
    };

const source = "quorumlab";

function tell(told: Told): void {
  if (parent !== window && document.body.classList.contains("is-embed")) {
    parent.postMessage(told, "*");
  }
}

/** Tells the page around this one, if there is one, how an exercise has ended. */
export function tellVerdict(exercise: string, { passed, points, of, seconds }: Verdict): void {
  tell({ source, type: "verdict", exercise, passed, points, of, seconds });
}

/** tellAround tells the page around this one, if there is one, how the exercise goes. */
export function tellAround(lab: Lab): void {
  lab.onNews((event, { exercise }) => {
    if (event.type === "ready") {
      tell({ source, type: "ready" });
    }
    if (exercise === null) {
      return;
    }
    if (event.type === "step" && (event.state === "passed" || event.state === "failed")) {
      const step = exercise.steps.find(({ id }) => id === event.step);
      tell({ source, type: "step", exercise: exercise.id, step: event.step ?? "", title: step?.title ?? "", state: event.state });
    }
    if (event.type === "verdict" && exercise.verdict !== null && !isProgramRun(lab.journal.recording())) {
      tellVerdict(exercise.id, exercise.verdict);
    }
  });
}

/** embedPart offers the lines for a page of one's own: the lesson's lab, the exercise, this very run. */
export function embedPart(place: { readonly lesson?: string }, recording: Recording, fragment: string): HTMLElement {
  const part = element("details", "share-report");
  part.hidden = packaged; // a package has no pages to embed
  part.append(element("summary", "", strings.embed), element("p", "", strings.embedText));
  const base = (path: string): string => new URL(at(`/embed/${path}/`), location.href).href;
  const lesson = place.lesson === undefined || place.lesson.startsWith("embed-") ? "lab" : `lessons/${place.lesson}`;
  const choices: [string, string][] = [[place.lesson === undefined ? strings.embedLab : strings.embedLesson, base(lesson)]];
  if (recording.exercise !== undefined) {
    choices.push([strings.embedExercise, base(`exercises/${recording.exercise.id}`)]);
  }
  if (fragment !== "") {
    choices.push([strings.embedRun, base("lab") + fragment]);
  }
  for (const [name, address] of choices) {
    const line = `<iframe src="${address}" title="Quorum Lab" width="100%" height="640" allow="clipboard-write; fullscreen"></iframe>`;
    const field = element("input", "share-field");
    field.readOnly = true;
    field.value = line;
    field.setAttribute("aria-label", name);
    field.addEventListener("focus", () => field.select());
    const row = element("div", "share-embed");
    row.append(copier(name, line, field, "is-small"), field);
    part.append(row);
  }
  return part;
}
