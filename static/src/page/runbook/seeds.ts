/** Which checks a runbook is tried with, and how many seeds it needs. A workshop changes both. */

import type { Json } from "../../core/json.ts";
import type { World } from "../../core/recording.ts";
import { PASSING_SEEDS, type Trial } from "../../core/runbook.ts";
import { assigned, isAssigned } from "../class/room.ts";
import { status } from "../class/status.ts";
import type { ExerciseConfig } from "../config.ts";
import { variantsOf } from "../course/variants.ts";
import { strings } from "../strings.ts";

/** Seeds go through the exercise's variants in turn, as in server/operate/runbook. */
export async function trialsOf(exercise: ExerciseConfig, lab: string, script: string, seeds: number): Promise<Trial[]> {
  const { id, sha256, url, mayLose } = exercise;
  const variants = (await assigned(id))?.variants ?? (await variantsOf(exercise));
  const specs = variants.length > 0 ? variants : [{ sha256, spec: await fetchSpec(url) }];
  return Array.from({ length: seeds }, (_, i) => {
    const { sha256, spec } = specs[i % specs.length] as { sha256: string; spec: Json };
    const { world } = spec as unknown as { readonly world: World };
    return { lab, world, seed: i + 1, exercise: { id, sha256, spec }, script, mayLose: mayLose === true };
  });
}

async function fetchSpec(url: string): Promise<Json> {
  const response = await fetch(url);
  if (!response.ok) {
    throw new Error(`${url}: ${response.status} ${response.statusText}`);
  }
  return (await response.json()) as Json;
}

/**
 * Says what follows when a script has passed with every seed that was tried. In a workshop, the server decides what
 * has passed, so the number of seeds only decides whether the script is submitted.
 */
export function afterPassing(id: string, seeds: number): string {
  if (seeds >= PASSING_SEEDS) {
    return strings.runbookPassed;
  }
  if (!isAssigned(id)) {
    return strings.runbookMore(PASSING_SEEDS);
  }
  return status.value?.partialCredit ? strings.runbookServerGrades : strings.runbookMoreToSubmit(PASSING_SEEDS);
}
