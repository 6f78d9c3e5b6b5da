/**
 * Runs browser test files one after another in one process, so that they share its browsers and its compiled lab.
 * run.mjs starts several such processes with the same list, and each file goes to the first one that is free.
 */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { closeBrowsers } from "../chromium.ts";

/** Ends a file that waits for something without a timeout. */
const FILE_TIMEOUT_MS = 15 * 60_000;

/** `claims` is an empty directory that the processes share. */
export async function runFiles(files: [path: string, load: () => Promise<unknown>][], claims: string): Promise<void> {
  process.once("SIGINT", () => process.exit(130)); // unlike the signal, this makes Playwright kill its browsers
  for (const [i, [path, load]] of files.entries()) {
    if (mkdirSync(join(claims, String(i)), { recursive: true }) !== undefined) {
      await runFile(path, load);
    }
  }
  await closeBrowsers();
}

function runFile(path: string, load: () => Promise<unknown>): Promise<void> {
  return new Promise((ended) => {
    void describe(path, { timeout: FILE_TIMEOUT_MS }, async () => {
      await load().catch((error: unknown) => void test("the file loads", () => Promise.reject(error)));
      after(() => ended());
    });
  });
}
