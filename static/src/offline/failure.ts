/**
 * Why the service worker could not store the site. The browser tells a page only that it failed, and an update can
 * fail before any page listens, so the worker leaves the reason in Cache Storage. Nothing here rejects.
 */

export type Failure =
  | { readonly reason: "network" | "storage" | "nonce" }
  | { readonly reason: "status"; readonly url: string; readonly status: number }
  | { readonly reason: "altered"; readonly url: string }
  | { readonly reason: "other"; readonly detail: string };

/** How the service worker replies when a page asks it to check its cache. */
export type Repair = "intact" | "repaired" | Failure;

export class InstallError extends Error {
  constructor(readonly failure: Failure) {
    super(`the site was not stored: ${JSON.stringify(failure)}`);
  }
}

/** All sites of an origin share it, with one entry each. */
const CACHE = "quorumlab.failure";

export function describeFailure(error: unknown): Failure {
  if (error instanceof InstallError) {
    return error.failure;
  }
  if (error instanceof DOMException && error.name === "QuotaExceededError") {
    return { reason: "storage" };
  }
  if (error instanceof TypeError) {
    return { reason: "network" }; // how fetch and its streams report every network error
  }
  return { reason: "other", detail: error instanceof Error ? error.message : String(error) };
}

/** `worker` is the path of the service worker, because several sites can share an origin. */
export async function saveFailure(worker: string, failure: Failure): Promise<void> {
  try {
    const cache = await caches.open(CACHE);
    await cache.put(worker, new Response(JSON.stringify(failure)));
  } catch {
    // The page reports the failure without a reason.
  }
}

export async function loadFailure(worker: string): Promise<Failure | undefined> {
  try {
    const saved = await caches.match(worker, { cacheName: CACHE });
    return (await saved?.json()) as Failure | undefined;
  } catch {
    return undefined;
  }
}

export async function clearFailure(worker: string): Promise<void> {
  try {
    await (await caches.open(CACHE)).delete(worker);
  } catch {
    // Without Cache Storage, none was saved.
  }
}
