/** Where the runs of an exercise are stored. */

import type { Recording } from "../../core/recording.ts";
import type { KeptRun } from "./store.ts";

/** The prefix keeps an exercise apart from a lesson with the same ID. */
export const exercisePlace = (id: string): string => `exercise:${id}`;

/** Earlier releases stored an attempt under its lesson's ID, and the first release under the exercise's. */
export const formerPlaces = (id: string, lessons: readonly string[]): string[] => [...lessons, id];

/** Returns a filter for the attempts at one exercise or, without an ID, for the runs that are no attempt. */
export const runsOf =
  (id: string | undefined) =>
  (kept: KeptRun): boolean =>
    kept.run.recording.exercise?.id === id;

/** Reports whether a run has nothing that the learner entered. An exercise's page starts one just by being opened. */
export const isUntouched = ({ inputs }: Recording): boolean => inputs.every(([, { type }]) => type === "exercise");
