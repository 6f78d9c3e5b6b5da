/**
 * The service worker: the whole site, lab.wasm included, for a browser that
 * has been here once. server/site/build puts `manifest` and `assets` in front
 * of this script.
 *
 * A version is taken whole or not at all: each file is fetched with the hash
 * it must have, and one that is missing or another leaves nothing. A page is
 * served out of the version that is at work, together with all that it asks
 * for; a newer one waits until the learner agrees to it. Files whose names
 * hold their hash are the same in every version, so a tab that was opened by
 * an older one still finds its own. The exception is a link to an exercise that
 * the cached lesson lacks, which loads the server's page.
 */

import { deleteLab, loadLab } from "../download/store.ts";
import { type Download, downloadWasm } from "../download/wasm.ts";

interface SiteFile {
  readonly url: string;
  readonly integrity: string;
  /** The file is the lab, which the page has usually downloaded already. */
  readonly lab?: boolean;
  readonly compressed?: boolean;
  /** The file contains solutions. During a workshop, the server may refuse it or remove them. */
  readonly solutions?: boolean;
}

interface Manifest {
  readonly version: string;
  readonly files: readonly SiteFile[];
}

const scope = self as unknown as ServiceWorkerGlobalScope & { readonly manifest: Manifest; readonly assets: string };
/** The site may lie below any path of its host. */
const root = scope.location.pathname.replace(/[^/]*$/, "");
const at = (address: string): string => root + address.slice(1);
const manifest: Manifest = { ...scope.manifest, files: scope.manifest.files.map((file) => ({ ...file, url: at(file.url) })) };
const assets = at(scope.assets);

const PREFIX = "quorumlab-";
const ours = PREFIX + manifest.version;
const listed = new Map(manifest.files.map((file) => [file.url, file]));
/** So many downloads at once: the page has some of its own. */
const AT_ONCE = 4;
/** A header that marks a cached response without its solutions. Each use checks whether they are open again. */
const WITHHELD = "Quorumlab-Withheld";
const RECHECK_TIMEOUT_MS = 3000;

/**
 * Downloads and verifies every file, and only then creates this version's cache. A browser retries a failed update
 * automatically and may stop the worker during a download. Neither may leave a partial cache behind.
 */
async function take(): Promise<void> {
  const responses = await fetchAll();
  const cache = await caches.open(ours);
  const writes = await Promise.allSettled([...responses].map(([url, response]) => cache.put(url, response)));
  const failed = writes.find((write) => write.status === "rejected");
  if (failed !== undefined) {
    await caches.delete(ours);
    throw failed.reason;
  }
}

/** Returns the response for each URL. The first error cancels the other downloads. */
async function fetchAll(): Promise<Map<string, Response>> {
  const responses = new Map<string, Response>();
  const queue = [...manifest.files];
  const failure = new AbortController();
  const { signal } = failure;
  const next = async (): Promise<void> => {
    for (let file = queue.shift(); file !== undefined && !signal.aborted; file = queue.shift()) {
      const response = await fetchFile(file, signal);
      // An unread body would hold on to its connection or cache entry.
      responses.set(file.url, new Response(await response.arrayBuffer(), response));
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, () => next().catch((error) => failure.abort(error))));
  signal.throwIfAborted();
  return responses;
}

/** A file whose name holds its hash may be here already, from an earlier version or the page's own download. */
async function fetchFile(file: SiteFile, signal: AbortSignal): Promise<Response> {
  const { url, integrity } = file;
  const hashed = url.startsWith(assets);
  const kept = hashed ? await caches.match(url) : undefined;
  if (kept !== undefined && !kept.headers.has(WITHHELD)) {
    return kept;
  }
  if (file.lab) {
    const local = await loadLab(url);
    const verified = local && (await verifyLab(file, local).catch(() => undefined));
    return verified ?? verifyLab(file, await downloadWasm(file, signal));
  }
  if (file.solutions) {
    return fetchSolutions(file, signal);
  }
  const response = await fetch(url, { integrity, signal, cache: hashed ? "default" : "no-cache" });
  if (!response.ok) {
    throw new Error(`${url}: the server answered ${response.status}`);
  }
  return response;
}

async function verifyLab(file: SiteFile, { body }: Download): Promise<Response> {
  const bytes = await new Response(body).arrayBuffer();
  if (!(await hasIntegrity(file, bytes))) {
    throw new Error(`${file.url} failed its integrity check`);
  }
  return new Response(bytes, { headers: { "Content-Type": "application/wasm" } });
}

