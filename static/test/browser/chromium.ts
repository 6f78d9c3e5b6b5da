/** Launches Chromium with the settings that all browser tests share. */

import { type Browser, type BrowserContext, type BrowserContextOptions, chromium } from "playwright-core";
import { watchControls } from "./controls.ts";

const { PATIENCE = "120" } = process.env;
const { QUORUMLAB_CHROMIUM = "/usr/bin/chromium", QUORUMLAB_HEADLESS_SHELL = QUORUMLAB_CHROMIUM } = process.env;

/** room.test is an insecure origin, like a server in a classroom. Names outside this machine do not resolve. */
const HOST_RULES = "MAP room.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost";

const DISABLED_FEATURES = [
  // Each test opens a window, for which the full browser preloads two address bar popups and a spare renderer.
  // That takes about as much CPU time as loading a lesson.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "SpareRendererForSitePerProcess",
  // This list replaces Playwright's. It needs these to be disabled for navigation, input and request interception...
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "PaintHolding",
  "ThirdPartyStoragePartitioning",
  // ...and these use the network in the background.
  "AimEnabled",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PreconnectToSearch",
];

/** Most pages close before optimizing the lab would pay off. */
const LATE_OPTIMIZATION = "--wasm-tiering-budget=1000000000";

/** Keeps a tab's renderer process across sites. A test of cross-site frames asks for --site-per-process instead. */
const ONE_RENDERER = ["--renderer-process-limit=1", "--disable-site-isolation-trials"];

/** Skips optimizations that short-lived pages never repay. Only the full browser validates and optimizes the lab. */
const SHELL_V8_FLAGS = [
  "--no-turbofan --no-maglev --max-lazy --no-flush-bytecode",
  "--wasm-lazy-validation --no-wasm-tier-up --no-wasm-dynamic-tiering",
];
const SHELL_ARGS = ["--disable-software-rasterizer", `--js-flags=${SHELL_V8_FLAGS.join(" ")}`];

export type BrowserKind = "full" | "shell";

const browsers = new Map<string, Promise<Browser>>();

/**
 * Returns this process's browser of a kind, with some additional arguments. The headless shell is the same engine as
 * the full Chromium, without a user interface to draw.
 */
export function browserFor(kind: BrowserKind, args: readonly string[] = []): Promise<Browser> {
  const key = [kind, ...args].join(" ");
  const processes = args.includes("--site-per-process") ? [] : ONE_RENDERER;
  const browser =
    browsers.get(key) ??
    (kind === "shell"
      ? launch(QUORUMLAB_HEADLESS_SHELL, [...SHELL_ARGS, ...processes, ...args])
      : launch(QUORUMLAB_CHROMIUM, [`--js-flags=${LATE_OPTIMIZATION}`, ...args]));
  browsers.set(key, browser);
  return browser;
}

export async function closeBrowsers(): Promise<void> {
  await Promise.allSettled([...browsers.values()].map(async (browser) => (await browser).close()));
}

function launch(executablePath: string, args: readonly string[]): Promise<Browser> {
  // Chromium disables a feature that is in both lists.
  const disabled = DISABLED_FEATURES.filter((feature) => !args.includes(`--enable-features=${feature}`));
  return chromium.launch({
    executablePath,
    // Playwright would close the browser, and leave the tests running.
    handleSIGINT: false,
    handleSIGTERM: false,
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-background-networking",
      `--disable-features=${disabled.join(",")}`,
      "--no-proxy-server",
      `--host-resolver-rules=${HOST_RULES}`,
      ...args,
    ],
  });
}

/** A live cluster never stands still, so its page draws every frame that it gets. */
const FRAME_MS = { stepped: 50, live: 200 };

export const VIEWPORT = { width: 1280, height: 800 };

/** How long a test waits for anything. It only ends a test that has failed, so it allows for a very busy machine. */
export const PATIENCE_MS = 1000 * Number(PATIENCE);

/**
 * Opens an empty profile, without service workers and with reduced motion. A test that is about animation passes
 * `reducedMotion: "no-preference"`, which also gives it the full frame rate.
 */
export async function newContext(
  browser: Browser,
  options: BrowserContextOptions,
  lab: keyof typeof FRAME_MS = "stepped",
): Promise<BrowserContext> {
  const context = await browser.newContext({
    viewport: VIEWPORT,
    reducedMotion: "reduce",
    serviceWorkers: "block",
    ...options,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  await context.addInitScript(watchControls);
  await context.addInitScript(showAllControls);
  if (options.reducedMotion !== "no-preference") {
    await context.addInitScript(limitFrameRate, FRAME_MS[lab]);
  }
  return context;
}

/**
 * Turns on "Show all controls" as theme.ts would, but leaves the storage empty. A test gets a lesson's own controls if
 * an init script sets `window.lessonControls`.
 */
function showAllControls(): void {
  const observer = new MutationObserver(() => {
    if (document.documentElement !== null) {
      observer.disconnect();
      document.documentElement.classList.toggle("all-controls", !("lessonControls" in window));
    }
  });
  observer.observe(document, { childList: true });
}

/**
 * Without a GPU, drawing an idle cluster 60 times a second takes a third of a core. With a timer instead, the browser
 * draws only after a change. `drawn` in visit.ts waits for that.
 */
function limitFrameRate(frameMs: number): void {
  const { requestAnimationFrame, setTimeout } = window;
  const pending = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let scheduled = false;
  const frame = (): void => {
    scheduled = false;
    const time = performance.now();
    for (const id of [...pending.keys()]) {
      const callback = pending.get(id);
      pending.delete(id);
      try {
        callback?.(time);
      } catch (error) {
        reportError(error);
      }
    }
  };
  window.requestAnimationFrame = (callback) => {
    if (!scheduled) {
      scheduled = true;
      setTimeout(frame, Math.ceil(frameMs - (performance.now() % frameMs))); // a timer drops the fraction
    }
    pending.set(++lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => pending.delete(id);
  Object.assign(window, { requestRealFrame: requestAnimationFrame.bind(window) });
}
