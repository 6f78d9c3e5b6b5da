/** An incident whose cause is the template for instructors, which disables etcd on two machines. */

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import { setSpeed } from "./visit.ts";
import { typeLines, WorkshopServer } from "./workshop.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
export const CAUSE = "unit-disabled";

/** Serves the course with that cause. */
export async function serveIncident(t: TestContext): Promise<WorkshopServer> {
  const server = new WorkshopServer(t);
  const course = join(server.dir, "course");
  execFileSync(QUORUMLAB_BIN, ["exercise", "new", "--incident", join(course, "exercises", CAUSE)], { stdio: "pipe" });
  await server.start("--content", course);
  return server;
}

/** Repairs the cluster, which ends an incident whose diagnosis was submitted. */
export async function repair(page: Page): Promise<void> {
  await typeLines(page, "for n in 1 2 3; do ssh etcd-$n systemctl enable --now --no-block etcd; done");
  await setSpeed(page, 20);
  await page.getByRole("heading", { name: /^Resolved 4 of 4/ }).waitFor();
  await setSpeed(page, 1);
}
