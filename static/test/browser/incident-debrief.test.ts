/** Hints and reloads during an incident, and the tools of its debrief. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { CAUSE, repair, serveIncident } from "./incident.ts";
import { Visit } from "./visit.ts";
import { ignoreComplaints } from "./workshop.ts";

const visit = new Visit();
const press = (name: string) => visit.page.getByRole("button", { name, exact: true }).click();

test("an incident survives a reload, and its debrief rewinds, branches and compares", async (t) => {
  const server = await serveIncident(t);
  const page = await visit.open({}, server.url);
  await page.goto(`${server.url}/on-call/?incident=0`);
  await page.getByText("An incident number is a whole number").waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);

  await page.goto(`${server.url}/on-call/?cause=${CAUSE}`);
  await press("Show hint 1 of 2");
  await page.locator(".hint").waitFor();
  assert.match(page.url(), /\/on-call\/\?incident=\d+$/);
  await page.reload();
  await page.getByText("Find out which members respond").waitFor();
  await page.getByLabel("Cause", { exact: true }).selectOption(CAUSE);
  await press("Resolve");
  await page.locator(".incident-feedback", { hasText: "Your diagnosis is saved, and" }).waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);

  await repair(page);
  const findings = await page.locator(".findings").innerText();
  const rewindToPage = async (): Promise<void> => {
    await page.locator('[data-finding="paged"] button').click();
    await page.locator('.is-looking-back #stage .member:not([data-state="up"])').nth(1).waitFor();
  };
  await page.locator(".why-sentences .is-cause").first().waitFor();
  await page.locator('[data-finding="evidence"] button').click();
  await page.locator(".is-looking-back #stage .member.is-lit").waitFor();
  // Only a leader that survives logs something specific. Otherwise the evidence is the diagram.
  if ((await page.locator('[data-finding="evidence"]').innerText()).includes(" logged ")) {
    await page.getByRole("tab", { name: "Logs", selected: true }).waitFor();
    await page.locator(".is-evidence").waitFor();
    await page.getByRole("tab", { name: "Terminal", exact: true }).click();
  }
  await rewindToPage();
  await visit.type("lab status >/dev/null; echo exit=$?");
  await page.getByText("You are in a branch").waitFor();
  await visit.shows("exit=0");
  assert.equal(await page.locator(".findings").innerText(), findings);
  await rewindToPage();
  assert.deepEqual(await visit.inBothThemes(), []);

  await press("Reference repair");
  await page.locator(".repair-command", { hasText: "lab resolve" }).waitFor();
  await page.locator(".repair-output").first().waitFor();
  const clipped = await page.locator(".repair, .repair pre").evaluateAll((all) => {
    return all.filter((box) => box.scrollHeight > box.clientHeight).length;
  });
  assert.equal(clipped, 0, "the transcript scrolls with the text");
  assert.deepEqual(await visit.violations(), []);
  const [file] = await Promise.all([page.waitForEvent("download"), press("Export postmortem")]);
  const postmortem = readFileSync(await file.path(), "utf8");
  assert.match(postmortem, /\| Time to recovery \| \d[^|]* s \| \d+ s \|/);
  ignoreComplaints(visit);
});
