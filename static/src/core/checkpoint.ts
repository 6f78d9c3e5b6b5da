/**
 * A checkpoint is a simulation between two calls, from which another instance of the lab can continue.
 * server/engine/checkpoint uses the same format, so a checkpoint from one host works in the other.
 */

export interface Checkpoint {
  /** See `writeState`. */
  readonly state: Uint8Array;
  /** The events to emit again, each followed by a newline. */
  readonly events: Uint8Array;
}

/** Everything in a state except the memory. Numbers that JavaScript would round are decimal strings. */
export interface Header {
  /** The JSON that the simulation booted from. */
  readonly boot: string;
  readonly ticks: number;
  readonly events: number;
  readonly nowNanos: number;
  readonly random: string;
  readonly globals: readonly string[];
  readonly memoryBytes: number;
}

const PAGE_BYTES = 1 << 16;
/** The unit in which memories are compared, in 32-bit words. */
const BLOCK_WORDS = 64;
const RANGE_HEAD_BYTES = 8;
const NEWLINE = 10;

/**
 * Returns the header as a line of JSON, and then each range in which `memory` differs from `initial`, the memory of a
 * new instance. A range is its address and length, as 32-bit little-endian numbers, and its bytes.
 */
export function writeState(header: Header, initial: ArrayBuffer, memory: ArrayBuffer): Uint8Array<ArrayBuffer> {
  const line = new TextEncoder().encode(`${JSON.stringify(header)}\n`);
  const ranges = changedRanges(new Int32Array(initial), new Int32Array(memory, 0, header.memoryBytes / 4));
  const state = new Uint8Array(ranges.reduce((sum, range) => sum + RANGE_HEAD_BYTES + range.byteLength, line.length));
  const view = new DataView(state.buffer);
  state.set(line);
  let at = line.length;
  for (const { byteOffset, byteLength } of ranges) {
    view.setUint32(at, byteOffset, true);
    view.setUint32(at + 4, byteLength, true);
    state.set(new Uint8Array(memory, byteOffset, byteLength), at + RANGE_HEAD_BYTES);
    at += RANGE_HEAD_BYTES + byteLength;
  }
  return state;
}

function changedRanges(before: Int32Array, after: Int32Array): Int32Array[] {
  const ranges: Int32Array[] = [];
  for (let at = 0; at < after.length; at += BLOCK_WORDS) {
    const start = at;
    while (at < after.length && differs(before, after, at)) {
      at += BLOCK_WORDS;
    }
    if (at > start) {
      ranges.push(after.subarray(start, at));
    }
  }
  return ranges;
}

function differs(before: Int32Array, after: Int32Array, start: number): boolean {
  const grown = start >= before.length;
  for (let i = start; i < start + BLOCK_WORDS; i++) {
    if (after[i] !== (grown ? 0 : before[i])) {
      return true;
    }
  }
  return false;
}

/** Reads a state into a memory that is like that of a new instance, or larger. Throws if it is malformed. */
export function readState(state: Uint8Array, memory: WebAssembly.Memory): Header {
  let at = state.indexOf(NEWLINE) + 1;
  const header = JSON.parse(new TextDecoder().decode(state.subarray(0, at))) as Header;
  memory.grow(Math.max(0, header.memoryBytes - memory.buffer.byteLength) / PAGE_BYTES);
  const bytes = new Uint8Array(memory.buffer);
  const view = new DataView(state.buffer, state.byteOffset, state.length);
  while (at < state.length) {
    const address = view.getUint32(at, true);
    const start = at + RANGE_HEAD_BYTES;
    at = start + view.getUint32(at + 4, true);
    if (at > state.length) {
      throw new RangeError("the checkpoint is truncated");
    }
    bytes.set(state.subarray(start, at), address);
  }
  return header;
}
