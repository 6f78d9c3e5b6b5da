/** A learner is paged, repairs the cluster, and reads the debrief. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { CAUSE, repair, serveIncident } from "../incident.ts";
import { Visit } from "../visit.ts";
import { ignoreComplaints } from "../workshop.ts";

const visit = new Visit();
const press = (name: string) => visit.page.getByRole("button", { name, exact: true }).click();

test("an incident hides its cause until it is repaired, and then has a postmortem", async (t) => {
  const server = await serveIncident(t);
  const page = await visit.open({}, server.url);
  assert.ok(!(await (await fetch(`http://127.0.0.1:${server.port}/exercises/`)).text()).includes(CAUSE));
  await page.goto(`${server.url}/on-call/?cause=${CAUSE}`);
  await page.getByLabel("Cause", { exact: true }).selectOption(CAUSE);
  await press("Resolve");
  await page.locator(".incident-feedback", { hasText: "Your diagnosis is saved, and" }).waitFor();
  assert.deepEqual(await page.getByRole("tab").allInnerTexts(), ["Terminal", "Logs"]);
  await page.getByRole("tab", { name: "Logs" }).click();
  await page.locator(".log-time").first().press("Enter");
  await page.getByRole("tab", { name: "Terminal" }).click();
  const spoilers = "#stage, #stage-head, #stage-twin, #stage-compact, #timeline, .time-end button, .is-looking-back";
  assert.equal(await page.locator(spoilers).filter({ visible: true }).count(), 0);
  assert.equal(await page.locator("#announcer").textContent(), "");

  await repair(page);
  assert.deepEqual(await visit.violations(), []);
  const [file] = await Promise.all([page.waitForEvent("download"), press("Export postmortem")]);
  assert.match(readFileSync(await file.path(), "utf8"), /## Root cause\n\nThe etcd unit was stopped and disabled/);

  await press("Next incident");
  await page.getByRole("cell", { name: "Went well" }).waitFor();
  ignoreComplaints(visit);
});
