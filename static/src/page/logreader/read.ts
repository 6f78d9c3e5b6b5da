/** Reads files into a report. It works in short tasks, so the page stays responsive without a Worker. */

import type { Report } from "../../core/logs/report.ts";
import { decoderFor, isBinary } from "../savedtext.ts";

/** The limit for all logs together. */
export const MAX_MEGABYTES = 20;
const MAX_BYTES = MAX_MEGABYTES * 2 ** 20;
const READ_BYTES = 2 ** 20;
const SLICE_BYTES = 16 * 1024;
const TASK_MILLIS = 25;
const HEAD_BYTES = 512;

export interface Refusal {
  readonly name: string;
  readonly reason: "large" | "compressed" | "binary" | "unreadable";
}

/** The first bytes of gzip, zstd, xz, bzip2, zip and lz4, in hexadecimal. */
const COMPRESSED = /^(?:1f8b|28b52ffd|fd377a585a00|425a683.3141|504b0304|04224d18)/;

/**
 * Returns the files that it did not read. One that would exceed the limit is refused whole, because a part of a log
 * could mislead. Rejects if `signal` aborts.
 */
export async function readLogs(
  files: readonly File[],
  report: Report,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<Refusal[]> {
  const refusals: Refusal[] = [];
  const accepted: { file: File; decoder: TextDecoder }[] = [];
  let totalBytes = 0;
  for (const file of files) {
    const format = await formatOf(file);
    if ("reason" in format) {
      refusals.push({ name: file.name, reason: format.reason });
    } else if (totalBytes + file.size > MAX_BYTES) {
      refusals.push({ name: file.name, reason: "large" });
    } else {
      accepted.push({ file, decoder: format.decoder });
      totalBytes += file.size;
    }
  }
  let doneBytes = 0;
  for (const { file, decoder } of accepted) {
    const log = report.open(file.name);
    let pausedAt = performance.now();
    for await (const slice of slicesOf(file)) {
      log.write(decoder.decode(slice, { stream: true }));
      doneBytes += slice.length;
      if (doneBytes === slice.length || performance.now() - pausedAt > TASK_MILLIS) {
        onProgress(doneBytes / totalBytes);
        await nextTask();
        signal.throwIfAborted();
        pausedAt = performance.now();
      }
    }
    log.end();
  }
  signal.throwIfAborted();
  return refusals;
}

/** A read is a round trip to another process, so it fetches many slices. */
async function* slicesOf(file: File): AsyncGenerator<Uint8Array> {
  for (let start = 0; start < file.size; start += READ_BYTES) {
    const bytes = new Uint8Array(await file.slice(start, start + READ_BYTES).arrayBuffer());
    for (let offset = 0; offset < bytes.length; offset += SLICE_BYTES) {
      yield bytes.subarray(offset, offset + SLICE_BYTES);
    }
  }
}

/** Unlike a timer, a message is not delayed in a hidden tab. */
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

async function formatOf(file: File): Promise<{ decoder: TextDecoder } | Pick<Refusal, "reason">> {
  let head: Uint8Array;
  try {
    head = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer());
  } catch {
    return { reason: "unreadable" }; // such as a directory
  }
  const magic = Array.from(head.subarray(0, 6), (byte) => byte.toString(16).padStart(2, "0")).join("");
  if (COMPRESSED.test(magic)) {
    return { reason: "compressed" };
  }
  if (isBinary(head)) {
    return { reason: "binary" };
  }
  // A log can quote a binary key, or be cut in the middle of a character. The messages that count are ASCII.
  return { decoder: decoderFor(head, { fatal: false }) };
}
