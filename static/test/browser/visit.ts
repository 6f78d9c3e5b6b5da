/** An empty profile for each test, and what may not happen on any page. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { createRequire } from "node:module";
import { extname, join } from "node:path";
import { afterEach } from "node:test";
import type { BrowserContext, BrowserContextOptions, Frame, Page } from "playwright-core";
import type { Event } from "../../src/core/event.ts";
import { openProfile, type Profile } from "./harness/profiles.ts";
import { control } from "./harness/stepped-worker.ts";
import { comesTrue } from "./programs.ts";

// The bundled test lies outside static/, where the packages are.
const packages = createRequire(`${process.cwd()}/static/package.json`);
export const axe = readFileSync(packages.resolve("axe-core/axe.min.js"), "utf8");

export const site = process.env["QUORUMLAB_URL"] ?? "";

/** Visit is a learner's browser. */
export class Visit {
  page!: Page;
  context!: BrowserContext;
  /** What the console complained of, and requests that left for elsewhere. */
  complaints: string[] = [];
  private main: Profile | undefined;
  private readonly devices: Profile[] = [];

  /** `args` are additional arguments for Chromium. */
  constructor(private readonly args: readonly string[] = []) {
    afterEach(async () => {
      const { complaints, main, devices } = this;
      this.complaints = [];
      this.main = undefined;
      await Promise.all([...devices.splice(0), main].map((profile) => profile?.release()));
      assert.deepEqual(complaints, []);
    });
  }

  /** open begins with a browser that has kept nothing. Service workers are off unless a test is about them. */
  async open(options: BrowserContextOptions = {}, origin = site): Promise<Page> {
    await this.main?.release();
    this.main = await this.watchedProfile(options, origin);
    this.context = this.main.context;
    this.page = this.main.page;
    return this.page;
  }

  /** Opens a page in an additional profile, for another person or device. */
  async openDevice(origin: string, options: BrowserContextOptions = {}): Promise<Page> {
    const profile = await this.watchedProfile(options, origin);
    this.devices.push(profile);
    return profile.page;
  }

  /** Console errors, and requests that do not start with `origin`, become complaints. */
  private async watchedProfile(options: BrowserContextOptions, origin: string): Promise<Profile> {
    const profile = await openProfile(options, this.args);
    const { context, page } = profile;
    const belongs = (url: string) => url.startsWith(origin) || /^(data|blob):/.test(url);
    page.on("filechooser", () => undefined); // who listens only when a button is pressed may be late
    context.on("console", (message) => message.type() === "error" && this.complaints.push(message.text()));
    context.on("weberror", (error) => this.complaints.push(String(error.error())));
    context.on("request", (request) => belongs(request.url()) || this.complaints.push(request.url()));
    return profile;
  }

  async openSearch(): Promise<void> {
    await this.page.keyboard.press("/");
    await this.page.locator(".search[open]").waitFor();
  }

  async until(what: string, holds: () => Promise<boolean>): Promise<void> {
    // A lesson forwards a released link to its exercise's page, which ends a look that is in progress.
    const acrossPages = () => holds().catch((error) => (/context was destroyed/.test(error) ? false : Promise.reject(error)));
    if (!(await comesTrue(acrossPages))) {
      assert.fail(`timed out waiting for: ${what}\nThe terminal shows:\n${(await this.lines()).join("\n")}`);
    }
  }

  /** Returns the virtual time that the page shows, in milliseconds. */
  async instant(): Promise<number> {
    return Number(await this.page.locator("#timeline [role=slider]").getAttribute("aria-valuenow"));
  }

  /** Advances a stepped lab, or waits for a live one, until the page shows a later time. */
  async runFor(virtualMs: number): Promise<void> {
    const end = (await this.instant()) + virtualMs;
    await control(this.page, { type: "advance", ms: virtualMs });
    await this.until(`${virtualMs} ms of virtual time`, async () => (await this.instant()) >= end);
  }

  /** Waits on a timer in the page. However busy the machine is, the page's earlier and shorter timers fire first. */
  pageTimer(ms: number): Promise<void> {
    return this.page.evaluate((ms) => new Promise<void>((fired) => setTimeout(fired, ms)), ms);
  }

