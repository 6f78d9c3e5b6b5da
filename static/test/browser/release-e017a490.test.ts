/** Opens the browser storage and the layout link that release e017a490 produced. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { Samples } from "./samples.ts";
import { site, Visit } from "./visit.ts";
import { ignoreComplaints, verified, WorkshopServer } from "./workshop.ts";

const DATABASE = "server/class/testdata/e017a490/class.sqlite";
const LEARNER_BETA = "/join/u66e7fjitq5rjh2s3vyzscw5he";
const PROFILE = "browser-storage-offline.json";
const visit = new Visit();
const samples = new Samples(visit, "e017a490");

test("a profile with a sealed exam sends only the run in its outbox, and keeps its review's dates", async (t) => {
  const server = new WorkshopServer(t);
  server.admin("restore", DATABASE);
  await server.start();
  const total = async (): Promise<number | undefined> => {
    const headers = { Authorization: "Bearer quorumlab_geeax42m6svfytteadcu6hnwmy" };
    const response = await fetch(`http://127.0.0.1:${server.port}/api/v1/workshop/grades`, { headers });
    const { people } = (await response.json()) as { people: { name: string; total: number }[] };
    return people.find(({ name }) => name === "Learner Beta")?.total;
  };
  assert.equal(await total(), 6);

  const page = await samples.openProfile(PROFILE, server.url);
  await page.goto(server.url + LEARNER_BETA);
  const waiting = () => Object.keys(localStorage).some((name) => name.startsWith("quorumlab.class.outbox."));
  await visit.until("an empty outbox", async () => !(await page.evaluate(waiting)));
  await verified(page);
  await visit.until("a new total", async () => (await total()) !== 6);
  assert.equal(await total(), 10);

  for (const [day, due] of [
    ["2027-01-04", /^1 question is due/],
    ["2027-01-06", /^2 questions are due/],
  ] as const) {
    await page.clock.setFixedTime(`${day}T12:00:00Z`);
    await page.goto(server.url);
    await page.getByText(due).waitFor();
  }
  ignoreComplaints(visit, "status of 409"); // the run belongs to a session that the sample has no cookie for
});

test("a layout link opens both of its layouts", async () => {
  const page = await visit.open();
  await visit.context.route(/\/assets\/lab-\w+\.wasm/, (route) => route.abort()); // the forms need no simulation
  await page.goto(site + samples.read("layout-link.txt").toString().trim());
  await page.locator('[data-status="failed"]').waitFor();
  for (const [label, expected] of Object.entries({
    "Members in east": ["2", "2"],
    "Members in west": ["2", "1"],
    "Members in cloud": ["1"],
    "east to west": ["4", "20"],
    "east to cloud": ["80"],
    "west to cloud": ["80"],
  })) {
    const fields = await page.getByLabel(label, { exact: true }).all();
    assert.deepEqual(await Promise.all(fields.map((field) => field.inputValue())), expected, label);
  }
  ignoreComplaints(visit, "net::ERR_FAILED");
});
