/** Offline use of a server whose workshop has closed its solutions. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { stop, waitUntil } from "./programs.ts";
import { Visit } from "./visit.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
const visit = new Visit();

test("the site works offline while solutions are closed, and gets them when they open", async (t) => {
  const data = mkdtempSync(join(tmpdir(), "quorumlab-"));
  const args = ["serve", "--addr", "127.0.0.1:0", "--data", data];
  const server = spawn(QUORUMLAB_BIN, args, { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => stop(server).then(() => rmSync(data, { recursive: true })));
  let log = "";
  server.stdout.on("data", (chunk) => {
    log += chunk;
  });
  const setupLink = () => /"open":"([^"]+)"/.exec(log)?.[1] ?? "";
  await waitUntil("the setup link", setupLink);
  const { origin } = new URL(setupLink());
  const manifest = readFileSync("dist/site/sw.js", "utf8");
  const asset = (name: string) => origin + new RegExp(`/assets/${name}-[0-9a-f]{10}\\.\\w+`).exec(manifest)?.[0];
  const solution = asset("solution-put-and-get");
  const serverStatus = async () => (await fetch(solution, { method: "HEAD" })).status;

  // The instructor's browser has no service worker.
  const page = await visit.open({ serviceWorkers: "allow" }, origin);
  const instructor = await visit.context.browser()?.newPage({ serviceWorkers: "block" });
  assert.ok(instructor);
  await instructor.goto(setupLink());
  await instructor.getByLabel("Password").fill("correct horse");
  await instructor.getByLabel("Password").press("Enter");
  await instructor.getByRole("link", { name: "New workshop" }).click();
  await instructor.locator('input[name="task"][value="put-and-get"]').check();
  await instructor.locator('input[name="task"][value="kill-the-leader"]').check();
  await instructor.locator('input[name="title"]').fill("Closed solutions");
  await instructor.locator('input[name="title"]').press("Enter");
  await waitUntil("the solutions to close", async () => (await serverStatus()) === 403);

  await page.goto(`${origin}/licenses/`);
  await visit.offlineReady();
  await page.reload();
  const status = (url: string) => page.evaluate(async (url) => (await fetch(url)).status, url);
  assert.equal(await status(solution), 403);

  await instructor.locator(`a[href$="/settings"]`).first().click();
  await instructor.waitForURL("**/settings");
  await instructor.getByRole("button", { name: "Close now" }).click();
  await instructor.getByRole("button", { name: "Close the workshop" }).click();
  await waitUntil("the solutions to open", async () => (await serverStatus()) === 200);
  assert.equal(await status(solution), 200);

  // Only that one file was fetched again. Everything else is as it was cached while solutions were closed.
  await instructor.close();
  await stop(server);
  assert.equal(await status(solution), 200);
  assert.equal(await status(asset("solution-kill-the-leader")), 403);
  const variants = await page.evaluate(async (url) => (await fetch(url)).json(), asset("variants-put-and-get"));
  assert.equal(variants[0].solution, "");
  await page.goto(`${origin}/lessons/put-and-get/`);
  await page.locator('[data-start-exercise="put-and-get"]').click();
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await visit.prompt();
  await visit.type("etcdctl put name offline");
  await visit.shows("OK");
  visit.complaints = visit.complaints.filter((text) => !text.includes("status of 403"));
});