  /** Waits until the service worker has cached the whole site. */
  async offlineReady(): Promise<void> {
    const state = () => this.page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state);
    await this.until("the site is cached", async () => (await state()) === "activated");
  }

  /** The terminal's lines that are not empty. */
  lines(): Promise<string[]> {
    return this.page.evaluate(() =>
      [...document.querySelectorAll(".xterm-rows > div")].map((row) => (row.textContent ?? "").trimEnd()).filter((line) => line !== ""),
    );
  }

  /** prompt waits until a world runs and the terminal waits for a line. */
  async prompt(): Promise<void> {
    await this.until("a prompt", async () => (await this.page.locator(".overlay").count()) === 0 && /^(\$|\S+:~#)/.test((await this.lines()).at(-1) ?? ""));
  }

  /** Waits until a command has printed a text. Prompts and typed input do not count. */
  async shows(text: string): Promise<void> {
    await this.until(text, () => hasOutput(this.page, text));
  }

  /** Waits until a command line is on the screen, whether or not it has run. */
  async showsInput(text: string): Promise<void> {
    await this.until(text, async () => contains(await this.lines(), text));
  }

  /** Enters a line. The text is one input event, because each key event would cost a frame. */
  async type(line: string): Promise<void> {
    await this.page.locator(".xterm-helper-textarea").press("Shift"); // xterm ignores insertText until it has seen a keyup
    await this.page.keyboard.insertText(line);
    await this.page.keyboard.press("Enter");
  }

  /** violations are those of the accessibility rules that axe knows, as the page is now. */
  violations(): Promise<string[]> {
    return violationsOf(this.page);
  }

  /** inBothThemes are the violations in light and in dark. */
  inBothThemes(): Promise<string[]> {
    return inBothThemes(this.page);
  }
}

/** Sets the speed of the simulation, so that a test need not wait for virtual time in real time. */
export async function setSpeed(page: Page, speed: number): Promise<void> {
  await page.locator(".speed-text").click();
  const slider = page.getByRole("slider", { name: "Speed" });
  await slider.fill(String(Math.round(100 * Math.log10(speed))));
  await slider.press("Escape");
}

/** Advances a page's stepped lab until the last input has led to an event of a type. */
export async function runUntil(page: Page, type: Event["type"]): Promise<void> {
  assert.ok(await control(page, { type: "advance", until: type }), "the page has no stepped lab");
}

/** Makes a page's stepped lab stop at the end of each command, before the cluster has reacted to it. */
export async function stopAtPrompts(page: Page): Promise<void> {
  assert.ok(await control(page, { type: "linger", ms: 0 }), "the page has no stepped lab");
}

/** Waits until the page has handled its latest change, and the browser has laid out and drawn the result. */
export async function drawn(page: Page | Frame): Promise<void> {
  await page.evaluate(async () => {
    const { requestRealFrame = requestAnimationFrame } = window as { requestRealFrame?: typeof requestAnimationFrame };
    for (const request of [requestAnimationFrame, requestRealFrame, requestRealFrame]) {
      await new Promise((resolve) => request(resolve));
    }
  });
}

/** Ignores white space, because the terminal wraps long lines. */
function contains(lines: readonly string[], text: string): boolean {
  return lines.join("").replaceAll(/\s/g, "").includes(text.replaceAll(/\s/g, ""));
}

/** Reports whether a text is on the screen and is output. The log for screen readers tells output from input. */
export async function hasOutput(page: Page, text: string): Promise<boolean> {
  const has = async (selector: string) => contains(await page.locator(selector).allTextContents(), text);
  return (await has("[data-stream]")) && has(".xterm-rows > div");
}

/** inBothThemes are the violations in light, and in dark those of the rules on colours: the rest is the same page. */
export async function inBothThemes(place: Page | Frame, within?: string): Promise<string[]> {
  const page = "page" in place ? place.page() : place;
  const light = await violationsOf(place, within);
  await page.emulateMedia({ colorScheme: "dark" });
  await transitionsEnded(place);
  const dark = await violationsOf(place, within, COLOUR_RULES);
  await page.emulateMedia({ colorScheme: "light" });
  return [...light, ...dark.map((violation) => `dark: ${violation}`)];
}

/** Waits until the page has drawn its latest change, and the CSS transitions that it started are over. */
async function transitionsEnded(page: Page | Frame): Promise<void> {
  await drawn(page);
  await page.evaluate(async () => {
    const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
    await Promise.allSettled(transitions.map(({ finished }) => finished));
  });
}

/** The rules of axe that a theme may break. */
const COLOUR_RULES = ["color-contrast", "link-in-text-block"];

/**
 * violationsOf are those of the rules, or of all. What axe finds is looked at
 * twice: a leader that dies between its looks at a colour and at the ground
 * behind it has the contrast of neither, and so has a page whose theme is
 * changing.
 */
async function violationsOf(page: Page | Frame, within?: string, rules?: readonly string[]): Promise<string[]> {
  const found = await look(page, within, rules);
  if (found.length === 0) {
    return [];
  }
  await transitionsEnded(page);
  const again = await look(page, within, rules);
  return found.filter((violation) => again.includes(violation));
}

/** V8 reuses a script's compiled code in the next page, but not if Playwright has passed the script to `eval`. */
async function injectAxe(page: Page | Frame): Promise<void> {
  if ("page" in page) {
    await page.evaluate(axe);
    return;
  }
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Runtime.evaluate", { expression: axe });
}

async function look(page: Page | Frame, within?: string, rules?: readonly string[]): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in window))) {
    await injectAxe(page);
  }
  return page.evaluate(async ([context, runOnly]) => {
    // Every rule still runs. This only stops axe from describing each element that passes.
    const options = { resultTypes: ["violations"], ...(runOnly === null ? {} : { runOnly }) };
    const found = await (window as unknown as { axe: { run(context: unknown, options: object): Promise<{ violations: { id: string; nodes: { target: string[] }[] }[] }> } }).axe.run(context ?? document, options);
    return found.violations.map((violation) => `${violation.id}: ${violation.nodes.map((node) => node.target.join(" ")).join(", ")}`);
  }, [within, rules === undefined ? null : [...rules]] as const);
}

