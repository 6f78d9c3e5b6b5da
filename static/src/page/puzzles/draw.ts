import { SplitMix64 } from "../../core/random.ts";

/** The random choices behind one puzzle, or the order of a question's choices. They depend only on the seed. */
export class Draw {
  private readonly bits: SplitMix64;

  constructor(seed: number) {
    this.bits = new SplitMix64(Number.isFinite(seed) ? Math.abs(Math.trunc(seed)) : 0);
  }

  /** Returns an integer from `low` to `high`, inclusive. */
  between(low: number, high: number): number {
    return low + Number(this.bits.next() % BigInt(high - low + 1));
  }

  /** `items` must not be empty. */
  pick<const T>(items: readonly T[]): T {
    return items[this.between(0, items.length - 1)] as T;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.between(0, rest.length - 1), 1));
  }
}
