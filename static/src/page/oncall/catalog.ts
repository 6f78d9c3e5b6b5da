/** Finds incidents by number, difficulty, cause or symptom. */

import type { World } from "../../core/recording.ts";
import type { Spec } from "../../core/spec.ts";
import type { LabConfig } from "../config.ts";
import { type Own, type Variant, variantsOf } from "../course/variants.ts";
import { readProgress } from "../storage.ts";
import { text } from "../strings/oncall.ts";
import { chooseKey, historyOf } from "./history.ts";
import {
  exerciseId,
  FIRST_SERIES,
  LATER_SERIES,
  LEVELS,
  type Level,
  levelOf,
  numberFor,
  parseNumber,
  pickVariant,
} from "./numbers.ts";

/** An error whose message is written for the learner. */
export class Unavailable extends Error {}

const keyOf = ({ spec }: Variant): string => (spec as Spec).incident?.causes.map(({ id }) => id).join("+") ?? "";

export function incidentOf(level: Level, seed: number, variant: Variant): Own {
  const { spec, sha256 } = variant;
  const { world } = spec as unknown as { readonly world: World };
  return { world, seed, exercise: { id: exerciseId(level), sha256, spec }, variant };
}

export class Catalog {
  constructor(private readonly config: LabConfig) {}

  async variants(level: Level): Promise<readonly Variant[]> {
    const exercise = this.config.exercises.find(({ id }) => id === exerciseId(level));
    if (exercise === undefined) {
      throw new Unavailable(text.noMatch);
    }
    return variantsOf(exercise);
  }

  async byNumber(typed: string): Promise<Own> {
    const number = parseNumber(typed);
    if (number === null) {
      throw new Unavailable(text.badNumber(FIRST_SERIES[1], ...LATER_SERIES));
    }
    const variants = await this.variants(levelOf(number));
    return incidentOf(levelOf(number), number, variants[pickVariant(variants.map(keyOf), number)] as Variant);
  }

  /** Without a cause, the learner's history decides. */
  async byLevel(level: Level, cause?: string): Promise<Own> {
    const keys = (await this.variants(level)).map(keyOf);
    return this.byNumber(String(numberFor(level, keys, cause ?? chooseKey(keys, historyOf(readProgress())))));
  }

  /** Handles ?incident=, ?cause= and ?symptom=. */
  async byQuery(query: URLSearchParams): Promise<Own> {
    const number = query.get("incident");
    if (number !== null) {
      return this.byNumber(number);
    }
    const { causes = [] } = this.config;
    const matches = causes.filter(({ id, symptom }) => id === query.get("cause") || symptom === query.get("symptom"));
    const ids = matches.map(({ id }) => id);
    const cause = matches[ids.indexOf(chooseKey(ids, historyOf(readProgress())))];
    if (cause === undefined) {
      throw new Unavailable(text.noMatch);
    }
    return this.byLevel(LEVELS[cause.level - 1] as Level, cause.id);
  }
}
