/** Runs a workshop behind nginx with TLS, using the commands and configurations in docs/host/server.md. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { startNginx } from "./nginx.ts";
import { freePort, requires, stop, waitUntil } from "./programs.ts";
import { hasOutput, Visit } from "./visit.ts";
import {
  createWorkshop,
  ignoreComplaints,
  joinWorkshop,
  KILL_THE_LEADER,
  startExercise,
  submitted,
  typeLines,
  verified,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();
const SELF_SIGNED = { ignoreHTTPSErrors: true };
const installed = requires("nginx", "openssl");

const docs = readFileSync("docs/host/server.md", "utf8");
const documented = (pattern: RegExp) => [...docs.matchAll(pattern)].map((match) => match[1]);
const [rootConfig = "", subpathLocation = ""] = documented(/```nginx\n(.*?)```/gs);
const [rootFlags = "", subpathFlags = ""] = documented(/^\$ quorumlab serve --addr \S+ --data \S+ (.*)$/gm);

/** Deploys a workshop and lets a learner join it, checking links and cookies. */
async function deploy(t: TestContext, flags: string, block: string) {
  const server = new WorkshopServer(t);
  const key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout privkey.pem";
  const request = `req -x509 -subj /CN=room.test -out fullchain.pem ${key}`;
  execFileSync("openssl", request.split(" "), { cwd: server.dir, stdio: "pipe" });
  const port = await freePort();
  const args = flags.replace("lab.example.org", `room.test:${port}`).split(" ");
  const base = args[args.indexOf("--url") + 1] ?? "";
  await server.start(...args);
  const nginx = await startNginx(t, server, port, block);

  const instructor = await visit.open(SELF_SIGNED, base);
  const code = await createWorkshop(instructor, server);
  await instructor.getByRole("link", { name: "Show the join code" }).click();
  await instructor.getByText(`${base}/join`).waitFor();
  const learner = await visit.openDevice(base, SELF_SIGNED);
  const link = await joinWorkshop(learner, base, code, "Bob");
  assert.ok(link.startsWith(`${base}/join/`), link);
  const [cookie] = await learner.context().cookies();
  assert.deepEqual([cookie?.secure, cookie?.path], [true, new URL(`${base}/`).pathname]);
  return { server, nginx, port, base, instructor, learner };
}

/** Puts a valid run of 1.5 MB into the browser's submission queue. */
function queueLargeRun(page: Page, base: string): Promise<void> {
  return page.evaluate(async (url) => {
    const { id, lab, seed, sha256, spec } = await (await fetch(url)).json();
    const comments = Array(1500).fill([1, { type: "line", session: 1, text: "#".repeat(1000) }]);
    const inputs = [[0, { type: "exercise", id, sha256, spec }], ...comments];
    const recording = { format: 1, lab, world: spec.world, exercise: { id, sha256 }, seed, inputs, ticks: 1 };
    localStorage.setItem("quorumlab.class.waiting", JSON.stringify([{ exercise: id, recording }]));
  }, `${base}/api/v1/class/exercises/kill-the-leader`);
}

async function presentationArrivesAsEvents(instructor: Page, learner: Page): Promise<void> {
  await instructor.getByRole("link", { name: "Live", exact: true }).click();
  await instructor.getByRole("button", { name: "Start presenting" }).click();
  const network = await learner.context().newCDPSession(learner);
  let events = 0;
  network.on("Network.eventSourceMessageReceived", () => events++);
  await network.send("Network.enable");
  await learner.getByRole("link", { name: "Follow", exact: true }).click();
  await waitUntil("several events", () => events > 5);
  await typeLines(instructor, "echo $((6 * 7))");
  await waitUntil("the presenter's command", () => hasOutput(learner, "42"));
}

test("behind nginx, a workshop works on its own host name and accepts a large run", installed, async (t) => {
  const { base, learner } = await deploy(t, rootFlags, rootConfig);
  await queueLargeRun(learner, base);
  await learner.getByRole("link", { name: "Kill the leader" }).click();
  await submitted(learner, base);
  assert.match((await learner.reload())?.headers()["strict-transport-security"] ?? "", /max-age/);
});

test("under a subpath, a run that nginx rejects blocks no other, and a presentation streams", installed, async (t) => {
  const config = rootConfig.replace(/location \/ \{.*?\}/s, () => subpathLocation);
  const defaultLimit = config.replace(/client_max_body_size.*/, "");
  const { server, nginx, port, base, instructor, learner } = await deploy(t, subpathFlags, defaultLimit);
  const board = instructor.url();
  await instructor.goto(`${base}/reference`);
  assert.equal(instructor.url(), `${base}/reference/`);
  assert.equal((await instructor.goto(`${base}/no/such/page`))?.status(), 404);
  ignoreComplaints(visit, "status of 404");

  await queueLargeRun(learner, base);
  await startExercise(learner, "kill-the-leader");
  await typeLines(learner, ...KILL_THE_LEADER);
  await learner.locator(".moment").getByText("exceeds the upload limit").waitFor();
  await submitted(learner, base);
  await verified(learner);

  await learner.goto("about:blank");
  await stop(nginx);
  await startNginx(t, server, port, config);
  const resent = learner.waitForResponse(`${base}/api/v1/class/runs/kill-the-leader`);
  await learner.goto(`${base}/lessons/leader-and-followers/`);
  assert.equal((await resent).status(), 202);

  await learner.goto(`${base}/my/`);
  await instructor.goto(board);
  await presentationArrivesAsEvents(instructor, learner);
  ignoreComplaints(visit, "status of 413");
});
