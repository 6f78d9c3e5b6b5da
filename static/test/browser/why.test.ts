/** A learner asks why a command failed, in an exercise with a hidden fault, and follows the evidence. */

import assert from "node:assert/strict";
import { test } from "node:test";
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
  const explanation = page.locator(".why-dialog");
  await page.goto(`${site}/embed/exercises/incident-two-down/`);
  await button("Start the exercise").first().click();
  await page.locator(".exercise-row .is-active").first().waitFor();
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
  await page.locator(".lookback-why:focus, .is-evidence:focus").waitFor();
  await button("Back to the explanation").press("Enter");
  await explanation.locator(".is-cause button").first().press("Enter");
  await page.locator(".lookback-why:focus, .is-evidence:focus").press("Escape");
  await explanation.getByRole("heading").press("Escape");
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
