/** What all puzzle cases share. Members are numbered from 1, so member 2 is m2. */

/** A possible answer, and the belief that leads to it. */
export interface Option<Value, Belief extends string> {
  readonly value: Value;
  readonly belief: Belief | "right";
}

const MAX_OPTIONS = 4;
/** A case with fewer options is too easy to guess, and is drawn again. */
export const MIN_OPTIONS = 3;

/** Returns the right answer first, followed by the first misconceptions that lead to different answers. */
export function optionsOf<Value, Belief extends string>(
  right: Value,
  wrong: readonly (readonly [Belief, Value])[],
): Option<Value, Belief>[] {
  const options = new Map<string, Option<Value, Belief>>();
  for (const [belief, value] of [["right", right] as const, ...wrong]) {
    const key = JSON.stringify(value);
    if (!options.has(key)) {
      options.set(key, { value, belief });
    }
  }
  return [...options.values()].slice(0, MAX_OPTIONS);
}

/** Returns the integers from `first` to `last`, inclusive. */
export const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

export const sorted = (numbers: readonly number[]): number[] => numbers.toSorted((a, b) => a - b);
