import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";

/** Shows a terminal or panel of the dock by its tab, or by the menu if there is no room for the tab. */
export async function showPanel(page: Page, name: string): Promise<void> {
  const tab = page.getByRole("tab", { name, exact: true });
  const menu = page.getByLabel("More panels").filter({ has: page.locator(`option:text-is("${name}")`) });
  await tab.or(menu).waitFor();
  await ((await tab.count()) > 0 ? tab.click() : menu.selectOption({ label: name }));
}

/** Chooses a file in the Snapshots panel. */
export async function chooseSnapshot(page: Page, buffer: Buffer): Promise<void> {
  await showPanel(page, "Snapshots");
  const open = page.getByRole("button", { name: "Open a snapshot…" });
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), open.press("Enter")]);
  await chooser.setFiles({ name: "backup.db", mimeType: "application/octet-stream", buffer });
}

/** Opens a compressed snapshot and waits for its report, which needs the Worker and tools.wasm. */
export async function checkSnapshot(page: Page): Promise<void> {
  await chooseSnapshot(page, readFileSync("wasm/testdata/recordings/3-import.db.gz"));
  await page.getByRole("heading", { name: "Passed: backup.db" }).waitFor();
}
