/** Progress in a browser: what earlier releases left, two tabs, a store that is full. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = "/lessons/leader-and-followers/";

interface Kept {
  readonly exercises: Readonly<Record<string, { readonly passed: boolean }>>;
  readonly lessons: Readonly<Record<string, string>>;
}
const kept = (page: Page) => page.evaluate(() => JSON.parse(localStorage.getItem("quorumlab.progress") ?? "null") as Kept | null);
const write = (page: Page, progress: object) => page.evaluate((text) => localStorage.setItem("quorumlab.progress", text), JSON.stringify(progress));

/** Opens a lesson that watches other tabs. Its clock stands still, so that their writes always seem concurrent. */
async function readLesson(page: Page): Promise<void> {
  await page.addInitScript((now) => (Date.now = () => now), Date.now());
  await page.goto(site + lesson);
  await page.locator(".run-button").first().waitFor();
}

test("the release of December 2026 left progress in a browser, and the catalog shows it", async () => {
  const page = await visit.open();
  const storage = JSON.parse(readFileSync("static/test/testdata/storage-9c589c7.json", "utf8")) as Record<string, string>;
  await page.addInitScript((all) => Object.entries(all).forEach(([name, text]) => localStorage.getItem(name) ?? localStorage.setItem(name, text)), storage);
  await page.goto(`${site}/exercises/`);
  await page.locator('[data-exercise="kill-the-leader"][data-status="passed"]').waitFor({ state: "attached" });
  await page.goto(`${site}/exercises/kill-the-leader/`);
  await page.getByText("Your best").waitFor();
});

test("two tabs show the same progress, and neither overwrites what the other wrote", async () => {
  const map = await visit.open();
  await map.goto(site);
  const reader = await visit.context.newPage();
  await readLesson(reader);
  await map.locator('[data-lesson="leader-and-followers"].is-begun').waitFor({ state: "attached" });

  // Scrolling is not enough for a lesson to be done.
  await reader.locator(".practice-card").first().evaluate((card) => card.scrollIntoView({ block: "end" }));
  await map.locator("#lesson-leader-and-followers").getByText("read", { exact: true }).waitFor({ state: "attached" });
  assert.equal((await kept(reader))?.lessons["leader-and-followers"], "opened");
  const remaining = reader.getByText("To complete this lesson");
  await remaining.waitFor();
  await reader.locator(".run-button").first().click();
  await remaining.waitFor({ state: "hidden" });
  assert.equal((await kept(reader))?.lessons["leader-and-followers"], "read");

  // Another tab writes at the same time and has not seen what this one wrote.
  await write(map, { version: 3, exercises: {}, lessons: { "odd-and-even": "read" }, predictions: {}, exams: {} });
  await visit.until("both are kept", async () => Object.keys((await kept(map))?.lessons ?? {}).length === 2);
  assert.deepEqual((await kept(map))?.lessons, { "leader-and-followers": "read", "odd-and-even": "read" });
});

test("what is forgotten in one tab does not come back from the other", async () => {
  const page = await visit.open();
  await readLesson(page);
  const map = await visit.context.newPage();
  await map.goto(site);
  // This listener runs after the page's own.
  await page.evaluate(() => addEventListener("storage", ({ key, newValue }) => key === "quorumlab.progress" && newValue === null && document.body.classList.add("heard")));
  await map.getByRole("button", { name: "Erase progress" }).click();
  await map.getByRole("button", { name: "Erase", exact: true }).click();
  await map.getByText("Erased.").waitFor();
  await page.locator("body.heard").waitFor();
  assert.equal(await kept(page), null);
});

test("progress is kept even where runs have filled the store, and the browser is asked to keep it", async () => {
  const page = await visit.open();
  await page.addInitScript(() => {
    Object.assign(window, { asked: 0 });
    navigator.storage.persisted = () => Promise.resolve(false);
    navigator.storage.persist = () => Promise.resolve(((window as unknown as { asked: number }).asked += 1) > 0);
  });
  await page.goto(site + lesson);
  await visit.prompt();
  await page.evaluate(() => {
    let size = 1_000_000;
    for (let n = 0; size > 0; n++) {
      try {
        localStorage.setItem(`quorumlab.recording.old-${n}`, "x".repeat(size));
      } catch {
        size = Math.floor(size / 2);
      }
    }
  });
  assert.equal(await page.evaluate(() => (window as unknown as { asked: number }).asked), 0);
  await page.locator('[data-start-exercise="kill-the-leader"]').click();
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await visit.prompt();
  await visit.type("lab kill leader; lab until leader; etcdctl put name Jane");
  await page.locator(".verdict.is-passed").waitFor();
  assert.equal((await kept(page))?.exercises["kill-the-leader"]?.passed, true);
  assert.equal(await page.evaluate(() => (window as unknown as { asked: number }).asked), 1);
});

test("a file with a damaged entry is loaded but for that, and says so", async () => {
  const page = await visit.open();
  await page.goto(site);
  const file = { kind: "quorum-lab-progress", version: 3, lessons: { "leader-and-followers": "read", other: "eaten" }, exercises: {} };
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByRole("button", { name: "Load from a file" }).click()]);
  await chooser.setFiles({ name: "progress.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(file)) });
  await page.getByText("damaged at “lessons.other”; everything else was loaded").waitFor();
  await page.locator('[data-lesson="leader-and-followers"].is-begun').waitFor({ state: "attached" });
});
