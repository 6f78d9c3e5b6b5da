// The site below a path of somebody's web space: a host that sends no headers of ours, calls lab.wasm a file of bytes, and has other things at its root.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { after, before } from "node:test";
import { liveTest } from "./harness/live.ts";
import { checkSnapshot } from "./panels.ts";
import { Visit } from "./visit.ts";

const BASE = "/~smith/course/lab";
const types: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".css": "text/css",
  ".js": "text/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
};
const missing: string[] = [];
const host = createServer((request, response) => {
  const { pathname } = new URL(request.url ?? "/", "http://host");
  const name = pathname.startsWith(`${BASE}/`) ? pathname.slice(BASE.length) : "/nothing/of/ours";
  try {
    const body = readFileSync(join("dist/site", name.endsWith("/") ? `${name}index.html` : name));
    response
      .writeHead(200, { "Content-Type": types[extname(name) || ".html"] ?? "application/octet-stream" })
      .end(body);
  } catch {
    missing.push(pathname);
    response.writeHead(404).end();
  }
});
let url = "";
const visit = new Visit();

before(async () => {
  await new Promise<void>((listening) => host.listen(0, "127.0.0.1", listening));
  const address = host.address();
  url = `http://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}`;
});
after(() => {
  host.closeAllConnections();
  host.close();
});

liveTest("the site works below any path, without its headers", async () => {
  const page = await visit.open({ serviceWorkers: "allow" }, url);
  await page.goto(`${url}${BASE}/`);
  await page.locator("#start").click();
  await page.getByRole("link", { name: "Skip the introduction" }).click();
  await visit.prompt();
  assert.ok(page.url().startsWith(`${url}${BASE}/lessons/`), page.url());
  await visit.type("echo here");
  await visit.shows("here");
  for (const next of ["exercises/kill-the-leader", "lessons/quorum-table"]) {
    await page.locator("a[rel=next]").first().click();
    await page.waitForURL(`${url}${BASE}/${next}/`);
    await visit.prompt();
  }
  await checkSnapshot(page);
  await visit.openSearch();
  await page.locator(".search-field").fill("quorum");
  await page.locator(".search [role=option]").first().click();
  await page.waitForURL(`${url}${BASE}/**`);
  await page.goto(`${url}${BASE}/exam/`);
  const scope = (): Promise<string | undefined> =>
    page.evaluate(() => navigator.serviceWorker.getRegistration().then((found) => found?.scope));
  await visit.until("a service worker", async () => (await scope()) !== undefined);
  assert.equal(await scope(), `${url}${BASE}/`, "it has the site and nothing else");
  assert.deepEqual(missing, []);
});
