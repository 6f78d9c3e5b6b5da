/** Seeded choices for the generated tests of the cluster diagram. */

import { SplitMix64 } from "../../src/core/random.ts";

export class Dice {
  private readonly random: SplitMix64;

  constructor(seed: number) {
    this.random = new SplitMix64(seed);
  }

  /** Returns a whole number. Both bounds are included. */
  between(least: number, most: number): number {
    return least + Number(this.random.next() % BigInt(most - least + 1));
  }

  percent(share: number): boolean {
    return this.between(1, 100) <= share;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.between(0, choices.length - 1)] as T;
  }
}

/** Returns the same seeds in every build, and others in each round of `make prove`. */
export function seeds(count: number, round = "0"): number[] {
  return Array.from({ length: count }, (_, i) => Number(round) * count + i);
}
