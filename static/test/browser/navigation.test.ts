// Tracks, the exercise catalog, and the search on the real course.

import assert from "node:assert/strict";
import test from "node:test";
import type { LabConfig } from "../../src/page/config.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();

async function configOf(path: string): Promise<LabConfig> {
  const html = await (await fetch(site + path)).text();
  return JSON.parse(/id="?lab-config"?>(.*?)<\/script>/s.exec(html)?.[1] ?? "");
}

test("tracks take as long as their titles say", async () => {
  const { tracks = [] } = await configOf("/");
  for (const [id, promised] of Object.entries({ raft: 30, cka: 120 })) {
    const minutes = tracks.find((track) => track.id === id)?.steps.reduce((sum, step) => sum + step.minutes, 0) ?? 0;
    assert.ok(Math.abs(minutes - promised) <= promised / 10, `${id} takes ${minutes} minutes`);
  }
});

test("every exam task links to a section of a lesson", async () => {
  const { exercises, exam } = await configOf("/exam/");
  for (const { id, section } of [...exercises, ...(exam?.earlier ?? [])]) {
    const [path, anchor] = section?.url.split("#") ?? assert.fail(`${id} has no section`);
    assert.match(await (await fetch(site + path)).text(), new RegExp(`id="?${anchor}["> ]`));
  }
});

test("lessons follow the chosen track, and the home page shows the next step", async () => {
  const page = await visit.open();
  await page.goto(site);
  const card = page.locator("#track-raft");
  await card.getByText("0 of 4 done").waitFor();
  await card.getByRole("link", { name: "Start" }).click();
  await page.getByText("Step 1 of 4").waitFor();
  const next = page.locator("#lesson-end [rel=next]");
  assert.match((await next.getAttribute("href")) ?? "", /log-replication/);
  await visit.prompt();
  await page.locator("#checklist").getByRole("button", { name: "Start the exercise" }).click();
  await page.locator("#steps-button").waitFor();
  await visit.type("lab kill leader; sleep 5; etcdctl put name Jane");
  const begin = page.locator(".moment").getByRole("link", { name: "Begin" });
  assert.match((await begin.getAttribute("href")) ?? "", /log-replication/);

  await page.locator(".course-place").click();
  await card.getByText("2 of 4 done").waitFor();
  assert.match((await page.locator("#start").getAttribute("href")) ?? "", /log-replication/);
  await page.locator("#lesson-leader-and-followers a").click();
  await visit.prompt();
  assert.match((await next.getAttribute("href")) ?? "", /ask-any-member/, "the full course has its own order");

  await page.goto(`${site}/exercises/?status=passed`);
  await page.getByText(/^Showing 1 of/).waitFor();
  assert.equal(await page.locator(".catalog-list li:visible").getAttribute("data-exercise"), "kill-the-leader");
});

test("the catalog combines filters, keeps them in the URL and explains an empty result", async () => {
  const page = await visit.open();
  await page.goto(`${site}/exercises/?level=99`);
  const all = page.getByText(/^Showing (\d+) of \1 /);
  await all.waitFor();
  await page.getByLabel("Keyword").fill("drain");
  await page.getByLabel("Type").selectOption("Mock exam task");
  await page.reload();
  await page.getByText(/^Showing 1 of/).waitFor();
  assert.equal(await page.locator(".catalog-list li:visible").getAttribute("data-exercise"), "cka-drain");
  assert.deepEqual(await visit.inBothThemes(), []);
  await page.getByLabel("Environment").selectOption("etcd only");
  await page.getByText("No exercises match.").waitFor();
  await page.getByRole("button", { name: "Clear filters" }).click();
  await all.waitFor();
});

test("the search finds exercises, commands and Kubernetes terms", async () => {
  const page = await visit.open();
  await page.goto(`${site}/exercises/`);
  await visit.openSearch();
  for (const [query, target] of Object.entries({
    CRD: "#exercise-kind-of-your-own",
    drain: "#exercise-more-memory-for-a-node",
    "kubectl drain": "/exam/",
    postmortem: "/on-call/",
    CrashLoopBackOff: "/lessons/deployments/",
    "move-leader": "#exercise-move-the-leader",
  })) {
    await page.locator(".search-field").fill(query);
    await page.locator(`.search-hit[href*="${target}"]`).first().waitFor();
  }
});
