/**
 * Exports the globals of a WebAssembly module, without which a copy of its
 * memory is not the whole of it (checkpoint.ts). Go's linker
 * exports none; the code, and so every history, stays as it is.
 */

const HEADER_BYTES = 8;
const GLOBALS = 6;
const EXPORTS = 7;
const GLOBAL_KIND = 3;

interface Section {
  readonly id: number;
  readonly from: number;
  /** Where its content begins, behind its length. */
  readonly body: number;
  readonly end: number;
}

/**
 * exportGlobals gives a module that exports its globals as global0, global1, …
 * beside what it exports anyway. The module's beginning will do, if its exports
 * are in it.
 */
export function exportGlobals(wasm: Uint8Array): Uint8Array<ArrayBuffer> {
  const sections = [...sectionsOf(wasm)];
  const globals = sections.find(({ id }) => id === GLOBALS);
  const exported = sections.find(({ id }) => id === EXPORTS);
  if (globals === undefined || exported === undefined || exported.end > wasm.length) {
    throw new TypeError("expected a module with globals and exports");
  }
  const count = unsigned(wasm, globals.body).value;
  const before = unsigned(wasm, exported.body);
  const added = Array.from({ length: count }, (_, i) => {
    const name = new TextEncoder().encode(`global${i}`);
    return [...leb(name.length), ...name, GLOBAL_KIND, ...leb(i)];
  }).flat();
  const content = [...leb(before.value + count), ...wasm.subarray(before.end, exported.end), ...added];
  return joined([wasm.subarray(0, exported.from), Uint8Array.from([EXPORTS, ...leb(content.length), ...content]), wasm.subarray(exported.end)]);
}

function* sectionsOf(wasm: Uint8Array): Generator<Section> {
  for (let at = HEADER_BYTES; at < wasm.length; ) {
    const length = unsigned(wasm, at + 1);
    const end = length.end + length.value;
    yield { id: wasm[at]!, from: at, body: length.end, end };
    at = end;
  }
}

/** unsigned reads a LEB128 number of 32 bits. */
function unsigned(bytes: Uint8Array, at: number): { value: number; end: number } {
  let value = 0;
  for (let shift = 0; ; shift += 7) {
    const byte = bytes[at++] ?? 0; // where a beginning ends
    value |= (byte & 0x7f) << shift;
    if (byte < 0x80) {
      return { value: value >>> 0, end: at };
    }
  }
}

function leb(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...leb(value >>> 7)];
}

/** joined is all parts in one piece. */
export function joined(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
