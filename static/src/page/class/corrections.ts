/** Fetches staff's corrections of the learner's tasks, for the tasks' texts and for the messages on every page. */

import { signal } from "@preact/signals";
import { element } from "../course/dialog.ts";
import type { Announcement } from "../live/announcements.tsx";
import { live as text } from "../strings/live.ts";
import { request } from "./api.ts";
import { correctedTexts, regradedIn, regradedSpecs } from "./corrected.ts";

interface Withdrawal {
  readonly id: string;
  readonly kind: "text" | "version" | "credit" | "omit";
  readonly step: boolean;
  readonly stepTitle?: string;
  readonly pool: boolean;
  readonly mayLower: boolean;
  readonly pointsChanged?: boolean;
  readonly sent: string;
  readonly recent: boolean;
}

interface Notice extends Withdrawal {
  readonly reason: string;
}

interface CorrectedTask {
  readonly title: string;
  readonly specs: readonly string[];
  readonly spec: string;
  readonly task: string;
  readonly notices: readonly Notice[];
  readonly withdrawn: readonly Withdrawal[];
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
    body.tasks.flatMap((task) => task.specs.map((spec) => [spec, callout(task) + task.task])),
  );
  regradedSpecs.value = new Set(body.tasks.flatMap(regradedIn));
  recentCorrections.value = body.tasks.flatMap(messagesOf).filter(({ recent }) => recent);
}

function messagesOf({ title, notices, withdrawn }: CorrectedTask): (Announcement & { recent: boolean })[] {
  return [
    ...notices.map((one) => ({ ...one, title: text.correctionOf(title), message: describe(one) })),
    ...withdrawn.map((one) => ({ ...one, title: text.withdrawalOf(title), message: describeWithdrawal(one) })),
  ];
}

function describe(notice: Notice): string {
  return `${effect(notice)} ${text.correctionReason(notice.reason)}`;
}

function describeWithdrawal({ kind, step, stepTitle, pointsChanged }: Withdrawal): string {
  const what = text.withdrawn[kind](step ? stepName(stepTitle) : text.thisTask);
  return pointsChanged ? `${what} ${text.pointsChanged}` : what;
}

function stepName(title: string | undefined): string {
  return title === undefined ? text.oneStep : text.namedStep(title.replaceAll("`", ""));
}

function effect({ kind, step, stepTitle, pool, mayLower }: Notice): string {
  if (step) {
    const name = stepName(stepTitle);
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
function callout(task: CorrectedTask): string {
  const messages = messagesOf(task);
  if (messages.length === 0) {
    return "";
  }
  const box = element("details", "callout warning corrections");
  box.append(
    element("summary", "callout-title", text.corrections(task.notices.length, task.withdrawn.length)),
    ...messages.map(({ message }) => element("p", "user-text", message)),
  );
  return box.outerHTML;
}
