/** The placement quiz: which questions it asks, and where it suggests starting. It records no progress. */

import type { Outline, OutlineLesson } from "../course/outline.ts";
import type { Module, Track } from "../course/tracks.ts";

/** server/site/build/review.go builds no quiz if fewer than MIN_LESSONS lessons have questions. */
const MIN_LESSONS = 6;
const MAX_QUESTIONS = 8;

export interface Asked {
  readonly id: string;
  readonly lesson: OutlineLesson;
}

/** A result counts as knowledge only if guessing would reach it at most this often. */
const MOST_LUCK = 0.1;

const teaches = (track: Track, { id }: OutlineLesson): boolean => track.steps.some(({ lesson }) => lesson === id);
const hasQuestions = ({ questions }: OutlineLesson): boolean => questions.length > 0;

/** Returns the lessons of a track in its order, or those of the full course. */
function lessonsOf({ lessons }: Outline, track: Track | undefined): readonly OutlineLesson[] {
  if (track === undefined) {
    return lessons;
  }
  const read = track.steps.filter(({ exercise }) => exercise === undefined);
  const ids = new Set((read.length > 0 ? read : track.steps).map(({ lesson }) => lesson));
  return [...ids].flatMap((id) => lessons.filter((lesson) => lesson.id === id));
}

/** Returns the tracks that are long enough for a quiz of their own. */
export function goalsOf(outline: Outline): Track[] {
  return outline.tracks.filter((track) => lessonsOf(outline, track).filter(hasQuestions).length >= MIN_LESSONS);
}

/** Draws one question from each stretch of the goal, in order. Without one, it prefers lessons that are in a track. */
export function drawQuiz(outline: Outline, seed: number, goal?: Track): Asked[] {
  const marked = lessonsOf(outline, goal).filter(hasQuestions);
  const tracked = marked.filter((lesson) => outline.tracks.some((track) => teaches(track, lesson)));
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
  /** The module that has the lesson, if the track has modules. */
  readonly module: Module | undefined;
  readonly lesson: OutlineLesson;
  readonly why: "beginner" | "gap" | "expert";
  /** The lessons whose questions were missed, in the order of the quiz. */
  readonly missed: readonly OutlineLesson[];
}

export interface Answers {
  /** One entry for each question, of which there must be at least one. */
  readonly right: readonly boolean[];
  /** The chance of guessing each answer. It is 0 for a question that was skipped. */
  readonly chances: readonly number[];
}

/** Returns how likely guessing is to get at least as many answers right. */
function luckOf({ right, chances }: Answers): number {
  let exactly = [1]; // by the number of right answers
  for (const chance of chances) {
    exactly = [...exactly, 0].map((p, n, before) => p * (1 - chance) + (before[n - 1] ?? 0) * chance);
  }
  return exactly.slice(right.filter(Boolean).length).reduce((sum, p) => sum + p, 0);
}

function moduleOf(track: Track | undefined, { id }: OutlineLesson): Module | undefined {
  const index = track?.steps.findIndex(({ lesson }) => lesson === id) ?? -1;
  return track?.modules?.findLast(({ first }) => first <= index);
}

export function suggest(outline: Outline, asked: readonly Asked[], answers: Answers, goal?: Track): Suggestion {
  const { lessons, tracks } = outline;
  const missed = asked.filter((_, i) => !answers.right[i]).map(({ lesson }) => lesson);
  const best = (among: readonly Track[], score: (track: Track) => number): Track | undefined =>
    goal ?? [...among].sort((a, b) => score(b) - score(a))[0];
  const startAt = (track: Track | undefined, lesson: OutlineLesson, why: Suggestion["why"]): Suggestion => ({
    track,
    module: moduleOf(track, lesson),
    lesson,
    why,
    missed,
  });

  if (missed.length >= (asked.length * 3) / 4 || luckOf(answers) > MOST_LUCK) {
    const track = goal ?? tracks[0]; // a course lists its introductory track first
    return startAt(track, lessonsOf(outline, track)[0] as OutlineLesson, "beginner");
  }
  const [gap] = missed;
  if (gap !== undefined) {
    const covered = (track: Track): number => missed.filter((lesson) => teaches(track, lesson)).length;
    const candidates = tracks.filter((track) => teaches(track, gap));
    const track = best(candidates, covered);
    // The quiz asks about one lesson in several. Nothing shows that the learner knows those between their last right
    // answer and the miss, and the missed lesson builds on them.
    const lastRight = asked[answers.right.indexOf(false) - 1]?.lesson;
    const order = lessonsOf(outline, goal);
    const known = lastRight === undefined ? [] : order.slice(0, order.indexOf(lastRight) + 1);
    return startAt(track, lessonsOf(outline, track).find((lesson) => !known.includes(lesson)) ?? gap, "gap");
  }
  const depth = (track: Track): number => {
    const taught = lessonsOf(outline, track);
    return taught.reduce((sum, lesson) => sum + lessons.indexOf(lesson), 0) / taught.length;
  };
  const track = best(tracks, depth);
  const taught = lessonsOf(outline, track);
  const middle = taught[Math.floor(taught.length / 2)] as OutlineLesson;
  const module = moduleOf(track, middle);
  const first = module && taught.find((lesson) => moduleOf(track, lesson) === module);
  return startAt(track, first ?? middle, "expert");
}
