/** A workshop from the set-up link to the gradebook, with an instructor and two learners in browsers of their own. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brotliDecompressSync } from "node:zlib";
import type { Recording } from "../../src/core/recording.ts";
import { Host, site, Visit } from "./visit.ts";
import {
  createWorkshop,
  ignoreComplaints,
  joinWorkshop,
  openDevice,
  startExercise,
  submitted,
  typeLines,
  verified,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();
const EXERCISES = ["kill-the-leader", "split-six", "snapshot-restore"];

test("over plain HTTP, a learner joins a workshop, passes three exercises and gets verified grades", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const page = await visit.open({}, server.url);
  await page.goto(await server.setupLink());
  await page.getByLabel("Password").fill("correct horse");
  await page.getByRole("button", { name: "Save and sign in" }).click();
  assert.deepEqual(await visit.violations(), []);
  await page.getByRole("link", { name: "New workshop" }).click();
  await page.getByLabel("Name", { exact: true }).fill("etcd, Tuesday");
  for (const id of EXERCISES) {
    await page.locator(`[name="task"][value="${id}"]`).check();
  }
  assert.deepEqual(await visit.violations(), []);
  await page.getByRole("button", { name: "Create workshop" }).click();
  const code = (await page.locator(".room-code").textContent()) ?? "";
  assert.match(code, /^[A-Z2-9]{3} [A-Z2-9]{3}$/);
  await page.getByRole("link", { name: "Show the join code" }).click();
  await page.getByText("0 joined").waitFor();
  assert.deepEqual(await visit.violations(), []);

  const bob = await openDevice(t, visit, server.url);
  const link = await joinWorkshop(bob, server.url, code.toLowerCase(), "Bob");
  assert.equal(await bob.evaluate(() => isSecureContext), false);
  await bob.getByRole("button", { name: "Copy" }).click();
  await bob.getByText("Copied").waitFor();
  await bob.goto(`${server.url}/join`);
  await bob.getByLabel("Your name").press("ControlOrMeta+v");
  assert.equal(await bob.getByLabel("Your name").inputValue(), link);
  await bob.goto(link);
  await page.getByText("1 joined").waitFor(); // the wall follows by itself
  for (const id of EXERCISES) {
    await startExercise(bob, id);
    await typeLines(bob, ...readFileSync(`exercises/${id}/solution.sh`, "utf8").trim().split("\n"));
    const next = EXERCISES[EXERCISES.indexOf(id) + 1];
    assert.match((await bob.locator(".moment .next a").getAttribute("href")) ?? "", RegExp(next ?? "^/my/"));
    await bob.getByRole("link", { name: /Workshop.*Bob/ }).waitFor();
    await submitted(bob, server.url);
  }
  await verified(bob, EXERCISES.length);
  await page.getByRole("link", { name: "Board", exact: true }).click();
  await page
    .locator(".glance.is-passed")
    .nth(EXERCISES.length - 1)
    .waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);
  await page.getByRole("link", { name: "Grades" }).click();
  const total = await page.locator("td.total").innerText();
  await page.getByRole("columnheader", { name: `Total of ${total}`, exact: true }).waitFor();
  ignoreComplaints(visit);
});

test("over plain HTTP, a form from another origin is refused", async (t) => {
  const server = new WorkshopServer(t);
  await server.start();
  const page = await visit.open({}, "http://room.test:");
  await createWorkshop(page, server);
  const board = page.url();
  const other = new Host(server.dir); // another port of the same host, so the browser sends the cookie
  await other.start();
  t.after(() => other.stop());
  for (const policy of ["origin", "no-referrer"]) {
    const form = `<form method="post" action="${board}/closing"><button>Send</button></form>`;
    other.changed.set("/index.html", Buffer.from(`<meta name="referrer" content="${policy}">${form}`));
    await page.goto(other.url.replace("127.0.0.1", "room.test"));
    await page.getByRole("button").click();
    await page.getByText("This request came from another site.").waitFor();
  }
  await page.goto(board);
  await page.locator(".room-code").waitFor(); // still open
  ignoreComplaints(visit, "status of 403", "status of 404");
});

test("a workshop that an earlier release has begun goes on in that release's lab, with its own exercise", async () => {
  const [release] = readdirSync("server/released").filter((name) => /^[0-9a-f]{7}$/.test(name));
  const folder = join("server/released", release ?? "");
  const { lab } = JSON.parse(readFileSync(join(folder, "release.json"), "utf8")) as {
    readonly lab: { readonly sha256: string };
  };
  const text =
    brotliDecompressSync(readFileSync(join(folder, "exercises.jsonl.br")))
      .toString()
      .split("\n")
      .find((one) => one.startsWith('{"id":"kill-the-leader"')) ?? "";
  const sha256 = createHash("sha256").update(text).digest("hex");
  const base = site.replace("127.0.0.1", "room.test");
  const page = await visit.open({}, base);
  const news: { readonly begun: Recording }[] = [];
  await page.route("**/my/help.json*", (route) => route.fulfill({ json: { watchers: [] } }));
  await page.route("**/api/v1/class/**", async (route) => {
    const path = new URL(route.request().url()).pathname;
    if (path === "/api/v1/class/exercises/kill-the-leader") {
      await route.fulfill({
        json: {
          id: "kill-the-leader",
          lab: lab.sha256,
          seed: 7,
          sha256,
          spec: JSON.parse(text) as unknown,
          task: "<p>As it was.</p>",
          explain: "",
          hints: false,
          solutions: false,
        },
      });
    } else if (route.request().method() === "POST") {
      const told = route.request().postDataJSON() as { readonly begun: Recording; readonly inputs: readonly unknown[] };
      news.push(told);
      await route.fulfill({ json: { have: told.inputs.length } });
    } else {
      await route.fulfill({ status: 204 });
    }
  });
  await page.goto(`${base}/lessons/leader-and-followers/?learner=x&class=1#exercise-kill-the-leader`);
  await page.locator('[data-start-exercise="kill-the-leader"]').click();
  await visit.until("the server hears of the run", () => Promise.resolve(news.length > 0));
  assert.deepEqual(
    [news[0]?.begun.lab, news[0]?.begun.exercise, news[0]?.begun.seed],
    [lab.sha256, { id: "kill-the-leader", sha256 }, 7],
  );
  await page.getByText("As it was.").waitFor();
  await page.getByRole("button", { name: "Show all steps" }).click();
  assert.equal(await page.getByRole("button", { name: "Show the solution" }).count(), 0);
  ignoreComplaints(visit);
});
