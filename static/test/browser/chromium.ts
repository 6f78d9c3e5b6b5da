/** Launches Chromium with the settings that all browser tests share. */

import { type Browser, chromium } from "playwright-core";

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
  return chromium.launch({
    executablePath: QUORUMLAB_CHROMIUM,
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-background-networking",
      `--disable-features=${DISABLED_FEATURES.join(",")}`,
      "--no-proxy-server",
      `--host-resolver-rules=${HOST_RULES}`,
      ...args,
    ],
  });
}
