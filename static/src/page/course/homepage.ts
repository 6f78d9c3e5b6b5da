/** Shows progress on the home page: the next step with its reason, the tracks, their modules and the course map. */

import { scoped } from "../class/member.ts";
import { historyOf } from "../oncall/history.ts";
import { dueOf, isAsked, itemsOf } from "../review/items.ts";
import { todayOf } from "../review/session.ts";
import { erasedAt, readSession, readStart } from "../review/stored.ts";
import { at } from "../site.ts";
import { read, readProgress } from "../storage.ts";
import { text } from "../strings/progress.ts";
import { element } from "./dialog.ts";
import { showMap, showProgressBar } from "./map.ts";
import { showModules } from "./modules.ts";
import { hasBegun, type Next, nextStep, onward, type Situation, type Unfinished } from "./next.ts";
import type { Outline } from "./outline.ts";
import { countOf, type Standing, standingOf } from "./standing.ts";
import { type Track, trackPage } from "./tracks.ts";
import { courseId } from "../runs/visitor.ts";
import { unfinishedOf } from "./unfinished.ts";

export function showProgress(outline: Outline): void {
  const now = Date.now();
  const progress = readProgress();
  const standing = standingOf(outline, progress);
  const situation: Situation = {
    now,
    track: read("track"),
    start: readStart(),
    unfinished: findUnfinished(outline, standing, now),
    review: todayOf(readSession(), itemsOf(outline, progress), now),
  };
  showNext(outline, standing, situation);
  for (const track of [...outline.tracks, undefined]) {
    showCard(outline, standing, situation, track);
  }
  showMap(outline, standing, onward(outline, standing, situation, undefined));
  const empty = !hasBegun(standing) && historyOf(progress).length === 0;
  document.getElementById("progress-export")?.toggleAttribute("hidden", empty);
}

function findUnfinished(outline: Outline, standing: Standing, now: number): Unfinished | null {
  try {
    return unfinishedOf(
      outline,
      standing,
      { shelf: localStorage, scoped, learner: courseId(), erased: erasedAt() },
      now,
    );
  } catch {
    return null; // the browser refuses storage
  }
}

function showNext(outline: Outline, standing: Standing, situation: Situation): void {
  const next = nextStep(outline, standing, situation);
  const button = document.getElementById("start");
  const [textContent, href] = linkOf(next, standing);
  Object.assign(button ?? {}, { textContent, href });
  // theme.ts makes the link select this track.
  button?.removeAttribute("data-track");
  if ("track" in next) {
    button?.setAttribute("data-track", next.track?.id ?? "");
  }

  const { exam, missed } = standing;
  const track = outline.tracks.find(({ id }) => id === situation.track);
  const sentences: (string | Node)[] = [reasonOf(next, standing, track)];
  if (exam?.passed === false && ["take-exam", "missed", "end", "next-track"].includes(next.is)) {
    sentences.push(" ", text.examFailed(exam.best, outline.pass ?? 0));
  }
  if (missed[0] !== undefined && next.is !== "review" && next.is !== "exam") {
    const due = dueOf(missed, situation.now);
    const words = due.length > 0 ? text.alsoDue(due) : text.comingBack(missed, missed[0].answer.due, situation.now);
    sentences.push(" ", Object.assign(element("a", "", words), { href: at("/review/") }));
  }
  document.getElementById("start-why")?.replaceChildren(...sentences);
  document.getElementById("start-quiz")?.toggleAttribute("hidden", next.is !== "start" || missed.length > 0);
}

/** Returns the label and the address of a step. */
function linkOf(next: Next, { exam }: Standing): [string, string] {
  switch (next.is) {
    case "exam":
      return [text.returnToExam, at("/exam/")];
    case "incident":
      return [text.returnToIncident, at("/on-call/")];
    case "review":
      return [next.begun ? text.continueReview : text.review, at("/review/")];
    case "start":
      return [text.start, next.track?.intro ? at(trackPage(next.track, "intro")) : next.link.url];
    case "exercise":
    case "lesson":
    case "continue":
      return [text.continueWith(next.link.title), next.link.url];
    case "next-track":
      return [text.nextTrack(next.track?.title), next.link.url];
    case "take-exam":
      return [exam === null ? text.takeExam : text.retakeExam, at("/exam/")];
    case "missed":
      return [text.reviewMissed(next.items.length), at("/review/")];
    case "end":
      return [next.complete ? text.complete : text.browse, at("/exercises/")];
  }
}

function reasonOf(next: Next, standing: Standing, followed: Track | undefined): string {
  switch (next.is) {
    case "exam":
      return text.whyExam(next.minutesLeft);
    case "incident":
      return text.whyIncident;
    case "exercise":
      return text.whyExercise;
    case "lesson":
      return text.whyLesson;
    case "review":
      return text.whyReview(next.due, next.due.some(isAsked));
    case "start":
      return text.whyStart(next.track?.title);
    case "continue":
      return text.whyContinue(next.track?.title, doneIn(next.track, standing));
    default:
      return followed !== undefined && standing.finishedEarlier.has(followed.id)
        ? text.whyFinishedEarlier(followed.title)
        : text.whyFinished(followed?.title);
  }
}

const doneIn = (track: Track | undefined, { steps, course }: Standing) =>
  track === undefined ? course : countOf(steps.get(track.id) ?? []);

/** Without a track, shows the card of the full course. */
function showCard(outline: Outline, standing: Standing, situation: Situation, track: Track | undefined): void {
  const card = document.getElementById(track === undefined ? "full-course" : `track-${track.id}`);
  const next = onward(outline, standing, situation, track);
  // Only the page's main button says "Start".
  const [label, href] = linkOf(next, standing);
  const textContent = next.is === "start" ? text.firstStep : label;
  Object.assign(card?.querySelector(".track-next") ?? {}, { textContent, href });
  const isCurrent = next.is !== "start" && situation.track === (track?.id ?? "");
  card?.classList.toggle("is-current", isCurrent);
  const count = doneIn(track, standing);
  if (standing.finishedEarlier.has(track?.id ?? "")) {
    showProgressBar(card, { done: count.of, of: count.of }, text.finishedEarlier(count));
  } else {
    showProgressBar(card, count);
  }
  if (track !== undefined) {
    const done = standing.steps.get(track.id) ?? [];
    const labels = document.querySelectorAll(`[data-track="${track.id}"] [data-step-done]`);
    labels.forEach((label, i) => {
      label.textContent = done[i] ? text.lessonStates.done : "";
    });
    showModules(track, done, isCurrent && "link" in next ? next.link : undefined);
  }
}
