/** Opens the browser storage that release 13b49b9a produced. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { Samples } from "./samples.ts";
import { Visit } from "./visit.ts";
import { ignoreComplaints, verified, WorkshopServer } from "./workshop.ts";

const DATABASE = "server/workshop/upgradetest/testdata/13b49b9a/class.sqlite";
const LEARNER_BETA = "/join/vxdru6j2zgtkkw2wfqftt3g6h5";
const visit = new Visit();

test("a profile with confirmed exam work sends only the run in its outbox, which adds 4 points", async (t) => {
  const server = new WorkshopServer(t);
  server.admin("restore", DATABASE);
  server.admin("lti", "remove", "lugudcmr"); // the server would contact the sample's LMS
  await server.start();
  const page = await new Samples(visit, "13b49b9a").openProfile("browser-storage-offline.json", server.url);
  await page.goto(server.url + LEARNER_BETA);
  const waiting = () => Object.keys(localStorage).some((name) => name.startsWith("quorumlab.class.outbox."));
  await visit.until("an empty outbox", async () => !(await page.evaluate(waiting)));
  await verified(page);

  const headers = { Authorization: "Bearer quorumlab_e22x7gmrfyra5d2y3jwqq2bnrw" };
  const total = async (): Promise<number | undefined> => {
    const response = await fetch(`http://127.0.0.1:${server.port}/api/v1/workshop/grades`, { headers });
    const { people } = (await response.json()) as { people: { name: string; total: number }[] };
    return people.find(({ name }) => name === "Learner Beta")?.total;
  };
  await visit.until("a new total", async () => (await total()) !== 5);
  assert.equal(await total(), 9);
  ignoreComplaints(visit, "status of 409"); // the run belongs to a session that the sample has no cookie for
});
