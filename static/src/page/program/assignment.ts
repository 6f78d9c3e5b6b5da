/** What a learner's run of a programming exercise must be: the file that says so, and the check of a recording. */

import type { Json } from "../../core/json.ts";
import { FORMAT, type Recording, type World } from "../../core/recording.ts";
import type { Labs } from "../labs.ts";
import { program as text } from "../strings/program.ts";

export interface Assignment {
  readonly id: string;
  readonly sha256: string;
  readonly spec: Json;
  readonly lab: string;
  readonly seed: number;
}

/** Returns the file for `quorumlab up --exercise FILE`: a run in which only the exercise has been loaded. */
export function assignmentFile({ id, sha256, spec, lab, seed }: Assignment): Recording {
  const { world } = spec as unknown as { readonly world: World };
  const inputs = [[0, { type: "exercise", id, sha256, spec }]] as const;
  return { format: FORMAT, lab, world, exercise: { id, sha256 }, seed, inputs, ticks: 0 };
}

/** The exercise that a recording must be of. Only a workshop prescribes the seed. */
export type Expected = Pick<Assignment, "id" | "sha256"> & { readonly seed?: number };

/** Returns why a recording cannot count as a run of the exercise, or null if it can. */
export function refusalOf(recording: Recording, { id, sha256, seed }: Expected, labs: Labs): string | null {
  const { exercise } = recording;
  if (exercise === undefined) {
    return text.noExercise;
  }
  if (exercise.id !== id) {
    return text.otherExercise(exercise.id.slice(0, 80));
  }
  if (recording.ticks === 0) {
    return text.notRun;
  }
  if (labs.of(recording.lab) === null) {
    return text.otherLab;
  }
  if (exercise.sha256 !== sha256) {
    return seed === undefined ? text.otherVersion : text.otherAssignedVersion;
  }
  return seed === undefined || seed === recording.seed ? null : text.otherSeed;
}
