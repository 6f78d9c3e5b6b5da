/** An instructor's own lesson and exercise, served beside the course by `quorumlab serve --content`. */

import assert from "node:assert/strict";
import { spawn, type ChildProcess } from "node:child_process";
import { after, before, beforeEach, test } from "node:test";
import { Visit } from "./visit.ts";

const folder = "server/cmd/quorumlab/testdata/own-course";
const visit = new Visit();
let server: ChildProcess;
let own = "";

before(async () => {
  server = spawn(process.env["QUORUMLAB_BIN"] ?? "dist/quorumlab", ["serve", "--addr", "127.0.0.1:0", "--content", folder], { stdio: ["ignore", "pipe", "inherit"] });
  own = await new Promise<string>((found, failed) => {
    let text = "";
    server.stdout?.on("data", (chunk: Buffer) => {
      text += chunk.toString();
      const match = /"url":"(http:[^"]+)\/"/.exec(text);
      if (match !== null) {
        found(match[1] ?? "");
      }
    });
    server.once("exit", (code) => failed(new Error(`the server ended with ${code}`)));
  });
});
after(() => server.kill("SIGTERM"));
beforeEach(() => visit.open({}, own));

test("an own lesson stands in the course, its block runs, its exercise is passed", async () => {
  const { page } = visit;
  await page.goto(own);
  await page.locator("h3", { hasText: "At our house" }).waitFor();
  assert.deepEqual(await visit.violations(), []);
  await page.getByRole("link", { name: "Our backups" }).click();
  await visit.prompt();
  await page.locator("[data-run] button").first().click();
  await visit.shows("OK");
  assert.deepEqual(await visit.violations(), []);
  await page.locator('[data-start-exercise="save-before-you-break"]').click();
  await visit.until("the world of the exercise", async () => (await page.locator("#checklist").textContent())?.includes("The job nightly is enabled") ?? false);
  await visit.prompt();
  await visit.type("etcdctl put /jobs/nightly enabled");
  await visit.type("lab kill follower");
  await page.getByRole("button", { name: "Why it works" }).click();
  await page.getByText("The job was written to a majority").first().waitFor();
});

test("search finds an own lesson", async () => {
  const { page } = visit;
  await page.goto(own);
  await visit.openSearch();
  await page.keyboard.type("nightly");
  await page.locator(".search-hit", { hasText: "Our backups" }).first().waitFor();
  await page.keyboard.press("Enter");
  await page.waitForURL("**/lessons/our-backups/**");
});
