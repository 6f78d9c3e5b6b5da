/** A Worker of the page /layout/. One downloads both modules and runs layout.wasm, and the others run trials. */

import { Planner, type Run, Simulator } from "../core/layout/modules.ts";
import type { Reply, Request } from "../core/layout/protocol.ts";
import type { LabSource } from "../core/protocol.ts";
import { loadLab } from "../download/store.ts";
import { type Download, downloadWasm } from "../download/wasm.ts";
import { labModule } from "./module.ts";

/** The service worker deletes other caches whose names start with "quorumlab-". */
const CACHE = "quorumlab.layout";
const DOWNLOAD_TIMEOUT_MS = 120_000;

let planner: Planner | undefined;
let simulator: Simulator | undefined;

/** A checkpoint has about 10 MB, so it is moved instead of copied. */
function reply(message: Reply): void {
  const state = "result" in message ? (message.result as Partial<Run> | null)?.state : undefined;
  postMessage(message, state === undefined ? [] : [state.buffer]);
}

addEventListener("message", ({ data }: MessageEvent<Request & { readonly id: number }>) => {
  handle(data).then(
    (result) => reply({ id: data.id, result }),
    (error) => reply({ id: data.id, error: error instanceof Error ? error.message : String(error) }),
  );
});

async function handle(request: Request): Promise<unknown> {
  switch (request.type) {
    case "planner":
      planner = new Planner(await plannerModule(request.source));
      return null;
    case "ask":
      return planner?.ask(request.question) ?? Promise.reject(new Error("layout.wasm has not loaded"));
    case "lab":
      return labModule(request.source, (loaded) => reply({ loaded }));
    case "simulate":
      simulator ??= new Simulator(request.lab);
      return simulator.run(request.leg);
  }
}

/** The service worker does not download layout.wasm for everyone, so this stores it for use offline. */
async function plannerModule(source: LabSource): Promise<WebAssembly.Module> {
  const read = ({ body }: Download) => new Response(body).arrayBuffer();
  const local = await loadLab(source.url);
  const stored =
    local &&
    (await read(local)
      .then((bytes) => WebAssembly.compile(bytes))
      .catch(() => undefined));
  if (stored !== undefined) {
    return stored;
  }
  const bytes = await read(await downloadWasm(source, AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS)));
  const module = await WebAssembly.compile(bytes);
  try {
    await caches.delete(CACHE); // it may have the module of an earlier release
    await (await caches.open(CACHE)).put(source.url, new Response(bytes));
  } catch {
    // The page still works online, for example over plain HTTP, where there is no Cache Storage.
  }
  return module;
}
