/** Launches Chromium with the settings that all browser tests share. */

import { type Browser, type BrowserContext, type BrowserContextOptions, chromium } from "playwright-core";
import { watchControls } from "./controls.ts";

const { QUORUMLAB_CHROMIUM = "/usr/bin/chromium" } = process.env;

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

export function launchChromium(args: readonly string[] = []): Promise<Browser> {
  // Chromium disables a feature that is in both lists.
  const disabled = DISABLED_FEATURES.filter((feature) => !args.includes(`--enable-features=${feature}`));
  return chromium.launch({
    executablePath: QUORUMLAB_CHROMIUM,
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

/** Most tests end before optimizing the lab would pay off. Replays in replay.ts use V8's default instead. */
export const LATE_OPTIMIZATION = "--js-flags=--wasm-tiering-budget=1000000000";

/** How long a test waits for anything. It only ends a test that has failed, so it allows for a very busy machine. */
export const PATIENCE_MS = 120_000;

/**
 * Opens an empty profile, without service workers and with reduced motion. A test that is about animation passes
 * `reducedMotion: "no-preference"`, which also gives it the full frame rate.
 */
export async function newProfile(browser: Browser, options: BrowserContextOptions): Promise<BrowserContext> {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    reducedMotion: "reduce",
    serviceWorkers: "block",
    ...options,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  await context.addInitScript(watchControls);
  if (options.reducedMotion !== "no-preference") {
    await context.addInitScript(limitFrameRate);
  }
  return context;
}

/** Without a GPU, drawing an idle cluster 60 times a second takes a third of a core. */
function limitFrameRate(): void {
  const FRAME_MS = 66;
  const { requestAnimationFrame, setTimeout } = window;
  const pending = new Set<number>();
  window.requestAnimationFrame = (callback) => {
    const draw = () => requestAnimationFrame((time) => pending.delete(id) && callback(time));
    const id = setTimeout(draw, FRAME_MS - (performance.now() % FRAME_MS));
    pending.add(id);
    return id;
  };
  window.cancelAnimationFrame = (id) => pending.delete(id);
}
