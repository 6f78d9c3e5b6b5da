/** Finds the browsers that tests drive. Run as a script, it prints the path of the full browser or exits with 1. */

import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { basename, delimiter, join } from "node:path";

const MAC_APPS = ["Google Chrome", "Chromium"];

function onPath(names, env) {
  const directories = (env.PATH ?? "").split(delimiter);
  return names.flatMap((name) => directories.map((directory) => join(directory, name)));
}

/** Returns Chrome or Chromium, or else the headless shell. QUORUMLAB_CHROMIUM overrides the search. */
export function findChromium(env = process.env, exists = existsSync) {
  const applications = ["/Applications", join(env.HOME ?? homedir(), "Applications")];
  const candidates = [
    ...onPath(["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"], env),
    ...applications.flatMap((directory) => MAC_APPS.map((app) => join(directory, `${app}.app/Contents/MacOS/${app}`))),
  ];
  return env.QUORUMLAB_CHROMIUM || (candidates.find((path) => exists(path)) ?? findHeadlessShell(env, exists));
}

/** Returns Chromium's headless shell, unless QUORUMLAB_CHROMIUM has chosen the browser for all tests. */
export function findHeadlessShell(env = process.env, exists = existsSync) {
  const candidates = onPath(["chromium-headless-shell", "chrome-headless-shell"], env);
  return env.QUORUMLAB_CHROMIUM ? undefined : candidates.find((path) => exists(path));
}

if (process.argv[1] !== undefined && basename(process.argv[1]) === "find-chromium.mjs") {
  const found = findChromium();
  console.log(found ?? "");
  process.exitCode = found === undefined ? 1 : 0;
}
