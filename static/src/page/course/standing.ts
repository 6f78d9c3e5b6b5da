/** How far a learner is in the course, derived from its outline and the stored progress. */

import { hasActivity } from "../activity.ts";
import { carriedOnly } from "../carried.ts";
import { percent } from "../exam/sitting.ts";
import type { Progress } from "../progress.ts";
import { type Item, outstanding } from "../review/items.ts";
import type { Outline } from "./outline.ts";
import { finishedEarlier, isDone } from "./tracks.ts";

/** A lesson stays "read" until it is done (see activity.ts) and all exercises on its page are passed. */
export type LessonState = "" | "opened" | "read" | "done";

export interface Count {
  readonly done: number;
  readonly of: number;
}

export interface Standing {
  /** In course order. */
  readonly states: ReadonlyMap<string, LessonState>;
  /** The lessons that were read, whether or not they are done. */
  readonly lessons: Count;
  readonly exercises: Count;
  readonly questions: Count;
  /** These count lessons and exercises together, as a track counts its steps. The parts add up to the course. */
  readonly course: Count;
  readonly parts: ReadonlyMap<number, Count>;
  /** Whether each step is done, by track. */
  readonly steps: ReadonlyMap<string, readonly boolean[]>;
  /** The IDs of the tracks that have open steps, but that the learner finished before those were added. */
  readonly finishedEarlier: ReadonlySet<string>;
  /** Missed items that have not retired. */
  readonly missed: readonly Item[];
  /** Null before the first attempt. */
  readonly exam: { readonly best: number; readonly passed: boolean } | null;
}

export const countOf = (done: readonly boolean[]): Count => ({ done: done.filter(Boolean).length, of: done.length });

/** Learners move on from a passed exercise without scrolling to the end of its lesson, so it counts as done. */
function withCredit({ exercises }: Outline, progress: Progress): Progress {
  const passed = exercises.filter(({ id }) => progress.exercises[id]?.passed);
  const credited = Object.fromEntries(passed.map(({ lesson }) => [lesson, "read"] as const));
  return { ...progress, lessons: { ...progress.lessons, ...credited } };
}

/** Rows of the progress whose IDs are not in the course count for nothing. */
export function standingOf(outline: Outline, stored: Progress): Standing {
  const passed = (id: string): boolean => stored.exercises[id]?.passed === true;
  const progress = withCredit(outline, stored);
  const done = (id: string): boolean => progress.lessons[id] === "read";
  const read = (id: string): boolean => done(id) || hasActivity(progress, id, "end");

  const states = new Map<string, LessonState>();
  const parts = new Map<number, boolean[]>();
  const counted = new Set<string>();
  for (const { id, part, exercises } of outline.lessons) {
    const opened = progress.lessons[id] === "opened" || exercises.some(passed);
    states.set(id, read(id) ? (done(id) && exercises.every(passed) ? "done" : "read") : opened ? "opened" : "");
    // A shared exercise counts for its first lesson, as in the figures that the build states.
    const first = exercises.filter((exercise) => !counted.has(exercise));
    for (const exercise of first) {
      counted.add(exercise);
    }
    parts.set(part, [...(parts.get(part) ?? []), done(id), ...first.map(passed)]);
  }

  const questions = outline.lessons.flatMap((lesson) => lesson.questions);
  const exams = outline.pass === undefined ? [] : Object.values(progress.exams);
  // An LMS credits a lesson only for the exercises in its track, and the card must show what the LMS does.
  const tracked = outline.oneTrack ? stored : progress;
  const steps = new Map(outline.tracks.map((track) => [track.id, track.steps.map((s) => isDone(track, s, tracked))]));
  const carried = withCredit(outline, carriedOnly(stored));
  const unfinished = outline.tracks.filter(({ id }) => steps.get(id)?.includes(false));
  return {
    states,
    lessons: countOf(outline.lessons.map(({ id }) => read(id))),
    exercises: countOf([...counted].map(passed)),
    questions: countOf(questions.map((id) => id in progress.answers || Boolean(progress.predictions[id]?.outcome))),
    course: countOf([...parts.values()].flat()),
    parts: new Map([...parts].map(([part, done]) => [part, countOf(done)])),
    steps,
    finishedEarlier: new Set(unfinished.filter((track) => finishedEarlier(track, carried)).map(({ id }) => id)),
    missed: outstanding(outline, progress),
    exam: exams.length > 0 ? { best: Math.max(...exams.map(percent)), passed: exams.some((e) => e.passed) } : null,
  };
}
