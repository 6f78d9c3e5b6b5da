// Serves the lab, which exceeds Cloudflare's 25 MiB file limit, from its compressed files. NAME.wasm uses content
// negotiation. NAME.wasm.br gets a Content-Encoding header if the client accepts brotli. NAME.wasm.gz is sent unchanged.

import worker from "../../dist/worker/worker.mjs";
import { answerHealthCheck } from "./health.mjs";

const lab = /^(\/assets\/lab-[0-9a-f]+\.wasm)(\.br|\.gz)?$/;

/** The first of the packed forms that a client reads, with its ending; gzip if it reads none. */
function form(request) {
  const accepts = request.cf?.clientAcceptEncoding || request.headers.get("accept-encoding") || "";
  return [["br", ".br"], ["gzip", ".gz"]].find(([encoding]) => accepts.includes(encoding)) ?? ["", ".gz"];
}

export default {
  ...worker,
  async fetch(request, env, ctx) {
    const health = await answerHealthCheck(request, env.ASSETS);
    if (health !== null) {
      return health;
    }
    const url = new URL(request.url);
    const [, path, suffix] = lab.exec(url.pathname) ?? [];
    if (path === undefined) {
      return url.pathname.startsWith("/assets/") ? env.ASSETS.fetch(request) : worker.fetch(request, env, ctx);
    }
    const [encoding, ending] = form(request);
    if (suffix === ".gz" || (suffix === ".br" && encoding !== "br")) {
      return env.ASSETS.fetch(request);
    }
    url.pathname = path + ending;
    const packed = await env.ASSETS.fetch(new Request(url, request));
    if (!packed.ok) {
      return packed;
    }
    const headers = new Headers(packed.headers);
    headers.set("content-type", "application/wasm");
    headers.set("vary", "accept-encoding");
    if (encoding === "") {
      headers.delete("content-length");
      return new Response(packed.body?.pipeThrough(new DecompressionStream("gzip")), { headers });
    }
    headers.set("content-encoding", encoding);
    return new Response(packed.body, { headers, encodeBody: "manual" });
  },
};
