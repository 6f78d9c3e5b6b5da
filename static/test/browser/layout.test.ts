/** The workspace on a laptop, a large display and a phone. With SHOTS=DIR, it also saves each screen in both themes. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "./exam.ts";
import { misfits } from "./fit.ts";
import { CAUSE, repair, serveIncident } from "./incident.ts";
import { showPanel } from "./panels.ts";
import { site, Visit } from "./visit.ts";
import { ignoreComplaints } from "./workshop.ts";

const { SHOTS } = process.env;
const LAPTOP = { width: 1366, height: 650 };
const SCREENS = [{ width: 1920, height: 1080 }, { width: 390, height: 844 }, LAPTOP];
const ROWS = 14;
/** Outside an exercise, a phone gives the room to the diagram. */
const ROWS_WHILE_READING = 9;

const visit = new Visit();
const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const rows = () => visit.page.locator(".xterm-rows > div").count();

/** Waits for the resize observers, the drawing that they cause, and the terminal. */
async function settle(): Promise<void> {
  for (let frame = 0; frame < 4; frame++) {
    await visit.page.evaluate(() => new Promise(requestAnimationFrame));
  }
}

async function screenshots(name: string): Promise<void> {
  for (const colorScheme of SHOTS ? (["dark", "light"] as const) : []) {
    await visit.page.emulateMedia({ colorScheme });
    await settle();
    await visit.page.screenshot({ path: `${SHOTS}/${name}-${colorScheme}.png` });
  }
}

/** Checks the page as it is on each screen, and each tab on the phone. It ends on the laptop. */
async function fitsEverywhere(scene: string, phoneRows = ROWS): Promise<void> {
  const { page } = visit;
  const device = await visit.context.newCDPSession(page);
  const faults: string[] = [];
  for (const screen of SCREENS) {
    const phone = screen.width < 500;
    await device.send("Emulation.setTouchEmulationEnabled", { enabled: phone });
    await page.setViewportSize(screen);
    for (const tab of phone ? ["lab", "text"] : [""]) {
      const place = [scene, screen.width, tab].filter(Boolean).join("-");
      if (phone) {
        await page.locator(`[data-tab-for="${tab}"]`).click();
      }
      await settle();
      faults.push(...(await misfits(page)).map((fault) => `${place}: ${fault}`));
      if (tab !== "text" && (await rows()) < (phone ? phoneRows : ROWS)) {
        faults.push(`${place}: the terminal has ${await rows()} rows`);
      }
      await screenshots(place);
    }
  }
  assert.deepEqual(faults, []);
}

test("a lesson and its exercise fit, from the first goal to the result", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  await page.goto(`${site}/lessons/leader-and-followers/`);
  await visit.prompt();
  await fitsEverywhere("lesson", ROWS_WHILE_READING);

  await page.locator('[data-start-exercise="kill-the-leader"]').click();
  await page.locator(".goal", { hasText: "Goal 1 of 3 not met yet The leader is down" }).waitFor();
  await visit.prompt();
  await visit.type("etcdctl endpoint status -w table");
  await page.getByRole("button", { name: "View table: all 16 columns" }).waitFor();
  await fitsEverywhere("exercise");

  await visit.type("lab kill leader; lab until leader; etcdctl put name Jane");
  await page.locator(".moment").waitFor();
  await fitsEverywhere("passed");
  await button("Try again").click();
  await page.locator(".goal", { hasText: "Goal 1 of 3" }).waitFor();
  await page.getByLabel("Runs").waitFor();
  await button("Hint").click();
  await page.locator(".hint").waitFor();
  await visit.prompt();
  await visit.type((await page.locator(".hint code").last().textContent()) ?? "");
  await visit.shows("IS LEADER");
  assert.equal(await page.locator("#terminal.is-wide").count(), 0, "the hint's column is on the screen");
  await fitsEverywhere("hint");
  await page.keyboard.press("Alt+m");
  await settle();
  assert.ok((await rows()) >= ROWS);
  assert.deepEqual(await misfits(page), []);
  await page.keyboard.press("Alt+m");

  await page.getByLabel("Runs").selectOption("Run 1");
  await page.getByRole("button", { name: /^View table/ }).waitFor(); // also under replayed output
});

test("an exercise on machines fits, with the compact and the full diagram", async () => {
  const page = await visit.open({ viewport: LAPTOP });
  await page.goto(`${site}/exercises/`);
  await page.locator('[data-exercise="one-control-plane-down"] .catalog-title').click();
  await page.locator('[data-start-exercise="one-control-plane-down"]').click();
  await page.locator(".goal").waitFor();
  await visit.prompt();
  await visit.type("kubectl get nodes");
  await visit.shows("node01");
  await fitsEverywhere("machines");
  await button("Show the full diagram").click();
  await fitsEverywhere("diagram", ROWS_WHILE_READING);

  for (const name of ["Messages", "Keys", "Objects"]) {
    await showPanel(page, name);
    await page.locator("#dock-panel .panel").waitFor();
    await settle();
    assert.deepEqual(await misfits(page), [], name);
  }

  await button("Legend").click();
  const legend = page.getByRole("dialog", { name: "Legend" });
  await legend.waitFor();
  await screenshots("legend-1366");
  assert.ok(await legend.evaluate((dialog) => dialog.scrollHeight <= dialog.clientHeight), "the legend is whole");
  assert.deepEqual(await misfits(page), []);
});

test("an incident and its debrief fit", async (t) => {
  const server = await serveIncident(t);
  const page = await visit.open({ viewport: LAPTOP }, server.url);
  await page.goto(`${server.url}/on-call/?cause=${CAUSE}`);
  await page.getByLabel("Cause", { exact: true }).selectOption(CAUSE);
  await button("Dashboard").click();
  await page.locator(".series-labels p").first().waitFor();
  await fitsEverywhere("incident");

  await button("Dashboard").press("Alt+m");
  await page.getByRole("tab", { name: "Dashboard", selected: true }).waitFor();
  await settle();
  assert.equal((await page.locator("#dock-panel").boundingBox())?.width, LAPTOP.width);
  await screenshots("maximized-1366");
  assert.deepEqual(await misfits(page), []);
  await page.keyboard.press("Alt+m");
  await page.getByRole("tab", { name: "Terminal", selected: true }).waitFor();
  await page.locator('[aria-label="Maximize Dashboard"]:focus').waitFor();

  await button("Resolve").click();
  await page.locator(".incident-feedback", { hasText: "Your diagnosis is saved, and" }).waitFor();
  await repair(page);
  await page.locator('[data-finding="paged"] button').click();
  await button("Back to now").waitFor();
  await fitsEverywhere("debrief", ROWS_WHILE_READING);
  await button("Reference repair").click();
  await page.getByText("lab resolve").last().waitFor();
  await fitsEverywhere("reference", ROWS_WHILE_READING);
  ignoreComplaints(visit);
});

test("the exam fits", async () => {
  await begin(visit);
  await fitsEverywhere("exam");

  await visit.page.setViewportSize({ width: 1920, height: 1080 });
  await settle();
  assert.ok((await rows()) >= 30, "a diagram of two machines leaves the rest to the terminal");
  await visit.page.setViewportSize({ width: 1000, height: 650 });
  await visit.page.getByLabel("More panels").selectOption("Dashboard");
  await visit.page.getByRole("tab", { name: "Dashboard", selected: true }).waitFor();
  await settle();
  assert.deepEqual(await misfits(visit.page), []);
});