/** Accepts the complete file, or the server's replacement: a 403, or a no-store copy without the solutions. */
async function fetchSolutions(file: SiteFile, signal: AbortSignal): Promise<Response> {
  const response = await fetch(file.url, { signal });
  const { ok, status } = response;
  const bytes = await response.arrayBuffer();
  const type = response.headers.get("Content-Type") ?? "text/plain";
  const headers = new Headers({ "Content-Type": type });
  if (!ok || !(await hasIntegrity(file, bytes))) {
    const redacted = ok && type.includes("json") && response.headers.get("Cache-Control")?.includes("no-store");
    if (status !== 403 && !redacted) {
      throw new Error(`${file.url} failed its integrity check (status ${status})`);
    }
    headers.set(WITHHELD, "true");
  }
  return new Response(bytes, { status, headers });
}

async function hasIntegrity({ integrity }: SiteFile, bytes: ArrayBuffer): Promise<boolean> {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return integrity === `sha256-${btoa(String.fromCharCode(...digest))}`;
}

/** Older versions go, but for the last one while tabs are open that it may have opened. */
async function tidy(): Promise<void> {
  const others = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== ours);
  const open = await scope.clients.matchAll({ type: "window", includeUncontrolled: true });
  const gone = open.length > 0 ? others.slice(0, -1) : others;
  await Promise.all(gone.map((name) => caches.delete(name)));
  // The cache has the lab now, so the page's copy only takes up space.
  await Promise.all(manifest.files.filter((file) => file.lab).map((file) => deleteLab(file.url)));
}

/** answer serves what belongs to this version; undefined leaves a request to the network. */
function answer(request: Request): Promise<Response> | undefined {
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== scope.location.origin) {
    return undefined;
  }
  // Passing a launch or a sign-in on could change the headers and cookies that the server checks.
  if (url.pathname.startsWith(at("/lti/")) || url.pathname.startsWith(at("/oidc/"))) {
    return undefined;
  }
  const file = listed.get(url.pathname);
  if (file !== undefined) {
    return fromCache(file, request).then((cached) => withLinkedExercise(cached, request));
  }
  if (url.pathname.startsWith(assets)) {
    return caches.match(url.pathname).then((kept) => kept ?? fetch(request));
  }
  if (request.mode === "navigate" && listed.has(`${url.pathname}/`)) {
    return Promise.resolve(Response.redirect(`${url.pathname}/${url.search}`, 301));
  }
  return request.mode === "navigate" ? fetch(request).catch(() => nowhere()) : undefined;
}

/** A browser may throw a cache away; then the network serves as if there had been none. */
async function fromCache(file: SiteFile, request: Request): Promise<Response> {
  const cache = await caches.open(ours);
  const cached = await cache.match(file.url);
  if (!cached?.headers.has(WITHHELD)) {
    return cached ?? fetch(request);
  }
  try {
    const fresh = await fetchSolutions(file, AbortSignal.timeout(RECHECK_TIMEOUT_MS));
    await cache.put(file.url, fresh.clone());
    return fresh;
  } catch {
    return cached;
  }
}

/** A workshop can link to an exercise that is newer than the cached lesson. Only the server's page can start it. */
async function withLinkedExercise(cached: Response, request: Request): Promise<Response> {
  const anchor = /\/lessons\/.*#(exercise-[\w-]+)$/.exec(request.url)?.[1];
  if (anchor === undefined || new RegExp(` id="?${anchor}[" >]`).test(await cached.clone().text())) {
    return cached;
  }
  return fetch(request).catch(() => cached);
}

async function nowhere(): Promise<Response> {
  const page = await caches.match(at("/404.html"));
  return page === undefined ? Response.error() : new Response(page.body, { status: 404, headers: page.headers });
}

scope.addEventListener("install", (event) => event.waitUntil(take()));
scope.addEventListener("activate", (event) => event.waitUntil(tidy()));
scope.addEventListener("fetch", (event) => {
  const response = answer(event.request);
  if (response !== undefined) {
    event.respondWith(response);
  }
});
scope.addEventListener("message", (event) => {
  if ((event.data as { type?: string } | null)?.type === "take-over") {
    void scope.skipWaiting();
  }
});
