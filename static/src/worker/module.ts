/**
 * lab.wasm, fetched and compiled while it arrives. This happens in the Worker,
 * so that the page can be read and scrolled meanwhile; the page hears of every
 * part that has come.
 */

import { type LabSource, WASM_FORBIDDEN } from "../core/protocol.ts";
import { inHttpCache, loadLab, saveLab } from "../download/store.ts";
import { type Download, downloadWasm } from "../download/wasm.ts";
import { Opener } from "./opener.ts";

/** Progress is told this often, not for each of some thousand chunks. */
const PROGRESS_EVERY_MILLIS = 50;

/** Receives the number of uncompressed bytes so far, and the compression used on the network. */
type Progress = (loaded: number, encoding: string) => void;

let compiled: { readonly sha256: string; readonly module: Promise<WebAssembly.Module> } | undefined;

/**
 * labModule compiles a lab once for the life of the Worker. A download that
 * failed is tried again by the next call.
 */
export function labModule(lab: LabSource, progress: Progress = () => undefined): Promise<WebAssembly.Module> {
  if (compiled?.sha256 !== lab.sha256) {
    const module = loadModule(lab, progress);
    compiled = { sha256: lab.sha256, module };
    module.catch(() => (compiled = undefined));
  }
  return compiled!.module;
}

/** Prefers the local copy of a lab, and downloads it if that is missing or damaged. */
async function loadModule(lab: LabSource, progress: Progress): Promise<WebAssembly.Module> {
  checkPolicy();
  const local = await loadLab(lab.url);
  const module = local && (await compile(local, progress).catch(() => undefined));
  return module ?? fetchModule(lab, progress);
}

/** Throws before any download if the host forbids WebAssembly. Nothing else makes an empty module fail to compile. */
function checkPolicy(): void {
  try {
    new WebAssembly.Module(new Uint8Array([0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0]));
  } catch {
    throw new Error(WASM_FORBIDDEN);
  }
}

/**
 * Firefox freezes a page that the learner leaves, and a compilation that is waiting for bytes there blocks those of all
 * later pages. A page that holds a lock is discarded instead. Plain HTTP has no locks, so there the bytes come first.
 */
async function compile({ body, encoding }: Download, progress: Progress, patience?: Patience): Promise<WebAssembly.Module> {
  const counted = body.pipeThrough(counter((loaded) => progress(loaded, encoding), patience));
  const response = new Response(counted, { headers: { "Content-Type": "application/wasm" } });
  if (navigator.locks === undefined) {
    return WebAssembly.compile(await response.arrayBuffer());
  }
  const module = WebAssembly.compileStreaming(response);
  navigator.locks.request("quorumlab.compiling", { mode: "shared" }, () => module).catch(() => undefined);
  return module;
}

async function fetchModule(lab: LabSource, progress: Progress): Promise<WebAssembly.Module> {
  const patience = new Patience();
  let loaded = 0;
  let ended = false; // a late report must not replace the error
  try {
    const download = await downloadWasm(lab, patience.signal);
    const module = await compile(download, (bytes, encoding) => ended || progress((loaded = bytes), encoding), patience);
    // Brotli reaches scripts already decoded, which is slow to store. Usually the HTTP cache makes that unnecessary.
    if (download.encoding !== "br" || !(await inHttpCache(lab.compressed ? `${lab.url}.br` : lab.url))) {
      await saveLab(lab.url, download.received);
    }
    return module;
  } catch (error) {
    const why = patience.signal.aborted ? `no data received for ${PATIENCE_MILLIS / 1000} seconds` : (error as Error).message;
    throw new Error(`the download of lab.wasm failed${loaded > 0 && loaded < lab.bytes ? ` at ${Math.floor((100 * loaded) / lab.bytes)}%` : ""}: ${why}`);
  } finally {
    ended = true;
    patience.end();
  }
}

/** A connection that is gone often says nothing; after so long without a byte the download is given up. */
const PATIENCE_MILLIS = 20_000;

class Patience {
  private readonly controller = new AbortController();
  private timer: ReturnType<typeof setTimeout> | undefined;
  readonly signal = this.controller.signal;

  constructor() {
    this.renew();
  }

  renew(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.controller.abort(), PATIENCE_MILLIS);
  }

  end(): void {
    clearTimeout(this.timer);
  }
}

// A Response of our own around the counted body costs nothing that could be
// measured, beside compileStreaming(fetch(…)) or a clone, on first visits or
// later ones: what V8 keeps of a module's code makes no difference to a boot.

/** counter counts decoded bytes: with a Content-Encoding the response's length is another number. */
function counter(progress: (loaded: number) => void, patience?: Patience): TransformStream<Uint8Array, Uint8Array> {
  let loaded = 0;
  let told = 0;
  let trailing: ReturnType<typeof setTimeout> | undefined;
  let opener: Opener;
  return new TransformStream({
    start: (controller) => void (opener = new Opener((opened) => controller.enqueue(opened))),
    transform(chunk) {
      loaded += chunk.length;
      patience?.renew();
      const now = performance.now();
      clearTimeout(trailing);
      if (now - told >= PROGRESS_EVERY_MILLIS) {
        told = now;
        progress(loaded);
      } else {
        trailing = setTimeout(() => progress(loaded), PROGRESS_EVERY_MILLIS); // in case no further chunk arrives
      }
      opener.take(chunk);
    },
    flush: () => {
      clearTimeout(trailing);
      opener.end();
      patience?.end();
      progress(loaded);
    },
  });
}
