/**
 * Downloads a WebAssembly file in compressed form from any host.
 *
 * The site has NAME.wasm.gz and NAME.wasm.br for each lab and image. Some hosts send a .gz file with Content-Encoding,
 * so that the browser decodes it, and others send it as opaque bytes. The first bytes of the body show which it was.
 */

export type Chunk = Uint8Array<ArrayBuffer>;

export interface WasmSource {
  /** The URL of the uncompressed file. */
  readonly url: string;
  /** Whether the .gz and .br files exist. If they do, the uncompressed file might not. */
  readonly compressed?: boolean | undefined;
}

export interface Download {
  /** The uncompressed module. */
  readonly body: ReadableStream<Chunk>;
  /** The compression used on the network: "br", "gzip", or "" for none. */
  readonly encoding: string;
  /** The input for `decodeWasm`, which is complete once `body` has been read to its end. */
  readonly received: readonly Chunk[];
}

const WASM_MAGIC = [0x00, 0x61, 0x73, 0x6d];
const GZIP_MAGIC = [0x1f, 0x8b];

// Streams process buffered data without returning to the event loop, which can take seconds for a lab. If the user
// navigates away meanwhile, Chromium terminates the busy worker by force, and that crashes the tab.
const YIELD_EVERY_MS = 30;
const SLICE_BYTES = 128 << 10;

/** Starts downloading the smallest form of a file that the host serves correctly. */
export async function downloadWasm(source: WasmSource, signal: AbortSignal | null = null): Promise<Download> {
  const { url, compressed } = source;
  if (!compressed) {
    return download(url, signal);
  }
  const brotli = await downloadBrotli(`${url}.br`, signal).catch(() => undefined);
  return brotli ?? download(`${url}.gz`, signal);
}

/** Not every supported browser can decode brotli in a script, so the host must send it with Content-Encoding. */
async function downloadBrotli(url: string, signal: AbortSignal | null): Promise<Download | undefined> {
  if (!globalThis.isSecureContext) {
    return undefined; // Browsers do not accept brotli over plain HTTP.
  }
  const { ok, headers } = await fetch(url, { method: "HEAD", signal });
  return ok && headers.get("Content-Encoding") === "br" ? download(url, signal) : undefined;
}

async function download(url: string, signal: AbortSignal | null): Promise<Download> {
  const { ok, status, statusText, headers, body } = await fetch(url, { signal });
  if (!ok || body === null) {
    throw new Error(`the server answered ${status} ${statusText}`.trim());
  }
  if (headers.get("Content-Type")?.startsWith("text/html")) {
    throw new Error("the server sent a web page instead: this network may require you to sign in first");
  }
  const decoded = await decodeWasm(body);
  return { ...decoded, encoding: decoded.encoding || (headers.get("Content-Encoding") ?? "") };
}

/** Decodes a stream that holds a module, with or without gzip compression. Rejects any other content. */
export async function decodeWasm(input: ReadableStream<Chunk>): Promise<Download> {
  const reader = input.getReader();
  const received: Chunk[] = [];
  const read = async (): Promise<Chunk | undefined> => {
    const { value } = await reader.read();
    if (value !== undefined) {
      received.push(value);
    }
    return value;
  };

  const head: number[] = [];
  while (head.length < WASM_MAGIC.length) {
    const chunk = await read();
    if (chunk === undefined) {
      break;
    }
    head.push(...chunk.subarray(0, WASM_MAGIC.length));
  }
  const startsWith = (magic: number[]): boolean => magic.every((byte, i) => head[i] === byte);
  if (!startsWith(WASM_MAGIC) && !startsWith(GZIP_MAGIC)) {
    await reader.cancel();
    throw new Error("the file is not a WebAssembly module");
  }

  let next = 0;
  let rest: Chunk | undefined;
  let lastYield = performance.now();
  const body = new ReadableStream<Chunk>({
    async pull(controller) {
      if (performance.now() - lastYield > YIELD_EVERY_MS) {
        await new Promise((resolve) => setTimeout(resolve));
        lastYield = performance.now();
      }
      rest = rest?.length ? rest : (received[next++] ?? (await read()));
      if (rest === undefined) {
        controller.close();
      } else {
        controller.enqueue(rest.subarray(0, SLICE_BYTES));
        rest = rest.subarray(SLICE_BYTES);
      }
    },
    cancel: (reason) => reader.cancel(reason),
  });
  return startsWith(GZIP_MAGIC)
    ? { body: body.pipeThrough(new DecompressionStream("gzip")), encoding: "gzip", received }
    : { body, encoding: "", received };
}
