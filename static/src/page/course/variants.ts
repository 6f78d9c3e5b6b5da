/** Exercises whose names and values differ: all variants of one come in one file. */

import { computed } from "@preact/signals";
import type { Json } from "../../core/json.ts";
import { personal } from "../../core/personal.ts";
import type { ExerciseSource } from "../../core/protocol.ts";
import type { World } from "../../core/recording.ts";
import { currentText } from "../class/corrected.ts";
import { assigned, SolutionRefused, viewSolution } from "../class/room.ts";
import { itemOf } from "../class/status.ts";
import type { ExerciseConfig } from "../config.ts";
import { linked } from "../site.ts";
import { strings } from "../strings.ts";

export interface Variant {
  readonly sha256: string;
  readonly spec: Json;
  /** HTML that the site was built with. */
  readonly task: string;
  readonly explain: string;
  readonly solution: string;
}

/** What a world is started with for somebody's own exercise. */
export interface Own {
  readonly world: World;
  readonly seed: number;
  readonly exercise: ExerciseSource;
  /** null for an exercise without variants: the page has its text. */
  readonly variant: Variant | null;
  /** SHA-256 of the lab that a workshop began with; absent: today's. */
  readonly lab?: string;
}

const fetched = new Map<string, Promise<readonly Variant[]>>();

/** variantsOf fetches them once; none for an exercise that has no variants. Rejects if they do not arrive, and the next call tries again. */
export function variantsOf({ variants }: ExerciseConfig): Promise<readonly Variant[]> {
  if (variants === undefined) {
    return Promise.resolve([]);
  }
  const there = fetched.get(variants) ?? fetchAll(variants);
  fetched.set(variants, there);
  there.catch(() => fetched.delete(variants));
  return there;
}

async function fetchAll(url: string): Promise<readonly Variant[]> {
  const response = await fetch(url);
  if (!response.ok) {
    throw new Error(`${url}: ${response.status} ${response.statusText}`);
  }
  return (await response.json()) as readonly Variant[];
}

async function variantFor(config: ExerciseConfig, who: string): Promise<{ readonly variant: Variant | null; readonly seed: number }> {
  const all = await variantsOf(config);
  const { variant, seed } = personal(config.id, who, Math.max(1, all.length));
  return { variant: all[variant] ?? null, seed };
}

/** ownOf is the exercise as it is for somebody; with nobody named it is the first variant, and any seed. */
export async function ownOf(config: ExerciseConfig, who: string, anySeed: () => number): Promise<Own> {
  const given = await assigned(config.id);
  if (given !== null) {
    const { lab, seed, sha256, spec } = given;
    const { world } = spec as unknown as { readonly world: World };
    return { world, seed, exercise: { id: config.id, sha256, spec }, variant: { solution: "", ...given }, lab };
  }
  const { variant, seed: mine } = await variantFor(config, who);
  const seed = who === "" ? anySeed() : mine;
  if (variant === null) {
    const { id, sha256, url, world } = config;
    return { world, seed, exercise: { id, sha256, url: new URL(url, document.baseURI).href }, variant };
  }
  const { world } = variant.spec as unknown as { readonly world: World };
  return { world, seed, exercise: { id: config.id, sha256: variant.sha256, spec: variant.spec }, variant };
}

/** solutionOf is the script that solves the exercise as it is for somebody. Rejects if it does not arrive. */
export async function solutionOf(config: ExerciseConfig, who: string): Promise<string> {
  if ((await assigned(config.id)) !== null) {
    return viewSolution(config.id);
  }
  const { variant } = await variantFor(config, who);
  if (variant?.solution === "") {
    throw new SolutionRefused(strings.solutionClosed);
  }
  return variant?.solution ?? publicSolution(config);
}

/** Fetches the site's solution, which a server refuses while one of its workshops has the exercise. */
export async function publicSolution({ solution }: ExerciseConfig): Promise<string> {
  const response = await fetch(solution);
  if (response.status === 403) {
    throw new SolutionRefused(strings.solutionClosed);
  }
  if (!response.ok) {
    throw new Error(`${solution}: ${response.status} ${response.statusText}`);
  }
  return response.text();
}

/** Tells the learner why a solution did not arrive. */
export const solutionProblem = (error: unknown): string =>
  error instanceof SolutionRefused ? error.message : strings.solutionFailed;

/** showOwnTasks shows somebody's own tasks where the page has those of nobody in particular. */
export async function showOwnTasks(exercises: readonly ExerciseConfig[], who: string): Promise<void> {
  for (const config of who === "" ? [] : exercises) {
    const own = itemOf(config.id) ? ownOf(config, who, () => 1) : variantFor(config, who);
    const variant = await own.then(({ variant }) => variant, () => null);
    if (variant !== null) {
      showVariant(config.id, variant);
    }
  }
}

/** Stops updating an exercise's text when staff correct it, by the exercise's ID. */
const following = new Map<string, () => void>();

/** showVariant puts a variant's words where the page has the exercise's. */
export function showVariant(id: string, variant: Variant): void {
  const { sha256, explain } = variant;
  const name = CSS.escape(id);
  const text = document.querySelector<HTMLElement>(`#exercise-${name} .prose`);
  if (text !== null) {
    following.get(id)?.();
    const html = computed(() => currentText(variant));
    following.set(
      id,
      html.subscribe((task) => {
        text.innerHTML = linked(task);
      }),
    );
    text.dataset["variant"] = sha256.slice(0, 8);
  }
  const why = document.querySelector<HTMLTemplateElement>(`template[data-explain="${name}"]`);
  if (why !== null) {
    why.innerHTML = linked(explain);
  }
}
