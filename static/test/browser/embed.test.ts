// An exercise in a teacher's own page, which lies on another host and hears how it goes.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import test, { after, before } from "node:test";
import type { Told } from "../../src/page/share/embedding.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
let line = "";
const teacher = createServer((_, response) => {
  response.writeHead(200, { "Content-Type": "text/html" });
  response.end(`<!doctype html><title>My course</title><script>heard = []; addEventListener("message", ({ data }) => heard.push(data))</script>${line}`);
});
let url = "";

before(async () => {
  await new Promise<void>((listening) => teacher.listen(0, "127.0.0.1", listening));
  const address = teacher.address();
  url = `http://localhost:${typeof address === "object" && address !== null ? address.port : 0}/`;
});
after(() => {
  teacher.closeAllConnections();
  teacher.close();
});

const heard = (): Promise<Told[]> => visit.page.evaluate(() => (window as unknown as { heard: Told[] }).heard);

test("the line of the share dialog puts an exercise into another page, which hears of it", async () => {
  await visit.open();
  await visit.page.goto(`${site}/exercises/kill-the-leader/`);
  await visit.prompt();
  await visit.page.getByRole("button", { name: "Share this run", exact: true }).click();
  await visit.page.getByText("Embed in a web page").click();
  line = await visit.page.getByLabel("This exercise", { exact: true }).inputValue();
  const page = await visit.open({ viewport: { width: 1100, height: 760 } }, "http://");
  await page.goto(url);
  const lab = page.frameLocator("iframe");
  await visit.until("the lab's prompt", async () => (await lab.locator(".xterm-rows").textContent().catch(() => ""))?.includes("$") === true);
  await lab.locator(".exercise-edge .is-active").first().waitFor({ state: "attached" });
  await lab.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type("lab kill leader\n");
  await visit.until("a step", async () => (await heard()).some((told) => told.type === "step" && told.state === "passed" && told.exercise === "kill-the-leader"));
  assert.equal((await heard())[0]?.type, "ready");
  assert.ok((await heard()).every(({ source }) => source === "quorumlab"));
});

test("no other page of the site may be framed", async () => {
  line = `<iframe src="${site}/lab/"></iframe>`;
  const page = await visit.open({}, "http://");
  await page.goto(url);
  await visit.until("the browser refuses it", () => Promise.resolve(visit.complaints.some((text) => text.includes("frame-ancestors") || text.includes("X-Frame-Options"))));
  visit.complaints = [];
});
