/** Rules, "Check my work" and the final check, with the real grader. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { canonicalJson } from "../../src/core/json.ts";
import type { Recording } from "../../src/core/recording.ts";
import { linkTo } from "../../src/page/share/link.ts";
import { site, Visit } from "./visit.ts";

const { QUORUMLAB_LAB = "dist/lab.wasm" } = process.env;
const visit = new Visit();
const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest("hex");
const button = (name: string | RegExp) => visit.page.getByRole("button", { name, exact: true });
const shows = (selector: string, hasText: string | RegExp) => visit.page.locator(selector, { hasText }).waitFor();

const spec = {
  id: "kill-the-leader",
  title: "Set the mode",
  version: 2,
  world: { members: 1 },
  start: "etcdctl put precious 1",
  steps: [
    {
      id: "mode",
      title: "The key `mode` is `on`",
      check: 'expect mode on "$(etcdctl get mode --print-value-only)"',
      final: true,
      points: 2,
    },
  ],
  never: [{ when: 'committed("oops") != None', say: "Delete oops.", costs: 1 }],
};

/** Opens a paused run of the exercise above, in which one line was entered. */
async function openRun(text: string, width = 1280) {
  const exercise = { id: spec.id, sha256: sha256(canonicalJson(spec)) };
  const recording: Recording = {
    format: 1,
    lab: sha256(readFileSync(QUORUMLAB_LAB)),
    world: spec.world,
    exercise,
    seed: 1,
    ticks: 600,
    inputs: [
      [0, { type: "exercise", ...exercise, spec }],
      [500, { type: "line", session: 1, text }],
    ],
  };
  const page = await visit.open({ viewport: { width, height: 740 } });
  await page.goto(await linkTo(`${site}/exercises/kill-the-leader/`, { recording, at: null }));
  await button("Check my work").waitFor();
  return page;
}

test("a check works on a phone while paused and rewound, and shows the learner's value in full as text", async () => {
  const value = `<img src=x>${"w".repeat(200)}`;
  const page = await openRun(`etcdctl put mode '${value}'`, 360);
  await page.getByRole("slider", { name: "Timeline" }).press("Home");
  await page.locator(".is-looking-back").waitFor();
  await button("Check my work").press("Enter");
  await shows("#message", /The check found 1 problem.*www…/);
  await button("More").press("Enter");
  await shows("#message", value);
  await shows("#announcer", /The check found 1 problem. The key mode is on.*expected.*found/);
  assert.equal(await page.locator("#message img, .is-looking-back, .runs").count(), 0);
  assert.equal(await button(/^Pause/).count(), 0);
  assert.ok(await page.locator("#message").evaluate((panel) => panel.scrollWidth <= panel.clientWidth));
  const height = await page.locator("#message").evaluate((panel) => panel.clientHeight);
  assert.ok(height <= 112, `a long result takes ${height} px from the terminal`);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  assert.deepEqual(await visit.inBothThemes(), []);
});

test("the final check reopens undone work and names a broken rule until it is repaired", async () => {
  const page = await openRun("etcdctl put mode on; sleep 1.5; etcdctl put mode off");
  await shows("#message", "Resume the simulation");
  await button(/^Play/).click();
  await shows("#message", /no longer is.*expected.*on.*found.*off/);
  await shows("#announcer", "Goal reopened: The key mode is on");

  await visit.type("etcdctl put precious 2; etcdctl put mode on; cat");
  await shows("#message", "after your last command exits");
  await button("Check my work").click();
  await shows("#message", /The check found 1 problem.*precious/);

  await page.locator(".xterm-helper-textarea").press("Control+c");
  await visit.prompt();
  await visit.type("true");
  await shows("#message", /Fix this first.*precious/);
  await visit.type("etcdctl put precious 1; etcdctl put mode off");
  await shows("#message", /expected.*on.*found.*off/);
  await page.getByText(/^Earlier messages/).click();
  await page.locator(".earlier li", { hasText: "precious" }).first().waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);

  await visit.type("etcdctl put oops 1; sleep 2; etcdctl del oops; etcdctl put mode on; cat");
  await shows("#message", "All goals are met");
  await button("Check my work").press("Space");
  await page.locator(".moment button:focus", { hasText: "Start over" }).waitFor(); // the run came from a link
  assert.match(await page.locator(".moment").innerText(), /1 of 2 points, because a rule was broken/);
});

test("exercises and runbooks show their rules before they start", async () => {
  const page = await visit.open({ javaScriptEnabled: false });
  for (const id of ["put-and-get", "runbook-roll"]) {
    await page.goto(`${site}/exercises/${id}/`);
    const rules = page.locator(`#exercise-${id} .task-rules`);
    assert.equal(await rules.innerText(), "Also checked when you finish");
    await rules.locator("summary").click();
    assert.match(await rules.innerText(), /must form one cluster/);
  }
});
