/** Fetches staff's corrections of the learner's tasks, for the tasks' texts and for the messages on every page. */

import { signal } from "@preact/signals";
import { element } from "../course/dialog.ts";
import type { Announcement } from "../live/announcements.tsx";
import { live as text } from "../strings/live.ts";
import { request } from "./api.ts";
import { correctedTexts } from "./corrected.ts";

interface Notice {
  readonly id: string;
  readonly kind: "text" | "version" | "credit" | "omit";
  readonly step: boolean;
  readonly stepTitle?: string;
  readonly pool: boolean;
  readonly mayLower: boolean;
  readonly reason: string;
  readonly recent: boolean;
}

interface CorrectedTask {
  readonly title: string;
  readonly specs: readonly string[];
  readonly task: string;
  readonly notices: readonly Notice[];
}

export const recentCorrections = signal<readonly Announcement[]>([]);
let fetched = "";

/** Does nothing if the corrections are known for a revision. After a failure, the next call tries again. */
export async function refreshCorrections(revision: string): Promise<void> {
  if (revision === fetched) {
    return;
  }
  fetched = revision;
  const { body } = await request<{ tasks: readonly CorrectedTask[] }>("corrections");
  if (revision !== fetched) {
    return;
  }
  if (body === null) {
    fetched = "";
    return;
  }
  correctedTexts.value = new Map(
    body.tasks.flatMap(({ specs, task, notices }) => specs.map((spec) => [spec, callout(notices) + task])),
  );
  recentCorrections.value = body.tasks.flatMap(({ title, notices }) =>
    notices
      .filter(({ recent }) => recent)
      .map((notice) => ({ id: notice.id, title: text.correctionOf(title), message: describe(notice) })),
  );
}

function describe(notice: Notice): string {
  return `${effect(notice)} ${text.correctionReason(notice.reason)}`;
}

function effect({ kind, step, stepTitle, pool, mayLower }: Notice): string {
  if (step) {
    const name = stepTitle === undefined ? text.oneStep : text.namedStep(stepTitle.replaceAll("`", ""));
    if (kind === "credit") {
      return text.stepCredited(name);
    }
    return mayLower ? text.stepLeftOut(name) : text.stepOptional(name);
  }
  if (kind === "omit" && pool) {
    return mayLower ? text.drawLeftOut : text.drawOptional;
  }
  return text.corrected[kind];
}

/** Returns a task's notices folded into one line, because a recent one is also shown in full as a message. */
function callout(notices: readonly Notice[]): string {
  if (notices.length === 0) {
    return "";
  }
  const box = element("details", "callout warning corrections");
  box.append(
    element("summary", "callout-title", text.corrections(notices.length)),
    ...notices.map((notice) => element("p", "user-text", describe(notice))),
  );
  return box.outerHTML;
}
