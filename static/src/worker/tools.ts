/** Downloads tools.wasm. The service worker does not download it for everyone, so this stores it for use offline. */

import type { LabSource } from "../core/protocol.ts";
import { loadLab } from "../download/store.ts";
import { type Chunk, type Download, downloadWasm } from "../download/wasm.ts";

/** All sites of an origin share it, with one entry each. */
const CACHE = "quorumlab.tools";
const DOWNLOAD_TIMEOUT_MS = 120_000;

/** `progress` receives the fraction that has been downloaded. It is not called for a stored module. */
export async function toolsModule(source: LabSource, progress?: (done: number) => void): Promise<WebAssembly.Module> {
  const stored = await loadLab(source.url)
    .then(async (local) => local && WebAssembly.compile(await read(local)))
    .catch(() => undefined);
  if (stored !== undefined) {
    return stored;
  }
  progress?.(0);
  const download = await downloadWasm(source, AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS));
  const bytes = await read(download, (loaded) => progress?.(loaded / source.bytes));
  const module = await WebAssembly.compile(bytes);
  try {
    await store(source.url, bytes);
  } catch {
    // The page still works online, for example over plain HTTP, where there is no Cache Storage.
  }
  return module;
}

/** Replaces the module of this site's earlier release, which is in the same directory. */
async function store(url: string, bytes: ArrayBuffer): Promise<void> {
  const directoryOf = (file: string): string => new URL(".", new URL(file, location.href)).href;
  const cache = await caches.open(CACHE);
  const earlier = (await cache.keys()).filter((entry) => directoryOf(entry.url) === directoryOf(url));
  await Promise.all(earlier.map((entry) => cache.delete(entry)));
  await cache.put(url, new Response(bytes));
}

function read({ body }: Download, progress?: (loaded: number) => void): Promise<ArrayBuffer> {
  let loaded = 0;
  const counter = new TransformStream<Chunk, Chunk>({
    transform(chunk, controller) {
      loaded += chunk.length;
      progress?.(loaded);
      controller.enqueue(chunk);
    },
  });
  return new Response(body.pipeThrough(counter)).arrayBuffer();
}
