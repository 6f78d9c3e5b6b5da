import type { Page } from "playwright-core";

/** Shows a terminal or panel of the dock by its tab, or by the menu if there is no room for the tab. */
export async function showPanel(page: Page, name: string): Promise<void> {
  const tab = page.getByRole("tab", { name, exact: true });
  const menu = page.getByLabel("More panels").filter({ has: page.locator(`option:text-is("${name}")`) });
  await tab.or(menu).waitFor();
  await ((await tab.count()) > 0 ? tab.click() : menu.selectOption({ label: name }));
}
