/** Returns the numbers from 0 to count - 1 in an order that depends only on the seed. */
export function shuffledOrder(count: number, seed: number): number[] {
  const order = Array.from({ length: count }, (_, i) => i);
  return order.sort((a, b) => mix(mix(seed) + a) - mix(mix(seed) + b));
}

/** A bijection on 32 bits, in which neighboring inputs give unrelated results: MurmurHash3's finalizer. */
function mix(input: number): number {
  let n = Math.imul(input ^ (input >>> 16), 0x85ebca6b);
  n = Math.imul(n ^ (n >>> 13), 0xc2b2ae35);
  return (n ^ (n >>> 16)) >>> 0;
}
