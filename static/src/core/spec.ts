/** The fields of a compiled exercise (grader/spec.go) that the page reads. */

import type { Recording } from "./recording.ts";

export interface IncidentSpec {
  readonly causes: readonly { readonly id: string }[];
  /** Every cause that the learner can name. */
  readonly choices: readonly { readonly id: string; readonly title: string; readonly category: string }[];
}

export interface Spec {
  readonly incident?: IncidentSpec;
  readonly version?: number;
  /** The script that injects a hidden fault. */
  readonly fault?: string;
  readonly exam?: boolean;
  /** Only a programming exercise has one. */
  readonly scenario?: unknown;
  readonly steps?: readonly { readonly holdMicros?: number }[];
}

/** Returns the exercise of a recording, or null if it has none. */
export function specOf({ inputs }: Recording): Spec | null {
  const input = inputs.find(([, { type }]) => type === "exercise")?.[1];
  return input?.type === "exercise" ? ((input.spec ?? null) as Spec | null) : null;
}

/** Reports whether a run is of a programming exercise. Such a run is made by `quorumlab up`, and a page only replays it. */
export function isProgramRun(recording: Recording | null): boolean {
  return recording !== null && Boolean(specOf(recording)?.scenario);
}

export function hasFinalCheck({ version = 1 }: Spec): boolean {
  return version >= 2;
}

/** Reports whether a run accepts the `check` input. Labs that predate version 2 exercises refuse it. */
export function acceptsCheck(recording: Recording, currentLab: string): boolean {
  const spec = specOf(recording);
  return spec !== null && spec.exam !== true && !spec.scenario && (recording.lab === currentLab || hasFinalCheck(spec));
}
