/** Compression of checkpoints. It takes most of a second, so a second Worker does it while the simulation runs. */

import type { Bytes } from "./store.ts";

/** The name under which the lab's own script runs as that Worker. */
export const COMPRESSOR = "compressor";

/** Small writes let a Worker that is being closed stop in time. */
const CHUNK_BYTES = 1 << 20;

async function pipe(bytes: Bytes, through: CompressionStream | DecompressionStream): Promise<Bytes> {
  let at = 0;
  const source = new ReadableStream<BufferSource>({
    async pull(controller) {
      if (at > 0) {
        await new Promise((resolve) => setTimeout(resolve));
      }
      controller.enqueue(bytes.subarray(at, at + CHUNK_BYTES));
      at += CHUNK_BYTES;
      if (at >= bytes.length) {
        controller.close();
      }
    },
  });
  return new Uint8Array(await new Response(source.pipeThrough(through)).arrayBuffer());
}

export function gzip(parts: readonly Bytes[]): Promise<Bytes[]> {
  return Promise.all(parts.map((part) => pipe(part, new CompressionStream("gzip"))));
}

/** Rejects data that is damaged or incomplete. */
export function gunzip(bytes: Bytes): Promise<Bytes> {
  return pipe(bytes, new DecompressionStream("gzip"));
}

/** Like `gzip`, but in a Worker that ends afterwards, which frees its memory at once. The parts become empty. */
export async function gzipInWorker(parts: readonly Bytes[]): Promise<Bytes[]> {
  const worker = new Worker(location.href, { name: COMPRESSOR });
  try {
    return await new Promise((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<Bytes[] | null>) => (data === null ? reject() : resolve(data));
      worker.onerror = (error) => {
        error.preventDefault(); // the page would take it for a failure of the lab
        reject(error);
      };
      worker.postMessage(parts, { transfer: parts.map(({ buffer }) => buffer) });
    });
  } finally {
    worker.terminate();
  }
}

/** The message handler of that Worker. */
export async function answerGzip({ data }: MessageEvent<Bytes[]>): Promise<void> {
  const parts = await gzip(data).catch(() => null);
  postMessage(parts, { transfer: parts?.map(({ buffer }) => buffer) ?? [] });
}
