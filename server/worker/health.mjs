// Answers health checks without Go, which takes longer to start than the CPU limit of Cloudflare's free plan.

const bodies = new Map([
  ["/healthz", "ok\n"],
  ["/readyz", "ready\n"],
]);

/** Returns the response to a health check, or null for any other request. */
export async function answerHealthCheck(request, assets) {
  const body = bodies.get(new URL(request.url).pathname);
  if (body === undefined || !["GET", "HEAD"].includes(request.method)) {
    return null;
  }
  // The home page has the site's security headers.
  const home = await assets.fetch(new URL("/", request.url), { method: "HEAD" });
  const headers = new Headers(home.headers);
  for (const name of ["content-length", "content-encoding", "etag"]) {
    headers.delete(name);
  }
  headers.set("content-type", "text/plain; charset=UTF-8");
  headers.set("cache-control", "no-store");
  return home.ok ? new Response(body, { headers }) : new Response("the site is missing\n", { status: 503, headers });
}
