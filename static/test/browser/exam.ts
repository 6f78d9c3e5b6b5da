/** The steps that a candidate takes in the mock exam. */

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
