/** Tracks (content/tracks.yaml): which one the learner follows, and how far they are. */

import type { Progress } from "../progress.ts";
import { read } from "../storage.ts";

/** A lesson or, if `exercise` is set, an exercise of that lesson. */
export interface TrackStep {
  readonly lesson: string;
  readonly exercise?: string;
  readonly title: string;
  readonly url: string;
  readonly minutes: number;
}

export interface Track {
  readonly id: string;
  readonly title: string;
  /** The mock exam follows the last step. */
  readonly exam?: boolean;
  /** The introduction to etcd precedes the first step. */
  readonly intro?: boolean;
  readonly steps: readonly TrackStep[];
}

/** Returns the address of a track's own page, from the site's root. server/site/build/trackpages.go has the same rule. */
export const trackPage = ({ id }: Track, name: "intro" | "finish"): string => `/tracks/${id}/${name}/`;

/** Returns the track whose link the learner followed last. theme.ts stores it. */
export function chosenTrack(tracks: readonly Track[] = []): Track | undefined {
  return tracks.find(({ id }) => id === read("track"));
}

/** A lesson also counts once its exercise is passed, because learners move on without scrolling to the page's end. */
export function isDone(track: Track, step: TrackStep, progress: Progress): boolean {
  const passed = ({ exercise }: TrackStep): boolean => progress.exercises[exercise ?? ""]?.passed === true;
  if (step.exercise !== undefined) {
    return passed(step);
  }
  return progress.lessons[step.lesson] === "read" || track.steps.some((s) => s.lesson === step.lesson && passed(s));
}
