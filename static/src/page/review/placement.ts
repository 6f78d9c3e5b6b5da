/** The placement quiz: which questions it asks, and where it suggests starting. It records no progress. */

import type { Outline, OutlineLesson } from "../course/outline.ts";
import type { Track } from "../course/tracks.ts";

/** server/site/build/review.go builds no quiz if fewer than MIN_LESSONS lessons have questions. */
const MIN_LESSONS = 6;
const MAX_QUESTIONS = 8;

export interface Asked {
  readonly id: string;
  readonly lesson: OutlineLesson;
}

const teaches = (track: Track, { id }: OutlineLesson): boolean => track.steps.some(({ lesson }) => lesson === id);

/** Draws one question from each stretch of the course, in order. It prefers lessons that a track can lead to. */
export function drawQuiz({ lessons, tracks }: Outline, seed: number): Asked[] {
  const marked = lessons.filter(({ questions }) => questions.length > 0);
  const tracked = marked.filter((lesson) => tracks.some((track) => teaches(track, lesson)));
  const pool = tracked.length >= MIN_LESSONS ? tracked : marked;
  const count = Math.min(MAX_QUESTIONS, pool.length);
  return Array.from({ length: count }, (_, i) => {
    const stretch = pool.slice(Math.floor((i * pool.length) / count), Math.floor(((i + 1) * pool.length) / count));
    const lesson = stretch[(seed + i) % stretch.length] as OutlineLesson;
    // A prediction is about a block of commands, which takes longer to read.
    const short = lesson.questions.filter((id) => !/\.\d+$/.test(id));
    const ids = short.length > 0 ? short : lesson.questions;
    return { id: ids[Math.floor(seed / stretch.length) % ids.length] as string, lesson };
  });
}

export interface Suggestion {
  /** Undefined for the full course. */
  readonly track: Track | undefined;
  readonly lesson: OutlineLesson;
  readonly why: "beginner" | "gap" | "expert";
  /** The lessons whose questions were missed, in course order. */
  readonly missed: readonly OutlineLesson[];
}

/** `right` has one entry for each question, of which there must be at least one. */
export function suggest({ lessons, tracks }: Outline, asked: readonly Asked[], right: readonly boolean[]): Suggestion {
  const missed = asked.filter((_, i) => !right[i]).map(({ lesson }) => lesson);
  const lessonsOf = (track: Track | undefined): readonly OutlineLesson[] =>
    track?.steps.flatMap((step) => lessons.filter(({ id }) => id === step.lesson)) ?? lessons;
  const best = (among: readonly Track[], score: (track: Track) => number): Track | undefined =>
    [...among].sort((a, b) => score(b) - score(a))[0];

  // Guessing gets about a quarter right. A course lists its introductory track first.
  if (asked.length - missed.length <= asked.length / 4) {
    return { track: tracks[0], lesson: lessonsOf(tracks[0])[0] as OutlineLesson, why: "beginner", missed };
  }
  const [gap] = missed;
  if (gap !== undefined) {
    const covered = (track: Track): number => missed.filter((lesson) => teaches(track, lesson)).length;
    const candidates = tracks.filter((track) => teaches(track, gap));
    return { track: best(candidates, covered), lesson: gap, why: "gap", missed };
  }
  const depth = (track: Track): number =>
    lessonsOf(track).reduce((sum, lesson) => sum + lessons.indexOf(lesson), 0) / track.steps.length;
  const track = best(tracks, depth);
  const advanced = lessonsOf(track).find((lesson) => lessons.indexOf(lesson) >= lessons.length / 2);
  return { track, lesson: advanced ?? (lessonsOf(track).at(-1) as OutlineLesson), why: "expert", missed };
}
