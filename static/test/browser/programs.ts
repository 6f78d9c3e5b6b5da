/** Finds, starts and stops the external programs that tests need. */

import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PATIENCE_MS } from "./chromium.ts";

const { PATH = "", CI } = process.env;

/** Returns the path of the first of these programs that is installed. */
export function findProgram(...names: string[]): string | undefined {
  const directories = [...PATH.split(delimiter), "/usr/sbin"];
  return names.flatMap((name) => directories.map((directory) => join(directory, name))).find(existsSync);
}

/** Returns test options that skip a test if one of the programs is missing. In CI, that is an error. */
export function requires(...names: string[]): { skip: string | false } {
  const missing = names.filter((name) => findProgram(name) === undefined);
  const skip = missing.length > 0 && `not installed: ${missing.join(", ")} (run \`make tools\`)`;
  if (skip && CI) {
    throw new Error(skip);
  }
  return { skip };
}

/** Returns an unused loopback port, for programs that cannot listen on port 0. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

/** Reports whether a condition came true in time. Each look costs CPU time, so they get rarer as the wait goes on. */
export async function comesTrue(condition: () => Promise<unknown> | unknown): Promise<boolean> {
  const start = Date.now();
  while (!(await condition())) {
    const waited = Date.now() - start;
    if (waited > PATIENCE_MS) {
      return false;
    }
    await sleep(Math.min(50 + waited / 3, 500));
  }
  return true;
}

export async function waitUntil(what: string, condition: () => Promise<unknown> | unknown): Promise<void> {
  assert.ok(await comesTrue(condition), `timed out waiting for ${what}`);
}

/** Waits until a server that was just started responds at a URL. */
export function waitForServer(server: ChildProcess, url: string): Promise<void> {
  return waitUntil(url, async () => {
    assert.equal(server.exitCode, null, `${server.spawnfile} exited`);
    return (await fetch(url).catch(() => undefined))?.arrayBuffer();
  });
}

export async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null) {
    child.kill();
    await once(child, "exit");
  }
}
