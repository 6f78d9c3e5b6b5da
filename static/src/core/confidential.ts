import type { StampedInput } from "./recording.ts";

/**
 * Reports whether a run began with a learner's own snapshot, values included. Nothing of such a run may be stored or
 * sent unless the learner has agreed to it.
 */
export function isConfidential(inputs: readonly StampedInput[]): boolean {
  return inputs.some(([, input]) => input.type === "import" && input.keysOnly !== true);
}
