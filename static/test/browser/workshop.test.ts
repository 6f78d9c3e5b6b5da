/** A workshop with several exercises, requests from other origins, and workshops that an earlier release began. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import type { Recording } from "../../src/core/recording.ts";
import { chooseSnapshot } from "./panels.ts";
import { Host, site, Visit } from "./visit.ts";
import {
  createWorkshop,
  ignoreComplaints,
  joinWorkshop,
  startExercise,
  submitted,
  typeLines,
  verified,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();

test("a learner is led from one exercise to the next, and the grades add up", async (t) => {
  const exercises = ["split-six", "snapshot-restore"];
  const server = new WorkshopServer(t);
  await server.start();
  const instructor = await visit.open({}, server.url);
  const code = await createWorkshop(instructor, server, exercises.map((id) => `[value="${id}"]`).join());
  const bob = await visit.openDevice(server.url);
  await joinWorkshop(bob, server.url, code, "Bob");
  for (const [i, id] of exercises.entries()) {
    await startExercise(bob, id);
    await typeLines(bob, ...readFileSync(`exercises/${id}/solution.sh`, "utf8").trim().split("\n"));
    assert.match(
      (await bob.locator(".moment .next a").getAttribute("href")) ?? "",
      RegExp(exercises[i + 1] ?? "^/my/"),
    );
    await submitted(bob, server.url);
  }
  await verified(bob, exercises.length);
  await instructor.locator(".glance.is-passed").nth(1).waitFor();
  await instructor.getByRole("link", { name: "Grades" }).click();
  const total = await instructor.locator("td.total").innerText();
  await instructor.getByRole("columnheader", { name: `Total of ${total}`, exact: true }).waitFor();

  await bob.goto(`${server.url}/lab/`);
  await chooseSnapshot(bob, gunzipSync(readFileSync("wasm/testdata/recordings/3-import.db.gz")));
  await bob.getByRole("button", { name: "Not saved", exact: true }).waitFor();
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
  const folder = "server/released/9c589c7";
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
  await page.locator("#goals .steps").waitFor();
  await visit.prompt();
  await visit.pageTimer(500);
  assert.equal(news.length, 0, "opening an exercise is not an attempt");
  await visit.type("echo begun");
  await visit.until("the server hears of the run", () => Promise.resolve(news.length > 0));
  assert.deepEqual(
    [news[0]?.begun.lab, news[0]?.begun.exercise, news[0]?.begun.seed],
    [lab.sha256, { id: "kill-the-leader", sha256 }, 7],
  );
  await page.getByText("As it was.").waitFor();
  assert.equal(await page.getByRole("button", { name: "Show the solution" }).count(), 0);
  ignoreComplaints(visit);
});
