/** Messages about progress and the next step, on the home and review pages. */

import type { Count } from "../course/standing.ts";
import type { Item } from "../review/items.ts";
import { startOfDay } from "../review/schedule.ts";
import { count, list } from "./grammar.ts";
import { inLocale } from "./locale.ts";

const KINDS = { question: "question", exam: "exam task", exercise: "exercise", incident: "incident" };

/** Such as "6 questions and 1 exercise". */
export function kinds(items: readonly Item[]): string {
  const counts = Object.entries(KINDS).map(
    ([kind, name]) => [items.filter((i) => i.kind === kind).length, name] as const,
  );
  return list(counts.filter(([n]) => n > 0).map(([n, name]) => count(n, name)));
}

/** Such as "in 3 days". */
export function when(time: number, now: number): string {
  const days = Math.round((startOfDay(time) - startOfDay(now)) / 86_400_000);
  return days < 1 ? "later today" : days === 1 ? "tomorrow" : `in ${days} days`;
}

const are = (items: readonly Item[]): string => `${kinds(items)} ${items.length === 1 ? "is" : "are"}`;

export const text = inLocale({
  exportName: (date: string) => `quorum-lab-progress-${date}.json`,
  exported: "Saved. Load this file in another browser to merge your progress there.",
  importErrors: {
    size: "That file is too large to be a progress file.",
    encoding: "That file isn’t UTF-8 text. If it is a progress file, save it as UTF-8.",
    json: "That isn’t a progress file: it isn’t JSON.",
    other: "That file is JSON, but it isn’t progress from Quorum Lab.",
    newer: (version: string) =>
      `That file comes from a newer version of this page (${version}). Reload the page, then load the file again.`,
    damaged: (where: string) => `That file is damaged at “${where}”. Nothing was changed.`,
  },
  forgetTitle: "Erase all progress?",
  forgetText:
    "This erases your progress, best attempts, answers, review schedule, unsaved editor text and cached cluster states from this browser. Saved runs and command history stay until you clear the site’s data. If you might want your progress back, save it to a file first.",
  forgetYes: "Erase",
  forgotten: "Erased. You’re starting fresh.",

  lessonStates: { "": "", opened: "started", read: "read", done: "done" },
  done: ({ done, of }: Count) => `${done} of ${of} done`,
  finishedEarlier: ({ done, of }: Count) => `Finished · ${count(of - done, "optional new step")}`,
  figures: (lessons: Count, exercises: Count, questions: Count) =>
    [
      `${lessons.done} of ${count(lessons.of, "lesson")} read`,
      `${exercises.done} of ${count(exercises.of, "exercise")} passed`,
      ...(questions.of > 0 ? [`${questions.done} of ${count(questions.of, "question")} answered`] : []),
    ].join(" · "),
  imported: (lessons: number, exercises: number, questions: number) =>
    `Loaded ${count(lessons, "read lesson")}, ${count(exercises, "passed exercise")} and ` +
    `${count(questions, "answered question")}, and merged them with the progress in this browser.`,
  damaged: (places: readonly string[]) =>
    `The file is damaged at “${places.slice(0, 3).join("”, “")}”` +
    `${places.length > 3 ? ` and ${count(places.length - 3, "more place")}` : ""}; everything else was loaded.`,

  // The label of a step.
  start: "Start",
  firstStep: "Go to the first step",
  continueWith: (title: string) => `Continue: ${title}`,
  returnToExam: "Return to the mock exam",
  returnToIncident: "Return to the incident",
  review: "Review what you missed",
  continueReview: "Continue your review",
  takeExam: "Take the mock exam",
  retakeExam: "Retake the mock exam",
  reviewMissed: (n: number) => `Review ${count(n, "missed item")}`,
  nextTrack: (title: string | undefined) => (title === undefined ? "Continue with the full course" : `Next: ${title}`),
  complete: "Complete. Browse more exercises",
  browse: "Browse more exercises",

  // Why it is the next one.
  whyExam: (minutes: number) =>
    minutes > 0 ? `Your attempt has ${count(minutes, "minute")} left.` : "Time is up, and your result is waiting.",
  whyIncident: "You left an incident unresolved.",
  whyExercise: "You left this exercise unfinished.",
  whyLesson: "You left this lesson unfinished.",
  whyReview: (due: readonly Item[], quick: boolean) =>
    `${are(due)} due.${quick ? " A review takes about five minutes." : ""}`,
  whyStart: (track: string | undefined) => `Begin with ${track === undefined ? "the first lesson" : `“${track}”`}.`,
  whyContinue: (track: string | undefined, { done, of }: Count) =>
    `Next in ${track === undefined ? "the full course" : `“${track}”`}, with ${done} of ${of} done.`,
  whyFinished: (track: string | undefined) =>
    `You have done every step of ${track === undefined ? "the course" : `“${track}”`}.`,
  whyFinishedEarlier: (track: string) => `You have finished “${track}”. The steps that were added since are optional.`,
  examFailed: (best: number, pass: number) => `Your best mock exam score is ${best}%, and ${pass}% passes.`,
  alsoDue: (due: readonly Item[]) => `${are(due)} due for review.`,
  comingBack: (items: readonly Item[], next: number, now: number) =>
    `${kinds(items)} will come back for review, starting ${when(next, now)}.`,
});
