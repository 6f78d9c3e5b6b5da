/** A learner asks why a command failed, and follows the evidence. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { begin, finish } from "./exam.ts";
import { fits, isAccessible, LAPTOP, screenshots, settle } from "./inspect.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const button = (name: string | RegExp) => visit.page.getByRole("button", { name, exact: true });

/** Returns the types of the saved run's inputs. */
async function savedInputs(): Promise<string[]> {
  const saved = await visit.page.evaluate(() => Object.values(localStorage).join());
  return [...saved.matchAll(/"type":"(line|hint)"/g)].map(([, type]) => type ?? "");
}

test("Why? counts as one hint, leads to the evidence and back, and survives a reload", async () => {
  const page = await visit.open();
  const explanation = page.locator(".why-panel");
  await page.goto(`${site}/embed/exercises/incident-two-down/`);
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await visit.prompt();
  await visit.type("etcdctl put name Jane");

  await button("Why?").click();
  await page.getByRole("dialog", { name: "Open a hint?" }).getByText("counts as a hint").waitFor();
  assert.equal(await explanation.count(), 0);
  await button("Open the hint").click();
  await explanation.locator(".is-cause").first().waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);
  const lesson = await explanation.getByRole("link").first().getAttribute("href");
  assert.equal((await fetch(`${site}${lesson}`)).status, 200);

  await explanation.locator(".is-cause button").first().press("Enter");
  await page.locator(".is-looking-back .member.is-lit").waitFor();
  await page.locator(".why-caption :focus, .is-evidence:focus").waitFor();
  await button("Back to the explanation").press("Enter");
  await explanation.locator(".is-cause button").first().press("Enter");
  await page.locator(".why-caption :focus, .is-evidence:focus").press("Escape");
  await explanation.getByRole("heading", { level: 2 }).press("Escape");
  await page.locator(".lab:not(.is-looking-back) .xterm-helper-textarea:focus").waitFor();
  await visit.runFor(200);

  // The button appears while the run is still being replayed, and a click at that moment must not be lost.
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const first = document.querySelector<HTMLElement>(".why-button");
      if (first !== null) {
        observer.disconnect();
        first.click();
      }
    }).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  await explanation.getByRole("button", { name: "Close" }).click();
  await page.locator(".xterm-helper-textarea").press("Alt+y");
  await explanation.getByRole("button", { name: "Close" }).click();
  assert.deepEqual(await savedInputs(), ["line", "hint"]);

  await button(/^Why\? (Problem|Election) at/)
    .last()
    .click();
  await explanation.waitFor();
});

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const LESSON = "/lessons/leader-and-followers/";

for (const [name, path, device] of [
  ["lesson", LESSON, { viewport: LAPTOP }],
  ["sandbox", "/lab/", { viewport: LAPTOP }],
  ["phone", LESSON, { viewport: PHONE.viewport }],
] as const) {
  test(`${name}: an explanation and its evidence leave the diagram alone, and typing returns to now`, async () => {
    const page = await visit.open(device);
    await page.goto(site + path);
    if (name === "phone") {
      await button("Lab").click();
    }
    await visit.prompt();
    await visit.type("lab kill m1 m2");
    await visit.shows("m2 is killed");
    await visit.type("etcdctl put name Jane");
    await button("Why?").waitFor();
    await settle(page);
    const diagram = await page.locator("#stage").boundingBox();
    const inspect = async (state: string, part: string): Promise<void> => {
      await page.locator(part).waitFor();
      await screenshots(page, `why-${name}-${state}`);
      await fits(page, state);
      await isAccessible(page, state, part);
      assert.deepEqual(await page.locator("#stage").boundingBox(), diagram, state);
    };

    await button("Legend").press("Alt+y");
    await inspect("explanation", ".why-panel");
    await page.locator(".is-cause button").first().click();
    await inspect("evidence", ".why-caption");
    if (name === "lesson") {
      await page.locator(".why-caption p").press("e");
    }
    await visit.type(name === "lesson" ? "cho status-$?" : "echo status-$?");
    await visit.shows("status-1");
    assert.equal(await page.locator(".runs, .why-caption, #dock .why-panel").count(), 0);
  });
}

test("the learner's changes are a list under a heading, and their evidence has one time", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  await visit.type("etcdctl put a 1");
  await visit.shows("OK");
  await visit.type("etcdctl del a");
  await visit.type("etcdctl get a");
  await visit.type("lab why");
  await page.locator(".xterm .why-button", { hasText: /evidence/i }).click();
  const headings = page.getByRole("heading", { name: /you changed:$/ });
  await headings.first().waitFor();
  assert.equal(await page.locator(".why-changes button").count(), await page.locator(".why-changes li").count());
  await screenshots(page, "why-changes");
  await isAccessible(page, "changes", ".why-panel");
  await page.locator(".why-changes li button").first().click();
  assert.match(await page.locator(".why-caption p").innerText(), /^At \d:\d\d, /);
});

test("on a phone, a block's output offers Why?, and Run after its evidence does not branch", async () => {
  const page = await visit.open(PHONE);
  await page.goto(site + LESSON);
  const block = page.locator("[data-run]", { hasText: "lab kill leader" }).first();
  const runAnyway = async (figure: typeof block) => {
    await figure.locator(".run-button").click();
    await figure.getByRole("button", { name: "Run anyway" }).click();
  };
  await runAnyway(block);
  await block.locator(".run-state:is(.is-finished, .is-failed)").waitFor();
  await runAnyway(block); // the second leader takes the quorum with it
  await block.getByText("Failed with exit status 1").waitFor();
  await block.getByRole("button", { name: "Why?" }).click();
  await page.locator(".reader .why-panel").waitFor();
  await screenshots(page, "why-inline");
  await page.locator(".why-links button").last().click();
  await screenshots(page, "why-inline-evidence");
  await page.locator('[data-tab-for="text"]').click();
  await runAnyway(page.locator("[data-run]").first());
  await page.locator("[data-run]").first().locator(".run-state.is-failed").waitFor();
  assert.equal(await page.locator(".runs, .why-caption").count(), 0);
});

test("on a tablet with a keyboard, typing after Show me returns to now", async () => {
  const page = await visit.open({ viewport: LAPTOP, hasTouch: true });
  await page.goto(`${site}/embed/exercises/kill-the-leader/`);
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await page.locator("#dock").tap(); // a touch device loads the terminal on demand
  await visit.prompt();
  await visit.type("lab kill leader; sleep 0.2; lab kill all; sleep 15; echo $((6 * 7))");
  await visit.shows("42");
  await page.getByText(/^Earlier messages/).click();
  await button("Show me").first().click();
  await page.locator(".lab.is-looking-back").waitFor();
  await screenshots(page, "show-me");
  await page.locator(".why-caption p").press("e");
  await visit.type("cho status-$?");
  await visit.shows("status-0");
  assert.equal(await page.locator(".runs, .why-caption").count(), 0);
});

test("an exam has Why? only in the replay from its report", async () => {
  await begin(visit);
  await visit.type("etcdctl --endpoints 127.0.0.1:1 get name");
  await visit.shows("Error:");
  await visit.prompt();
  assert.equal(await visit.page.locator(".why-button").count(), 0);
  await finish(visit);
  await visit.page.locator(".exam-report summary").first().click();
  await button("Replay your run").first().click();
  await button("Why?").click();
  await visit.page.locator(".why-panel .is-symptom").waitFor();
  await screenshots(visit.page, "why-exam");
});
