/** What a learner did and missed in one track, and the one step that follows. */

import { hasActivity } from "../activity.ts";
import { answerOf, type Progress } from "../progress.ts";
import type { Outline } from "./outline.ts";
import { type Standing, standingOf } from "./standing.ts";
import type { Track, TrackStep } from "./tracks.ts";

export interface StepSummary {
  readonly step: TrackStep;
  readonly done: boolean;
  /** The learner has reached the end of the step's lesson. */
  readonly read: boolean;
  /** A lesson's questions and predictions, by their latest answer. An exercise has none. */
  readonly right: number;
  readonly missed: number;
  readonly skipped: number;
}

export type Following =
  | { readonly is: "step"; readonly step: TrackStep }
  | { readonly is: "exam" }
  | { readonly is: "track"; readonly track: Track; readonly step: TrackStep }
  | { readonly is: "catalog" };

export interface TrackSummary {
  /** The open steps were added after the learner had finished the track. */
  readonly finishedEarlier: boolean;
  readonly steps: readonly StepSummary[];
  readonly next: Following;
}

export function summarize(outline: Outline, track: Track, progress: Progress): TrackSummary {
  const standing = standingOf(outline, progress);
  const steps = track.steps.map((step, i) => ({
    step,
    done: standing.steps.get(track.id)?.[i] === true,
    read: hasActivity(progress, step.lesson, "end"),
    ...countAnswers(outline, step, progress),
  }));
  return { steps, finishedEarlier: standing.finishedEarlier.has(track.id), next: following(outline, track, standing) };
}

function following(outline: Outline, track: Track, standing: Standing): Following {
  const openStep = ({ id, steps }: Track) =>
    standing.finishedEarlier.has(id) ? undefined : steps.find((_, i) => !standing.steps.get(id)?.[i]);
  const step = openStep(track);
  if (step !== undefined) {
    return { is: "step", step };
  }
  if (track.exam && !standing.exam?.passed) {
    return { is: "exam" };
  }
  for (const other of outline.tracks) {
    const first = openStep(other);
    if (first !== undefined) {
      return { is: "track", track: other, step: first };
    }
  }
  return { is: "catalog" };
}

function countAnswers({ lessons }: Outline, step: TrackStep, progress: Progress) {
  const questions = step.exercise === undefined ? (lessons.find(({ id }) => id === step.lesson)?.questions ?? []) : [];
  const answers = questions.map((key) => answerOf(progress, key));
  // An answer that was corrected immediately still returns in the review.
  const missed = answers.filter((answer) => answer !== undefined && (!answer.right || answer.due > 0)).length;
  const skipped = answers.filter((answer) => answer === undefined).length;
  return { right: answers.length - missed - skipped, missed, skipped };
}
