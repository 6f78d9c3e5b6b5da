/** On a slow machine or network, no click or shortcut is lost: a control is disabled until it works. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { liveTest } from "../harness/live.ts";
import { withholdLab } from "../harness/stepped-worker.ts";
import { site, Visit } from "../visit.ts";

const visit = new Visit();
/** All scripts but the two that block the parser, before which there is nothing to click. */
const SCRIPTS = /\/assets\/(?!theme-|needs-)[^/]+\.js$/;
const LAB = /\.wasm/;

/** Holds the matching requests until they are released. */
async function hold(page: Page, urls: RegExp) {
  const held: (() => Promise<void>)[] = [];
  let holding = true;
  await page.route(urls, (route) => (holding ? held.push(() => route.continue()) : route.continue()));
  /** Releases the requests so far, and holds the ones that they cause. */
  const releaseWave = () => Promise.all(held.splice(0).map((release) => release()));
  const releaseAll = () => {
    holding = false;
    return releaseWave();
  };
  return { releaseWave, releaseAll };
}

/** Opens a page whose text has arrived, but neither its modules nor the lab. */
async function openSlowly(path: string) {
  const page = await visit.open();
  await withholdLab(page);
  const [scripts, lab] = [await hold(page, SCRIPTS), await hold(page, LAB)];
  await page.goto(site + path, { waitUntil: "commit" });
  await page.waitForFunction(() => document.readyState !== "loading");
  return { page, scripts, lab };
}

// Visit checks every page of every test before its modules run, which includes the workshop pages. These tests follow
// each kind of page further. The selector appears when the page's last script has run.
const pages = {
  "/": ".stage-svg",
  "/exercises/runbook-roll/": "[data-runbook] textarea",
  "/lessons/upgrades/": ".run-button",
  "/lab/": ".xterm",
  "/exercises/": "#catalog-count:not(:empty)",
  "/exam/": "#exam button",
  "/on-call/": ".incident-start",
  "/live/": ".xterm",
  "/embed/exercises/kill-the-leader/": ".xterm",
  "/reference/cheat-sheet/": ".copier",
};

for (const [path, loaded] of Object.entries(pages)) {
  test(`${path} enables each control when it works, and not before`, async () => {
    const { page, scripts } = await openSlowly(path);
    const waiting = await page.locator(":disabled:visible, [inert]:visible").elementHandles();
    assert.notEqual(waiting.length, 0);
    const ready = (controls: Node[]) => !controls.some((control) => (control as Element).matches(":disabled, [inert]"));
    await visit.until("all controls are enabled", async () => {
      const done = (await page.locator(loaded).count()) > 0 && (await page.evaluate(ready, waiting));
      assert.deepEqual(await page.evaluate(() => window.deadControls()), []);
      await scripts.releaseWave();
      return done;
    });
  });
}

liveTest("a shortcut before any module, and a command before the lab, take effect in an exercise", async () => {
  const { page, scripts, lab } = await openSlowly("/exercises/kill-the-leader/");
  await page.keyboard.press("/");
  await scripts.releaseAll();
  await page.locator(".search[open]").waitFor();
  await page.keyboard.press("Escape");

  await visit.type("lab kill leader");
  await lab.releaseAll();
  await page.locator('[data-step="leader-down"].is-passed').waitFor();
});

test("what is typed while the search loads is its query", async () => {
  const page = await visit.open();
  const search = await hold(page, /\/search-[^/]+\.js$/);
  await page.goto(`${site}/reference/`);
  await page.keyboard.type("/quo");
  await search.releaseAll();
  await page.locator(".search[open]").waitFor();
  await page.keyboard.type("rum");
  assert.equal(await page.locator(".search-field").inputValue(), "quorum");
});

test("a link that is followed before any module selects its track", async () => {
  const { page, scripts } = await openSlowly("/");
  await page.locator("#track-consensus .track-next").click();
  await page.waitForURL("**/lessons/put-and-get/", { waitUntil: "commit" });
  await scripts.releaseAll();
  await page.getByText(/^Step 1 of/).waitFor();
});

test("a typed line runs after the lines that wait, unless a command asks for it", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  /** Pastes two commands, and types a line before the first one can start. */
  const typeBehind = async (first: string, second: string, typed: string) => {
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.locator(".xterm-helper-textarea").evaluate((input, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      input.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }, `${first}\n${second}\n`);
    await visit.type(typed);
    await page.getByRole("button", { name: "Play", exact: true }).click();
  };
  await typeBehind("a=1", "a=$a-2", "echo order $a-3");
  await visit.shows("order 1-2-3");

  await typeBehind("read b; read c", "d=$b-$c", "early");
  await visit.type("late");
  await visit.type("echo input $d");
  await visit.shows("input early-late");
});

test("a line that waits for the second of two starts survives the first one's replies", async () => {
  const page = await visit.open();
  await page.goto(`${site}/exercises/kill-the-leader/`);
  await visit.prompt();
  // The lab's replies are held back, like those that a busy page has not read yet.
  const gate = await page.evaluateHandle(() => {
    const { askSteppedLab } = window;
    const gate = { starts: 0, open: () => {} };
    const opened = new Promise<void>((resolve) => (gate.open = resolve));
    window.askSteppedLab = async (worker, requests) => {
      if (requests.includes('"type":"start"') && ++gate.starts === 1) {
        await opened;
      }
      return askSteppedLab(worker, requests);
    };
    return gate;
  });
  const startOver = page.getByRole("button", { name: "Start over" });
  await startOver.click();
  await visit.until("the first start", () => gate.evaluate(({ starts }) => starts === 1));
  await startOver.click();
  await visit.type("echo line $((1 + 1))");
  await visit.type("echo line $((1 + 2))");
  await gate.evaluate(({ open }) => open());
  await visit.shows("line 2");
  await visit.shows("line 3");
});
