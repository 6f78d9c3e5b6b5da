import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";

/** Which variant of an exercise is somebody's own, counting from 0, and the seed of its world. */
export interface Personal {
  readonly variant: number;
  readonly seed: number;
}

/**
 * personal follows from an exercise's id and the id of who does it, here as in
 * package exercises: SHA-256 of both with a line end between; its first four
 * bytes (big endian) modulo the number of variants are the variant, and the
 * four after them and one are the seed. internal/course/exercises/testdata/personal.json holds
 * vectors for both. An empty id gets the first variant and seed 1.
 */
export function personal(exercise: string, who: string, variants: number): Personal {
  if (who === "") {
    return { variant: 0, seed: 1 };
  }
  const sum = new DataView(sha256(utf8ToBytes(`${exercise}\n${who}`)).buffer);
  return { variant: sum.getUint32(0) % variants, seed: 1 + sum.getUint32(4) };
}
