/** Turns a user's file into text, as `internal/saved` does: UTF-8, or UTF-16 with a byte order mark. */

const UTF16_MARKS: Readonly<Record<string, string>> = { "255,254": "utf-16le", "254,255": "utf-16be" };
const HEAD_BYTES = 512;

export class EncodingError extends Error {
  constructor() {
    super("it is not UTF-8 text; save it as UTF-8");
  }
}

/** Returns the decoder for a file that starts with `head`. Unless it is `fatal`, it replaces invalid bytes. */
export function decoderFor(head: Uint8Array, options: { fatal: boolean }): TextDecoder {
  return new TextDecoder(UTF16_MARKS[head.subarray(0, 2).join()] ?? "utf-8", options);
}

/** Reads a whole file, or rejects with an `EncodingError`. */
export async function readText(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (isBinary(bytes)) {
    throw new EncodingError();
  }
  try {
    return decoderFor(bytes, { fatal: true }).decode(bytes);
  } catch {
    throw new EncodingError();
  }
}

/**
 * Text has no control characters below the bell, and UTF-16 without a mark is full of them. Only the start counts,
 * because a log that was open during a power failure can have zeros further on.
 */
export function isBinary(bytes: Uint8Array): boolean {
  const head = decoderFor(bytes, { fatal: false }).decode(bytes.subarray(0, HEAD_BYTES));
  return Array.from(head).some((character) => character < "\u0007");
}
