/** Gets the files of this version from earlier versions, from packs or one by one, and verifies what it downloads. */

import { decompress } from "fzstd";
import { loadLab } from "../download/store.ts";
import { type Download, downloadWasm } from "../download/wasm.ts";
import { InstallError } from "./failure.ts";
import { assets, at, type Hashed, manifest, type SiteFile } from "./manifest.ts";

/** A header that marks a cached response without its solutions. Each use checks whether they are open again. */
export const WITHHELD = "Quorumlab-Withheld";

/** The page has downloads of its own. */
const MAX_DOWNLOADS = 4;

/** The headers that apply to the whole site, unlike those that describe one file. */
const POLICY_HEADER =
  /^(content-security-policy|cross-origin-|permissions-policy|referrer-policy|report|x-content-type-options|x-frame-)/;

type Responses = Map<string, Response>;

/** Returns the response for each URL of the manifest. The first error cancels the other downloads. */
export async function fetchAll(): Promise<Responses> {
  const responses = await findStored();
  const missing = () => manifest.files.filter((file) => !responses.has(file.url));
  const policy = await fetchPolicy();
  const needed = new Set(missing().map((file) => file.pack));
  await forEach([...manifest.packs.entries()], async ([index, pack], signal) => {
    if (needed.has(index + 1)) {
      const files = manifest.files.filter((file) => file.pack === index + 1);
      await fetchPack(pack, files, policy, responses, signal);
    }
  });
  await forEach(missing(), async (file, signal) => {
    responses.set(file.url, await fetchFile(file, signal));
  });
  return responses;
}

async function forEach<T>(items: readonly T[], run: (item: T, signal: AbortSignal) => Promise<void>): Promise<void> {
  const queue = [...items];
  const failure = new AbortController();
  const { signal } = failure;
  const work = async (): Promise<void> => {
    for (let item = queue.shift(); item !== undefined && !signal.aborted; item = queue.shift()) {
      await run(item, signal);
    }
  };
  await Promise.all(Array.from({ length: MAX_DOWNLOADS }, () => work().catch((error) => failure.abort(error))));
  signal.throwIfAborted();
}

/** Returns the files that an earlier version has stored. Only a name with a hash means the same in every version. */
async function findStored(): Promise<Responses> {
  const responses: Responses = new Map();
  const hashed = manifest.files.filter((file) => file.url.startsWith(assets));
  await forEach(hashed, async ({ url }) => {
    const stored = await caches.match(url);
    if (stored !== undefined && !stored.headers.has(WITHHELD)) {
      // An unread body would hold on to its cache entry.
      responses.set(url, new Response(await stored.arrayBuffer(), stored));
    }
  });
  return responses;
}

/**
 * Returns the security headers of the home page, which files from packs are served with. Those of the build would
 * override the owner's choices, and a pack's own headers need not forbid framing.
 */
async function fetchPolicy(): Promise<Headers> {
  const url = at("/");
  let response = await fetch(url, { method: "HEAD", cache: "no-store" });
  if (!response.ok) {
    response = await fetch(url, { cache: "no-cache" }); // The host may not support HEAD.
    await response.body?.cancel();
  }
  if (!response.ok) {
    throw new InstallError({ reason: "status", url, status: response.status });
  }
  const policy = new Headers();
  response.headers.forEach((value, name) => {
    if (POLICY_HEADER.test(name)) {
      policy.set(name, value);
    }
  });
  // Such a policy allows only scripts that the host has marked in the page, so no page from a pack would work.
  if (policy.get("Content-Security-Policy")?.includes("'strict-dynamic'")) {
    throw new InstallError({ reason: "nonce" });
  }
  return policy;
}

/** Adds the files of a pack to `responses`, unless it has solutions and the server refuses it. */
async function fetchPack(
  pack: Hashed,
  files: readonly SiteFile[],
  policy: Headers,
  responses: Responses,
  signal: AbortSignal,
): Promise<void> {
  let packed: ArrayBuffer;
  try {
    packed = await (await fetchVerified(pack, signal)).arrayBuffer();
  } catch (error) {
    const failure = error instanceof InstallError ? error.failure : undefined;
    if (pack.solutions && failure?.reason === "status" && failure.status === 403) {
      return;
    }
    throw error;
  }
  const contents = decompress(new Uint8Array(packed));
  let offset = 0;
  for (const file of files) {
    const end = offset + (file.bytes ?? 0);
    const bytes = contents.slice(offset, end);
    offset = end;
    if (!(await hasIntegrity(file, bytes))) {
      throw new InstallError({ reason: "altered", url: file.url });
    }
    const headers = new Headers(policy);
    headers.set("Content-Type", file.type ?? "");
    responses.set(file.url, new Response(bytes, { headers }));
  }
}

async function fetchFile(file: SiteFile, signal: AbortSignal): Promise<Response> {
  if (file.lab) {
    const local = await loadLab(file.url);
    const verified = local && (await verifyLab(file, local).catch(() => undefined));
    return verified ?? verifyLab(file, await downloadWasm(file, signal));
  }
  return file.solutions ? fetchSolutions(file, signal) : fetchVerified(file, signal);
}

/**
 * The HTTP cache would keep a wrong response for an asset for a year, so a second attempt bypasses it. The `integrity`
 * option of fetch is not used, because its failure looks like a network error.
 */
async function fetchVerified(file: Hashed, signal: AbortSignal, cache: RequestCache = "default"): Promise<Response> {
  const { url } = file;
  const response = await fetch(url, { signal, cache });
  const bytes = await response.arrayBuffer();
  if (response.ok && (await hasIntegrity(file, bytes))) {
    return new Response(bytes, response);
  }
  if (cache === "default" && url.startsWith(assets)) {
    return fetchVerified(file, signal, "reload");
  }
  throw new InstallError(response.ok ? { reason: "altered", url } : { reason: "status", url, status: response.status });
}

async function verifyLab(file: SiteFile, { body }: Download): Promise<Response> {
  const bytes = await new Response(body).arrayBuffer();
  if (!(await hasIntegrity(file, bytes))) {
    throw new InstallError({ reason: "altered", url: file.url });
  }
  return new Response(bytes, { headers: { "Content-Type": "application/wasm" } });
}

/** Accepts the complete file, or the server's replacement: a 403, or a no-store copy without the solutions. */
export async function fetchSolutions(file: SiteFile, signal: AbortSignal): Promise<Response> {
  const { url } = file;
  const response = await fetch(url, { signal });
  const { ok, status } = response;
  const bytes = await response.arrayBuffer();
  const type = response.headers.get("Content-Type") ?? "text/plain";
  const headers = new Headers({ "Content-Type": type });
  if (!ok || !(await hasIntegrity(file, bytes))) {
    const redacted = ok && type.includes("json") && response.headers.get("Cache-Control")?.includes("no-store");
    if (status !== 403 && !redacted) {
      throw new InstallError(ok ? { reason: "altered", url } : { reason: "status", url, status });
    }
    headers.set(WITHHELD, "true");
  }
  return new Response(bytes, { status, headers });
}

async function hasIntegrity({ integrity }: Hashed, bytes: BufferSource): Promise<boolean> {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return integrity === `sha256-${btoa(String.fromCharCode(...digest))}`;
}
