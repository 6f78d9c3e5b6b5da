/** The course's frame: home, lessons with their questions and exercises, search, glossary, reference. */

import type { Page } from "playwright-core";
import { prompt, type Scene, show, type } from "./scene.ts";

const LESSON = "/lessons/leader-and-followers/";
const EXERCISE = "/exercises/kill-the-leader/";

const someProgress = JSON.stringify({
  version: 3,
  exercises: { "kill-the-leader": { passed: true, attempts: 3, bestSeconds: 14.2, bestCommands: 3 } },
  lessons: { "put-and-get": "read", "single-point-of-failure": "read", "leader-and-followers": "read", "ask-any-member": "opened" },
  predictions: { "put-and-get.1": { answer: "three and two", outcome: "yes" } },
  exams: { "2026-11-20T18:00:00.000Z": { points: 38, of: 64, seconds: 3412, passed: false }, "2026-11-24T18:30:00.000Z": { points: 55, of: 64, seconds: 2701, passed: true } },
});

async function search(page: Page, query: string): Promise<void> {
  await page.locator("#search-button").click();
  await page.locator(".search-field").fill(query);
  await page.waitForFunction(() => document.querySelectorAll(".search-hit").length > 0 || /No results|⟦/.test(document.querySelector(".search-note")?.textContent ?? ""));
}

async function runFirstBlock(page: Page): Promise<void> {
  await prompt(page);
  await page.locator(".run-button").first().click();
  await page.locator("[data-stream], .run-output", { hasText: "OK" }).first().waitFor({ state: "attached" });
  await prompt(page);
}

async function begin(page: Page): Promise<void> {
  await page.locator(".exercise-edge .is-active").first().waitFor({ state: "attached" }); // a phone has no room for it
  await prompt(page);
}

async function sit(page: Page): Promise<void> {
  await prompt(page);
  await show(page, "text");
  await page.getByRole("button", { name: "Begin the exam" }).click();
  await page.locator(".exam-sheet .prose").waitFor();
  await page.waitForTimeout(500);
  await prompt(page);
}

