/**
 * When a lesson is done: the learner has reached its end, and has run a command or answered a question in it, in
 * either order. The result is stored as "read" in `progress.lessons`, the value that has always counted as done, so
 * progress from earlier releases, from an LMS and from a workshop needs no conversion.
 */

import { isObject, type Progress } from "./progress.ts";

/** The learner reached the lesson's end, or ran a command on its page. Answers are in the progress already. */
export type Activity = "end" | "command";

/** Tables of flags, so that merging the progress of two browsers joins them. */
const tableOf = (value: unknown): Readonly<Record<string, unknown>> => (isObject(value) ? value : {});

export const hasActivity = (progress: Progress, lesson: string, what: Activity): boolean =>
  tableOf(tableOf(progress.activity)[lesson])[what] === true;

export function withActivity(progress: Progress, lesson: string, what: Activity): Progress {
  const lessons = tableOf(progress.activity);
  return { ...progress, activity: { ...lessons, [lesson]: { ...tableOf(lessons[lesson]), [what]: true } } };
}

/** A wrong answer counts too: the review brings it back. */
export function hasPracticed(progress: Progress, lesson: string): boolean {
  const answered = Object.keys({ ...progress.answers, ...progress.predictions });
  return hasActivity(progress, lesson, "command") || answered.some((id) => id.startsWith(`${lesson}.`));
}

/** Marks the lessons that have become done. */
export function withDoneLessons(progress: Progress): Progress {
  const done = Object.keys(tableOf(progress.activity))
    .filter((lesson) => hasActivity(progress, lesson, "end") && hasPracticed(progress, lesson))
    .map((lesson) => [lesson, "read"] as const);
  return { ...progress, lessons: { ...progress.lessons, ...Object.fromEntries(done) } };
}
