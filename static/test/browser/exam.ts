/** The steps that a candidate takes in the mock exam. */

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { personal } from "../../src/core/personal.ts";
import { site, type Visit } from "./visit.ts";

export interface Task {
  readonly id: string;
  readonly variants: string;
  readonly points: number;
}

/** Gives every sitting the same name, and so the same clusters, which then boot only once. Runs in the page. */
function fixNextRandomValues(): void {
  crypto.getRandomValues = (zeros) => {
    Reflect.deleteProperty(crypto, "getRandomValues");
    return zeros;
  };
}

export async function begin(visit: Visit): Promise<void> {
  await visit.open();
  await visit.page.goto(`${site}/exam/`);
  await visit.prompt();
  await visit.type("echo warm");
  await visit.shows("warm");
  await visit.page.evaluate(fixNextRandomValues);
  await visit.page.getByRole("button", { name: "Begin the exam" }).click();
  await visit.page.locator(".exam-sheet .prose").waitFor();
  await visit.until(
    "its own kubeadm cluster",
    async () => !(await visit.lines()).some((line) => line.includes("warm")),
  );
  await visit.prompt();
}

/** Returns the tasks in the page's configuration. */
export function tasks(visit: Visit): Promise<Task[]> {
  return visit.page.evaluate(
    () => (JSON.parse(document.getElementById("lab-config")?.textContent ?? "{}") as { exercises: Task[] }).exercises,
  );
}

/** The solution of a task as it is in this attempt. */
export async function solution(visit: Visit, { id, variants }: Task): Promise<string> {
  const name = await visit.page.evaluate(
    () => (JSON.parse(localStorage.getItem("quorumlab.exam") ?? "{}") as { name: string }).name,
  );
  const all = (await (await visit.page.request.get(`${site}${variants}`)).json()) as {
    solution: string;
    sha256: string;
  }[];
  return all[personal(id, name, all.length).variant]?.solution ?? "";
}

export async function solve(visit: Visit, task: Task): Promise<void> {
  for (const line of (await solution(visit, task)).trimEnd().split("\n")) {
    await visit.prompt();
    await visit.type(line);
  }
  await visit.type("echo so much for that");
  await visit.until("the solution has run", async () =>
    (await visit.lines()).some((line) => line === "so much for that"),
  );
}

export function points(visit: Visit): Promise<string[]> {
  return visit.page.locator(".exam-points").allInnerTexts();
}

export async function finish(visit: Visit): Promise<void> {
  await visit.page.getByRole("button", { name: "End the exam", exact: true }).click();
  await visit.page.getByRole("button", { name: "End it", exact: true }).click();
  await visit.page.locator(".exam-report").waitFor();
}

/**
 * Checks that no part of the lab shows or announces a task's faults, now or at the start of the timeline. That start
 * must not be within the first `setupSeconds`.
 */
export async function expectConcealed(page: Page, faults: RegExp, setupSeconds: number): Promise<void> {
  const lab = page.locator("#lab");
  const tabs = lab.getByRole("tab");
  assert.deepEqual(await tabs.allInnerTexts(), ["Terminal", "Logs", "Alerts", "Dashboard"]);
  const diagrams = page.locator("#stage, #stage-compact, #stage-head, #stage-twin, #menu").filter({ visible: true });
  assert.equal(await diagrams.count(), 0);
  assert.equal(await lab.locator(".timeline-mark:not(.is-command), .timeline-reign, .timeline-stretch").count(), 0);
  const timeline = page.getByRole("slider", { name: "Timeline" });
  for (const key of ["Home", "End"]) {
    await timeline.press(key);
    await page.locator(".lookback.is-back").waitFor({ state: key === "Home" ? "visible" : "detached" });
    assert.ok(Number(await timeline.getAttribute("aria-valuenow")) >= setupSeconds * 1000, key);
    assert.doesNotMatch((await timeline.getAttribute("aria-valuetext")) ?? "", faults);
    for (const tab of (await tabs.all()).reverse()) {
      await tab.click();
      await lab.getByText("Loading").waitFor({ state: "hidden" });
      assert.doesNotMatch(`${await lab.innerText()}\n${await lab.ariaSnapshot()}`, faults);
    }
  }
}
