/** A SCORM package of a custom course's track, unzipped and launched two frames deep by an LMS. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { unzipSync } from "fflate";
import type { FrameLocator } from "playwright-core";
import { CONTENT, FakeLms } from "./lms.ts";
import { liveTest } from "./harness/live.ts";
import { checkSnapshot } from "./panels.ts";
import { axe, Visit } from "./visit.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
const folder = mkdtempSync(join(tmpdir(), "scorm-"));
const lms = new FakeLms(folder);
const visit = new Visit();

before(() => {
  const zip = join(folder, "package.zip");
  const content = "server/cmd/quorumlab/testdata/branded-course";
  execFileSync(QUORUMLAB_BIN, ["site", "--scorm", zip, "--track", "onboarding", "--content", content]);
  for (const [name, data] of Object.entries(unzipSync(readFileSync(zip)))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data);
  }
  return lms.start();
});
after(() => {
  lms.stop();
  rmSync(folder, { recursive: true });
});

async function launch(learner: string) {
  await visit.page.goto(`${lms.url}/player?learner=${learner}`);
  const bar = visit.page.frameLocator("iframe").frameLocator("iframe");
  const course = bar.frameLocator("iframe");
  await course.locator("#theme-button:enabled").waitFor();
  const inPage = <T>(script: () => T) => course.locator("html").evaluate(script);
  return {
    bar,
    course,
    inPage,
    heading: () => course.locator("article h1").textContent(),
    /** Returns the links, including those that scripts have made, for which the host has no file. */
    deadLinks: () =>
      inPage(() =>
        [...document.querySelectorAll("a[href]")]
          .map((link) => new URL((link as HTMLAnchorElement).href))
          .filter(({ origin, pathname }) => origin === location.origin && !pathname.endsWith("/index.html"))
          .map(String),
      ),
  };
}

async function completeLesson(course: FrameLocator): Promise<void> {
  await course.locator(".run-button:visible").first().press("Enter");
  await course.locator(".lesson-remaining").waitFor({ state: "hidden" });
  await course.locator("#lesson-end").scrollIntoViewIfNeeded();
}

function result(learner: string): string {
  const { core } = lms.records.get(learner) ?? assert.fail(`${learner} has no record`);
  return `${core.lesson_status} ${core.score.raw} ${core.lesson_location}`;
}

liveTest("two learners share a browser, and one of them finishes on another device", async () => {
  let page = await visit.open({ serviceWorkers: "allow" }, lms.url);
  const first = await launch("first");
  const { bar, course } = first;
  await course.getByRole("img", { name: "Three zones" }).evaluate((image: HTMLImageElement) => image.decode());
  await completeLesson(course);
  await bar.getByText("1 of 3 steps complete").waitFor();
  assert.equal(result("first"), "incomplete 33 our-network");

  await course.getByRole("link", { name: "Next in this track" }).last().click();
  await course.locator(".exercise-edge .is-active").first().waitFor();
  const enter = async (line: string) => {
    await course.locator(".xterm-helper-textarea").press("Shift");
    await page.keyboard.insertText(line);
    await page.keyboard.press("Enter");
  };
  lms.refusesCommits = true;
  await enter("lab kill leader; lab until leader; etcdctl put name Jane");
  await course.locator(".verdict.is-passed").waitFor();
  await bar.getByRole("alert").getByText("has not saved your latest progress").waitFor();
  lms.refusesCommits = false;
  await bar.locator("#retry").dispatchEvent("click"); // the automatic retry may already have hidden it
  await bar.locator("#retry").waitFor({ state: "hidden" });
  assert.equal(result("first"), "incomplete 66 leader-and-followers");

  await course.locator("#search-button").click();
  await course.locator(".search input").fill("quorum");
  await course.locator(".search-hit").first().waitFor();
  assert.deepEqual(await first.deadLinks(), []);
  assert.deepEqual(await page.evaluate("sessionCalls"), ["LMSInitialize"]);
  await page.locator("iframe").evaluate((frame) => frame.remove());
  assert.deepEqual(await page.evaluate("sessionCalls"), ["LMSInitialize", "LMSFinish"]);

  const names = await page.evaluate(() => [...Object.keys(localStorage), ...Object.keys(sessionStorage)]);
  assert.ok(names.some((name) => name.includes("quorumlab.run.")));
  assert.deepEqual(
    names.filter((name) => !name.includes('"first"')),
    [],
  );
  // The lab is the same for everyone. A run that is slow to compute also has checkpoints, which only its inputs find.
  const databases = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
  assert.deepEqual(
    databases.filter((name) => name !== "quorumlab-checkpoints"),
    ["quorumlab-downloads"],
  );
  assert.deepEqual(await page.evaluate(() => navigator.serviceWorker.getRegistrations()), []);

  const second = await launch("second");
  assert.equal(await second.heading(), "Our network");
  assert.match(result("second"), /^incomplete 0 /);
  const visible = await second.inPage(() => Array.from({ length: localStorage.length }, (_, i) => localStorage.key(i)));
  assert.doesNotMatch(visible.join(), /leader-and-followers/);
  assert.deepEqual(visit.complaints, []);

  page = await visit.open({}, lms.url);
  const resumed = await launch("first");
  await resumed.course.getByText("Passed before").waitFor();
  assert.equal(result("first"), "incomplete 66 leader-and-followers");
  await resumed.course.locator(".brand").click();
  await resumed.course.locator("#track-onboarding").getByText("2 of 3").waitFor();
  assert.deepEqual(await resumed.deadLinks(), []);
  await resumed.bar.getByRole("link", { name: "Complete the lesson" }).click();
  await completeLesson(resumed.course);
  await resumed.bar.getByText("Complete", { exact: true }).waitFor();
  assert.match(result("first"), /^passed 100 /);
});

test("without an LMS, or outside the launch page, the course says that nothing is recorded", async () => {
  const page = await visit.open({}, lms.url);
  await page.goto(`${lms.url}${CONTENT}/launch.html`);
  await page.getByRole("alert").getByText("not connected to a learning platform").waitFor();
  await page.frameLocator("iframe").locator("#text:focus").waitFor();
  await completeLesson(page.frameLocator("iframe"));
  await page.getByText("1 of 3 steps complete").waitFor();
  await page.frame("course")?.evaluate(axe); // the main landmark and the heading are in the frame
  assert.deepEqual(await visit.inBothThemes(), []);

  await page.goto(`${lms.url}${CONTENT}/lessons/our-network/index.html`);
  await page.getByText("This page is open outside your learning platform").waitFor();
  await visit.prompt();
  assert.deepEqual((await visit.context.storageState()).origins, []);
  await checkSnapshot(page);
});
