/**
 * Checks the table behind the verdicts of `site check` against Chromium. Each policy gets a real page of the site, and
 * small stand-ins for the lab's Worker and the service worker that ask for the same permissions.
 */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import { browserFor, newContext } from "./chromium.ts";
import { Host } from "./visit.ts";

const TABLE = "server/site/sitecheck/testdata/policies.txt";
const ORIGIN = "http://lab.school.localhost:8080";

const host = new Host(`${process.cwd()}/dist/site`);
before(() => host.start());
after(() => host.stop());

const assetOf = (pattern: RegExp): string =>
  pattern.exec(String(host.read("/sw.js")))?.[0] ?? assert.fail(`no ${pattern}`);
const worker = assetOf(/\/assets\/lab\.worker-\w+\.js/);
const lab = assetOf(/\/assets\/lab-\w+\.wasm/);
const font = assetOf(/\/assets\/[\w-]+\.woff2/);

host.changed.set(`${lab}.gz`, Buffer.from(""));
host.changed.set("/sw.js", Buffer.from('oninstall = (event) => event.waitUntil(fetch("/", { method: "HEAD" }));'));
host.changed.set(
  worker,
  Buffer.from(`try {
    new WebAssembly.Module(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]));
    fetch("${lab}.gz").then(() => postMessage(null), () => postMessage("downloads"));
  } catch {
    postMessage("WebAssembly");
  }`),
);

/** Returns the first thing that does not work in a page whose scripts run. Runs in the page. */
async function probe([worker, font]: readonly [string, string]): Promise<string> {
  const form = document.body.appendChild(document.createElement("form"));
  const checks: Record<string, () => unknown> = {
    styles: () => getComputedStyle(document.querySelector(".foot") as Element).display === "flex",
    Workers: () =>
      new Promise((resolve, reject) => {
        Object.assign(new Worker(worker), {
          onmessage: ({ data }: MessageEvent) => resolve(data ?? true),
          onerror: reject,
        });
      }),
    async offline() {
      const scope = `/${Math.random()}/`; // that of an earlier row would not be installed again
      const registration = await navigator.serviceWorker?.register("/sw.js", { scope }); // plain HTTP never works offline
      const installing = registration?.installing;
      await new Promise((resolve) =>
        installing ? installing.addEventListener("statechange", resolve) : resolve(null),
      );
      return registration === undefined || (registration.waiting ?? registration.active) !== null;
    },
    forms() {
      let submitted = false;
      form.onsubmit = (event) => {
        event.preventDefault();
        submitted = true;
      };
      form.requestSubmit();
      return submitted;
    },
    tabs() {
      const tab = open();
      tab?.close();
      return tab !== null;
    },
    saving() {
      // Chromium refuses a download silently, before this event.
      let began = false;
      (Reflect.get(window, "navigation") as EventTarget).addEventListener("navigate", (event) => {
        event.preventDefault();
        began = true;
      });
      Object.assign(document.createElement("a"), { href: URL.createObjectURL(new Blob()), download: "run" }).click();
      return began;
    },
    fonts: () => new FontFace("probe", `url(${font})`).load(),
    images() {
      const icon = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg'/%3E";
      return Promise.all([icon, "/favicon.svg"].map((src) => Object.assign(new Image(), { src }).decode()));
    },
  };
  for (const [name, check] of Object.entries(checks)) {
    const result = await Promise.resolve()
      .then(check)
      .catch(() => false);
    if (typeof result === "string") {
      return result;
    }
    if (!result) {
      return name;
    }
  }
  return "nothing";
}

async function firstFailure(page: Page, origin: string): Promise<string> {
  await page.goto(`${origin}/licenses/`);
  // Modules run before the load event, and one of them enables this button.
  if (await page.evaluate(() => document.querySelector("#theme-button:disabled") !== null)) {
    return "scripts";
  }
  return page.evaluate(probe, [worker, font] as const);
}

test("Chromium blocks what site check says that a policy blocks", async (t) => {
  // Every origin of the table leads to the host on loopback.
  const browser = await browserFor("shell", [`--host-resolver-rules=MAP * ${new URL(host.url).host}`]);
  const context = await newContext(browser, { serviceWorkers: "allow" });
  t.after(() => context.close());
  const page = await context.newPage();
  const rows = readFileSync(TABLE, "utf8").match(/^\w.*/gm) ?? [];
  const wrong: string[] = [];
  for (const row of rows) {
    const [expected, policy = "", extra = ""] = row.split("|").map((cell) => cell.trim());
    const [header = "", value] = extra.split(": ");
    for (const name of Object.keys(host.headers)) {
      delete host.headers[name];
    }
    const headers = { "Content-Security-Policy": policy, "Cache-Control": "no-store" };
    Object.assign(host.headers, headers, value && { [header]: value });
    const failure = await firstFailure(page, extra.startsWith("http:") ? extra : ORIGIN);
    if (failure !== expected) {
      wrong.push(`${failure}, in: ${row}`);
    }
  }
  assert.ok(rows.length > 0);
  assert.deepEqual(wrong, []);
});