export const mediaTypes: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};

/** A static host for a site's folder, in which a test may change files: null is a file that is not there. */
export class Host {
  readonly changed = new Map<string, Buffer | null>();
  /** Of these files only the first half arrives, and then nothing more. */
  readonly stalled = new Set<string>();
  /** Sent with every response. */
  readonly headers: Record<string, string> = {};
  /** The files of all GET requests. */
  readonly asked: string[] = [];
  url = "";
  private readonly server: Server;
  private interrupted = new Set<string>();

  constructor(private readonly folder: string) {
    this.server = createServer((request, response) => {
      const path = new URL(request.url ?? "/", "http://host").pathname;
      const file = path.endsWith("/") ? `${path}index.html` : path;
      const body = this.read(file);
      if (request.method === "GET") {
        this.asked.push(file);
      }
      const caching = file.startsWith("/assets/") ? "public, max-age=31536000, immutable" : "no-cache";
      const packed = this.stalled.has(file) || this.changed.has(file) ? null : this.read(`${file}.gz`);
      const encoding = packed === null ? {} : { "Content-Encoding": "gzip" };
      response.writeHead(body === null ? 404 : 200, { "Content-Type": mediaTypes[extname(file)] ?? "application/octet-stream", "Cache-Control": caching, ...encoding, ...this.headers });
      if (body !== null && packed !== null) {
        response.end(packed);
      } else if (body !== null && this.stalled.has(file)) {
        response.write(body.subarray(0, body.length / 2), () => this.interrupted.has(file) && response.destroy());
      } else {
        response.end(body ?? "");
      }
    });
  }

  read(file: string): Buffer | null {
    if (this.changed.has(file)) {
      return this.changed.get(file) ?? null;
    }
    try {
      return readFileSync(join(this.folder, file));
    } catch {
      return null;
    }
  }

  async start(): Promise<void> {
    await new Promise<void>((listening) => this.server.listen(0, "127.0.0.1", listening));
    const address = this.server.address();
    this.url = `http://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}`;
  }

  /** Makes the lab's Worker run a script before its own. Returns a function that undoes this. */
  patchWorker(script: string): () => void {
    const [file] = /\/assets\/lab\.worker-[^"]+\.js/.exec(String(this.read("/lab/index.html"))) ?? assert.fail("no Worker");
    this.changed.set(file, Buffer.from(`${script};\n${this.read(file)}`));
    return () => this.changed.delete(file);
  }

  /**
   * Breaks all open connections, and each later download of the files that are stalled now. A browser may have queued
   * an update of its own, and would wait five minutes for that one.
   */
  interruptDownloads(): void {
    this.interrupted = new Set(this.stalled);
    this.server.closeAllConnections();
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }
}

/** Returns a script that keeps timers of this duration from firing. `fireTimer()` fires the latest one. */
export function holdTimer(ms: number): string {
  return `{
    const start = setTimeout;
    self.setTimeout = (callback, ms) => (ms === ${ms} ? void (self.fireTimer = callback) : start(callback, ms));
  }`;
}
