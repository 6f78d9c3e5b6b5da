/** When the lab is downloaded, and what the page shows meanwhile. */

import assert from "node:assert/strict";
import { after, before } from "node:test";
import { liveTest } from "./harness/live.ts";
import { Host, holdTimer, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = "/lessons/leader-and-followers/";
const host = new Host("dist/site");
before(() => host.start());
after(() => host.stop());

/** The images of worlds are modules as well, and come with each page. */
const modules = () => host.asked.filter((file) => file.includes(".wasm"));
const labs = () => modules().filter((file) => /\/lab-[^/]+$/.test(file));

liveTest("the home page fetches the lab ahead, and the lesson finds it", async () => {
  const page = await visit.open({}, host.url);
  // The home page registers the service worker once its lab is running.
  await page.addInitScript(() => {
    navigator.serviceWorker.register = () => new Promise(() => document.documentElement.classList.add("lab-loaded"));
  });
  await page.goto(host.url);
  await page.locator("html.lab-loaded").waitFor();
  assert.equal(labs().length, 1);
  await page.goto(host.url + lesson);
  await visit.prompt();
  await visit.type("echo $((4200 + 42))");
  await visit.shows("4242");
  assert.equal(labs().length, 1);
});

liveTest("where bytes cost something, nothing is fetched ahead", async () => {
  host.asked.length = 0;
  const page = await visit.open({}, host.url);
  await page.addInitScript(() =>
    Object.defineProperty(navigator, "connection", { value: { saveData: true, effectiveType: "4g" } }),
  );
  // The page decides when it is first idle, and the test decides when that is.
  await page.addInitScript(() => {
    window.requestIdleCallback = (becomeIdle) => Object.assign(window, { becomeIdle }) && 0;
    window.Worker = function download() {
      throw new Error("the lab is being downloaded");
    } as never;
    navigator.serviceWorker.register = () => Promise.reject(console.error("the site is being cached"));
  });
  await page.goto(host.url);
  await page.locator(".stage-svg .member").first().waitFor();
  await page.evaluate("becomeIdle()");
  await visit.pageTimer(0);
  assert.deepEqual(modules(), []);
});

liveTest("a download counts what travels, says when nothing comes, gives up, and is tried again", async (t) => {
  const page = await visit.open({}, host.url);
  const [lab = ""] = /\/assets\/lab-[^"]+\.wasm/.exec((host.read("/lab/index.html") ?? "").toString()) ?? [];
  host.stalled.add(`${lab}.gz`);
  t.after(host.patchWorker(holdTimer(20_000)));
  await page.goto(host.url + lesson);
  const megabytes = ((host.read(`${lab}.gz`)?.length ?? 0) / 1e6).toFixed(1);
  await page.getByText(new RegExp(`[1-4]\\.\\d MB of ${megabytes} MB`)).waitFor();
  await page.getByText("The download has stalled").waitFor();
  await page.workers()[0]?.evaluate("fireTimer()");
  await page.getByText("The lab could not load").waitFor();
  assert.match(
    (await page.locator(".overlay pre").textContent()) ?? "",
    /failed at [3-6]\d%: no data received for 20 seconds/,
  );
  host.stalled.delete(`${lab}.gz`);
  await page.getByRole("button", { name: "Try again" }).click();
  await visit.prompt();
});

liveTest("a policy without wasm-unsafe-eval is named as the cause, and the lab is not downloaded", async (t) => {
  host.asked.length = 0;
  host.headers["Content-Security-Policy"] = "script-src 'self'";
  t.after(() => delete host.headers["Content-Security-Policy"]);
  const page = await visit.open({}, host.url);
  await page.goto(host.url + lesson);
  await page.getByRole("alert").getByText("add 'wasm-unsafe-eval' to script-src").waitFor();
  await page.goto(host.url);
  await page.getByText("Its script-src needs 'wasm-unsafe-eval'").waitFor();
  assert.deepEqual(modules(), []);
});
