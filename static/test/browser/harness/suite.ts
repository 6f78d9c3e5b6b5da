/**
 * Runs browser test files one after another in one process, so that they share its browsers and its compiled lab.
 * run.mjs starts several such processes with the same list, and each file goes to the first one that is free.
 */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { describe } from "node:test";
import { closeBrowsers } from "../chromium.ts";

/** Ends a file that waits for something without a timeout. */
const FILE_TIMEOUT_MS = 15 * 60_000;

/** `claims` is an empty directory that the processes share. */
export async function runFiles(files: [path: string, load: () => Promise<unknown>][], claims: string): Promise<void> {
  process.once("SIGINT", () => process.exit(130)); // unlike the signal, this makes Playwright kill its browsers
  if (process.execArgv.some((flag) => flag.startsWith("--test-name-pattern"))) {
    // Node waits for the tests of a suite only if that is declared before the first one runs. It would discard any
    // later suite as having no match. run.mjs starts only one process for a pattern, so there is nothing to claim.
    await Promise.all(files.map(([path, load]) => runFile(path, load)));
  } else {
    for (const [i, [path, load]] of files.entries()) {
      if (mkdirSync(join(claims, String(i)), { recursive: true }) !== undefined) {
        await runFile(path, load);
      }
    }
  }
  await closeBrowsers();
}

/** Resolves when the file's tests have ended, whether they pass or not. */
function runFile(path: string, load: () => Promise<unknown>): Promise<void> {
  return describe(path, { timeout: FILE_TIMEOUT_MS }, async () => {
    await load();
  });
}
