/** A workshop for tests of live teaching. With PICTURES=DIR, `inspect` saves the guide's screenshots. */

import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import { waitUntil } from "./programs.ts";
import { hasOutput, inBothThemes, type Visit } from "./visit.ts";
import { createWorkshop, joinWorkshop, WorkshopServer } from "./workshop.ts";

const { PICTURES } = process.env;

export const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).last().click();
export const sees = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
export const prints = (page: Page, text: string) => waitUntil(`the output ${text}`, () => hasOutput(page, text));
export const screen = (page: Page) => page.locator(".xterm-rows").innerText();
export const clock = (page: Page) => page.locator(".clock").textContent();

export async function inspect(page: Page, picture = ""): Promise<void> {
  if (PICTURES && picture) {
    await page.screenshot({ path: `${PICTURES}/live-${picture}.png` });
  }
  assert.deepEqual(await inBothThemes(page), []);
}

/** Collects the events that the page's Worker has emitted since its current world started. */
function recordEvents(): void {
  const events: string[] = [];
  Object.assign(window, { events });
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener("message", ({ data }) => {
        events.length = data.type === "started" ? 0 : events.length;
        for (const event of data.type === "events" ? data.events : []) {
          events.push(`${JSON.stringify(event)}\n`);
        }
      });
    }
  };
}

/** Creates a workshop. Each learner who joins gets a separate profile. */
export async function classroom(t: TestContext, visit: Visit) {
  const server = new WorkshopServer(t);
  await server.start();
  const instructor = await visit.open({}, server.url);
  await instructor.addInitScript(recordEvents);
  const code = await createWorkshop(instructor, server);
  const join = async (name: string, base = server.url) => {
    const page = await visit.openDevice(base);
    await page.addInitScript(recordEvents);
    await joinWorkshop(page, base, code, name);
    return page;
  };
  return { server, instructor, join };
}