export const scenes: readonly Scene[] = [
  { name: "home", path: "/", whole: true },
  { name: "home-begun", path: "/", whole: true, kept: { progress: someProgress } },
  { name: "home-import-failed", path: "/", kept: { progress: someProgress }, prepare: async (page) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator("#progress-import").click()]);
    await chooser.setFiles({ name: "x.json", mimeType: "application/json", buffer: Buffer.from("{}") });
    await page.locator("#progress-answer").scrollIntoViewIfNeeded();
  } },
  { name: "home-forget", path: "/", kept: { progress: someProgress }, prepare: (page) => page.locator("#progress-forget").click() },
  { name: "search", path: "/", prepare: (page) => search(page, "snapshot") },
  { name: "search-nothing", path: "/", prepare: (page) => search(page, "zookeeper") },
  { name: "lesson", path: LESSON, prepare: prompt },
  // The pictures in static/public/screenshots.
  { name: "manifest", path: LESSON, widths: [360, 1280], prepare: async (page) => {
    await runFirstBlock(page);
    await show(page, "lab");
  } },
  { name: "lesson-term", path: LESSON, prepare: async (page) => {
    await prompt(page);
    await page.locator("a.term").nth(2).click();
  } },
  { name: "lesson-predict", path: LESSON, prepare: async (page) => {
    await prompt(page);
    await page.locator("[data-predict]").first().scrollIntoViewIfNeeded();
  } },
  { name: "lesson-predicted", path: LESSON, prepare: async (page) => {
    await runFirstBlock(page);
    const question = page.locator("[data-predict]").first();
    const field = question.locator("textarea");
    await ((await field.count()) > 0 ? field.fill("On two of the three, since that is a majority.") : question.locator("input").first().check());
    await question.locator("[type=submit]").click();
    await question.locator(".question-result, .compare-outcome, .judge").waitFor({ state: "attached", timeout: 30_000 });
    await show(page, "text");
    await question.scrollIntoViewIfNeeded();
  } },
  { name: "intro", path: "/tracks/raft/intro/", prepare: (page) => page.getByRole("log").getByText("OK").waitFor() },
  { name: "finish", path: "/tracks/raft/finish/", kept: { progress: someProgress } },
  { name: "exercise-begun", path: EXERCISE, prepare: async (page) => {
    await begin(page);
    await page.getByRole("button", { name: "Hint", exact: true }).click();
  } },
  { name: "exercise-reveal", path: EXERCISE, prepare: async (page) => {
    await begin(page);
    await page.getByRole("button", { name: "Show the solution" }).click();
  } },
  { name: "exercise-playback", path: EXERCISE, prepare: async (page) => {
    await begin(page);
    await page.getByRole("button", { name: "Show the solution" }).click();
    await page.getByRole("button", { name: "Play it" }).click();
    await page.locator(".playbar").waitFor();
    await page.waitForTimeout(4000);
  } },
  { name: "exercise-passed", path: EXERCISE, kept: { progress: someProgress }, prepare: async (page) => {
    await begin(page);
    await type(page, "lab kill leader; lab until 'leader and leader != first.leader'; etcdctl put name Jane");
    await page.locator(".verdict").waitFor({ state: "attached" });
  } },
  { name: "exercise-violated", path: EXERCISE, prepare: async (page) => {
    await begin(page);
    await type(page, "lab kill leader; lab kill follower");
    await page.locator(".message.is-problem").waitFor({ state: "attached" });
  } },
  { name: "exam", path: "/exam/", kept: { progress: someProgress }, prepare: prompt },
  { name: "exam-task", path: "/exam/", prepare: async (page) => {
    await sit(page);
    await page.getByRole("button", { name: "Flag" }).click();
    await page.getByRole("button", { name: "Next task" }).click();
    await page.locator(".exam-sheet .prose").waitFor();
    await prompt(page);
  } },
  { name: "exam-report", path: "/exam/", prepare: async (page) => {
    await sit(page);
    await type(page, "mkdir -p /opt/backup; pkill etcd");
    await page.waitForTimeout(2000);
    await show(page, "text");
    await page.getByRole("button", { name: "End the exam" }).click();
    await page.getByRole("button", { name: "End it" }).click();
    await page.locator(".exam-report").waitFor();
  } },
  { name: "runbook", path: "/exercises/runbook-roll/", prepare: async (page) => {
    await prompt(page);
    await show(page, "text");
    await page.getByLabel("Your script").fill("for m in m1 m2 m3; do\n  lab stop $m\n  sleep 1\n  lab start $m\ndone\nlab kill m1\n");
    await page.getByLabel("Number of random seeds").selectOption("10");
    await page.getByRole("button", { name: "Run it on 10 seeds" }).click();
    await page.waitForFunction(() => /^Holds/.test(document.querySelector(".runbook-holds")?.textContent ?? ""), null, { timeout: 120_000 });
    await page.locator(".runbook-outcomes").scrollIntoViewIfNeeded();
  } },
  { name: "sandbox", path: "/lab/?members=5&data=shop", prepare: async (page) => {
    await prompt(page);
    await page.waitForTimeout(3000);
  } },
  { name: "sandbox-tls", path: "/lab/?members=3&data=registry&transport=tls", prepare: async (page) => {
    await prompt(page);
    await page.waitForTimeout(4000);
  } },
  { name: "loading", path: LESSON, prepare: async (page) => {
    await page.route("**/*.wasm*", () => new Promise(() => undefined));
    await page.reload();
    await show(page, "lab");
    await page.locator(".overlay").waitFor();
  } },
  { name: "reference", path: "/reference/" },
  { name: "glossary", path: "/reference/glossary/" },
  { name: "reference-etcdctl", path: "/reference/etcdctl/" },
  { name: "licences", path: "/licenses/" },
  { name: "missing", path: "/nowhere" },
];
