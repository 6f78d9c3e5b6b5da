// Stands in for the service worker: what an earlier visit has kept at this
// address would be shown in the place of what is written now. It takes the
// caches away, and itself; pages out of them are asked for again.
self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(forget()));

async function forget() {
  const kept = (await caches.keys()).filter((name) => /^quorumlab[ -]/.test(name));
  await Promise.all(kept.map((name) => caches.delete(name)));
  await self.registration.unregister();
  if (kept.length > 0) {
    const pages = await self.clients.matchAll({ type: "window" });
    await Promise.allSettled(pages.map((page) => page.navigate(page.url)));
  }
}
