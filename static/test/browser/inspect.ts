/** The checks that every state of a page must pass. With SHOTS=DIR, `fitsEverywhere` also saves each screen. */

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { misfits } from "./fit.ts";
import { drawn, inBothThemes } from "./visit.ts";

const { SHOTS } = process.env;
export const LAPTOP = { width: 1366, height: 650 };
const SCREENS = [{ width: 1920, height: 1080 }, { width: 390, height: 844 }, LAPTOP];
/** The least number of terminal rows. Outside an exercise, a phone gives the room to the diagram. */
export const ROWS = { working: 14, reading: 9 };

export const terminalRows = (page: Page) => page.locator(".xterm-rows > div").count();

/** Waits for the resize observers, the drawing that they cause, and the terminal. */
export async function settle(page: Page): Promise<void> {
  await drawn(page);
  await drawn(page);
}

export async function screenshots(page: Page, name: string): Promise<void> {
  for (const colorScheme of SHOTS ? (["dark", "light"] as const) : []) {
    await page.emulateMedia({ colorScheme });
    await settle(page);
    await page.screenshot({ path: `${SHOTS}/${name}-${colorScheme}.png` });
  }
}

/** Runs axe in both themes. `within` selects the only part that has changed since the previous state. */
export async function isAccessible(page: Page, state: string, within?: string): Promise<void> {
  assert.deepEqual(await inBothThemes(page, within), [], state);
}

/** Looks for clipped and covered controls in the window as it is. */
export async function fits(page: Page, state: string): Promise<void> {
  await settle(page);
  assert.deepEqual(await misfits(page), [], state);
}

/** Checks a workspace on a large display, on each tab of a phone, and on a laptop, where it ends. */
export async function fitsEverywhere(page: Page, state: string, phoneRows = ROWS.working): Promise<void> {
  const device = await page.context().newCDPSession(page);
  const faults: string[] = [];
  for (const screen of SCREENS) {
    const phone = screen.width < 500;
    await device.send("Emulation.setTouchEmulationEnabled", { enabled: phone });
    await page.setViewportSize(screen);
    for (const tab of phone ? ["lab", "text"] : [""]) {
      const place = [state, screen.width, tab].filter(Boolean).join("-");
      if (phone) {
        await page.locator(`[data-tab-for="${tab}"]`).click();
      }
      await settle(page);
      faults.push(...(await misfits(page)).map((fault) => `${place}: ${fault}`));
      const rows = await terminalRows(page);
      if (tab !== "text" && rows < (phone ? phoneRows : ROWS.working)) {
        faults.push(`${place}: the terminal has ${rows} rows`);
      }
      await screenshots(page, place);
    }
  }
  assert.deepEqual(faults, []);
}
