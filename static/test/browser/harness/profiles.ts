/**
 * Browser profiles for tests. A new profile needs a new renderer process, which costs more CPU time than most tests, so
 * a profile with a stepped lab is emptied after its test and used again.
 */

import type { BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { browserFor, newContext, VIEWPORT } from "../chromium.ts";
import { liveBrowser } from "./live.ts";
import { useSteppedLabs } from "./stepped-worker.ts";

/** An empty profile with one blank tab. */
export interface Profile {
  readonly context: BrowserContext;
  readonly page: Page;
  /** Ends the test's use of the profile. */
  release(): Promise<void>;
}

/** Idle profiles, by the options that cannot be changed afterwards. */
const idle = new Map<string, ReusableProfile[]>();

/** Opens a profile. With `args`, it is in a browser that was launched with them. */
export async function openProfile(options: BrowserContextOptions, args: readonly string[] = []): Promise<Profile> {
  const { viewport, colorScheme = "light", ...fixed } = options;
  const live = liveBrowser();
  if (live !== undefined || args.length > 0 || fixed.storageState !== undefined || fixed.serviceWorkers !== undefined) {
    const browser = await browserFor(live ?? "shell", args);
    const context = await newContext(browser, options, live === undefined ? "stepped" : "live");
    if (live === undefined) {
      await useSteppedLabs(context);
    }
    return { context, page: await context.newPage(), release: () => context.close() };
  }
  const pool = idle.get(JSON.stringify(fixed)) ?? [];
  idle.set(JSON.stringify(fixed), pool);
  const profile = pool.pop() ?? (await ReusableProfile.create(fixed, pool));
  await profile.page.setViewportSize(viewport ?? VIEWPORT);
  await profile.page.emulateMedia({ colorScheme, media: null });
  await profile.page.addInitScript(clearSessionStorageOnce, String(Math.random()));
  return profile;
}

class ReusableProfile implements Profile {
  private readonly origins = new Set<string>();
  /** Reverts what a test has installed in the profile. */
  private undo: (() => Promise<void>)[] = [];

  private constructor(
    readonly context: BrowserContext,
    readonly page: Page,
    private readonly freeLabs: () => void,
    private readonly pool: ReusableProfile[],
  ) {
    for (const target of [context, page] as Page[]) {
      // removeAllListeners would also remove Playwright's own, and closing the profile would then never end.
      const listen = target.on.bind(target) as (event: string, listener: () => void) => Page;
      target.on = ((event: "close", listener: () => void) => {
        this.undo.push(async () => void target.off(event, listener));
        return listen(event, listener);
      }) as Page["on"];
      const add = target.addInitScript.bind(target);
      target.addInitScript = async (...args) => {
        const script = await add(...args);
        this.undo.push(() => script.dispose());
        return script;
      };
    }
    const connect = context.newCDPSession.bind(context);
    context.newCDPSession = async (target) => {
      const session = await connect(target);
      this.undo.push(() => session.detach()); // ends its emulations
      return session;
    };
    this.watchOrigins();
  }

  static async create(options: BrowserContextOptions, pool: ReusableProfile[]): Promise<ReusableProfile> {
    const context = await newContext(await browserFor("shell"), options);
    const freeLabs = await useSteppedLabs(context);
    return new ReusableProfile(context, await context.newPage(), freeLabs, pool);
  }

  /** A profile that cannot be emptied, such as one whose tab the test has closed, is discarded. */
  async release(): Promise<void> {
    try {
      await this.empty();
      this.pool.push(this);
    } catch {
      await this.context.close();
    }
    this.freeLabs();
  }

  private async empty(): Promise<void> {
    const { context, page } = this;
    for (const target of [context, page]) {
      await target.unrouteAll({ behavior: "ignoreErrors" });
    }
    await this.revert(); // a test's scripts may not expect a blank page
    await Promise.all(context.pages().map((tab) => tab !== page && tab.close()));
    await page.goto("about:blank"); // a page saves its run when it is left
    // Playwright cannot remove its fake clock, which also hides from a page that it was reloaded.
    if (!(await page.evaluate(() => performance instanceof Performance))) {
      throw new Error("the profile has a fake clock");
    }
    const devTools = await context.newCDPSession(page);
    for (const origin of this.origins) {
      await devTools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
    }
    await devTools.send("Page.resetNavigationHistory");
    await Promise.all([context.clearCookies(), context.setOffline(false), page.mouse.move(0, 0)]);
    await this.revert();
    this.origins.clear();
    this.watchOrigins();
  }

  private async revert(): Promise<void> {
    await Promise.all(this.undo.splice(0).map((undo) => undo()));
  }

  private watchOrigins(): void {
    this.context.on("request", (request) => {
      if (request.isNavigationRequest()) {
        this.origins.add(new URL(request.url()).origin);
      }
    });
  }
}

/** sessionStorage belongs to the tab, and only a page of its origin can clear it. Runs in the page. */
function clearSessionStorageOnce(use: string): void {
  try {
    if (sessionStorage.getItem("test") !== use) {
      sessionStorage.clear();
      sessionStorage.setItem("test", use);
    }
  } catch {
    // A blank page has no storage, and the full Chromium denies it to frames of another site.
  }
}
