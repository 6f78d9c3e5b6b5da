/** The ways of somebody who has a keyboard and no pointer: to the terminal and back, to the list of keys, out of what is open. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const focused = (): Promise<string> => visit.page.evaluate(() => document.activeElement?.className ?? "");

test("to the terminal with the second key, or from anywhere and back; ? shows all keys; Escape closes the table", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lessons/leader-and-followers/`);
  await page.locator("#terminal textarea").waitFor({ state: "attached" });
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  assert.equal(await page.locator(":focus").textContent(), "Skip to the terminal");
  await page.keyboard.press("Enter");
  await page.keyboard.type("echo early; echo $((6 * 7))\n"); // perhaps before the terminal itself is there
  await visit.shows("42");

  const table = page.getByRole("button", { name: "Table" });
  await table.click();
  const drawn = page.locator(".twin");
  await drawn.waitFor();
  await page.keyboard.press("Control+Backquote");
  assert.match(await focused(), /xterm-helper-textarea/);
  await page.keyboard.type("?`\n"); // letters like any other there
  await visit.until("a command that goes on", async () => (await visit.lines()).at(-1) === ">");
  await page.keyboard.press("Control+C");
  await page.keyboard.press("Control+Backquote");
  assert.ok(await table.evaluate((button) => document.activeElement === button), "the keyboard is back");
  await page.keyboard.press("Escape");
  await drawn.waitFor({ state: "hidden" });

  await page.keyboard.press("?");
  await page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
  assert.deepEqual(await visit.violations(), []);
  await page.keyboard.press("Escape");
  assert.equal(await page.getByRole("dialog").count(), 0);

  await page.getByRole("tab", { name: "Keys" }).click(); // a panel in the terminal's place
  await page.keyboard.press("Control+Backquote");
  assert.match(await focused(), /xterm-helper-textarea/);
});

test("Tab reaches a prediction's skip link, and the blocks that it reveals", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lessons/leader-and-followers/`);
  const hidden = page.locator(".answer.is-bound:has(.run-button)").first();
  const tabTo = async (target: ReturnType<typeof page.locator>): Promise<void> => {
    for (let i = 0; i < 15 && !(await target.evaluate((one) => one === document.activeElement)); i++) {
      await page.keyboard.press("Tab");
    }
    assert.ok(await target.evaluate((one) => one === document.activeElement));
  };
  await hidden.locator("xpath=preceding-sibling::*[1]").locator(".run-button:enabled").focus();
  await tabTo(hidden.locator("summary").first());
  await page.keyboard.press("Enter");
  assert.ok(await hidden.evaluate((answer) => answer.contains(document.activeElement)));
  await tabTo(hidden.locator(".run-button").first());
});
