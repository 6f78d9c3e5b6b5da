/** Controls the system's Firefox and WebKitGTK with WebDriver commands. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connectMarionette } from "./marionette.ts";
import { findProgram, freePort, stop, waitForServer, waitUntil } from "./programs.ts";

export interface Driver {
  goto(url: string): Promise<unknown>;
  /** Evaluates an expression in the page, and waits for it if it is a promise. */
  evaluate<T>(expression: string): Promise<T>;
  /** Sends key events for a line of text, followed by Enter. */
  typeLine(text: string): Promise<unknown>;
  close(): Promise<void>;
}

export const FIREFOX = findProgram("firefox-esr") ? "firefox-esr" : "firefox";
export const WEBKIT_PROGRAMS = ["WebKitWebDriver", "xvfb-run", "xauth", "dbus-run-session"];
const CAPABILITIES = { timeouts: { script: 120_000 } };

/** Keeps a browser's files out of the user's home directory, and its windows off the user's display. */
function environment(home: string): Record<string, string> {
  const { PATH = "" } = process.env;
  return { PATH, HOME: home, TMPDIR: home, LANG: "C.UTF-8" };
}

export async function launchFirefox(home: string): Promise<Driver> {
  // Without DNS or a proxy, background services cannot reach the network.
  const prefs = { "marionette.port": 0, "network.dns.disabled": true, "network.trr.mode": 5, "network.proxy.type": 0 };
  const lines = Object.entries(prefs).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(home, "user.js"), lines.join(""));
  const args = ["--headless", "--marionette", "--no-remote", "--profile", home, "about:blank"];
  const browser = spawn(FIREFOX, args, { stdio: "ignore", env: environment(home) });
  try {
    const portFile = join(home, "MarionetteActivePort");
    const port = () => (existsSync(portFile) ? Number(readFileSync(portFile, "utf8")) : 0);
    await waitUntil("Firefox to start", port);
    const send = await connectMarionette(port());
    await send("NewSession", CAPABILITIES);
    return {
      goto: (url) => send("Navigate", { url }),
      evaluate: (expression) => send("ExecuteScript", { script: `return ${expression}`, args: [] }),
      typeLine: (text) => send("PerformActions", lineActions(text)),
      close: () => stop(browser),
    };
  } catch (error) {
    await stop(browser);
    throw error;
  }
}

export async function launchWebKit(home: string): Promise<Driver> {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const args = ["--auto-servernum", "dbus-run-session", "WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`];
  const server = spawn("xvfb-run", args, {
    detached: true, // xvfb-run does not forward signals, so the whole process group must be stopped.
    stdio: "ignore",
    env: { ...environment(home), WEBKIT_DISABLE_COMPOSITING_MODE: "1", NO_AT_BRIDGE: "1" },
  });
  const close = async (): Promise<void> => {
    if (server.pid !== undefined && server.exitCode === null && server.signalCode === null) {
      process.kill(-server.pid);
      await once(server, "exit");
    }
  };
  for (const signal of ["SIGINT", "SIGTERM"]) {
    process.once(signal, () => close().finally(() => process.exit(1)));
  }
  try {
    await waitForServer(server, `${url}/status`);
    const capabilities = { alwaysMatch: CAPABILITIES };
    const { sessionId } = await command<{ sessionId: string }>(`${url}/session`, { capabilities });
    const session = `${url}/session/${sessionId}`;
    return {
      goto: (url) => command(`${session}/url`, { url }),
      evaluate: (expression) => command(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
      typeLine: (text) => command(`${session}/actions`, lineActions(text)),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

const ENTER = "\uE006";
const SHIFT = "\uE008";

function lineActions(text: string): object {
  return { actions: [{ type: "key", id: "keyboard", actions: [...text, ENTER].flatMap(keyActions) }] };
}

function keyActions(key: string): object[] {
  const keys = key === key.toLowerCase() ? [key] : [SHIFT, key];
  return [
    ...keys.map((value) => ({ type: "keyDown", value })),
    ...keys.toReversed().map((value) => ({ type: "keyUp", value })),
  ];
}

async function command<T>(url: string, parameters: object): Promise<T> {
  const response = await fetch(url, { method: "POST", body: JSON.stringify(parameters) });
  if (!response.ok) {
    throw new Error(`WebDriver ${url}: ${await response.text()}`);
  }
  return ((await response.json()) as { value: T }).value;
}
