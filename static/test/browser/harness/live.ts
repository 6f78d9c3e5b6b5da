/** The few tests in which the browser downloads lab.wasm and runs it in real time. */

import { type TestContext, type TestOptions, test } from "node:test";

type Body = (t: TestContext) => Promise<void>;

let live = false;

/** Reports whether a live test is running. A process runs one test at a time. */
export function isLive(): boolean {
  return live;
}

/**
 * Declares a test whose pages get the real Worker, in a new profile of the full browser. Never call it in a loop,
 * because static/test/live-tests.test.ts counts the calls.
 */
export function liveTest(name: string, ...rest: [Body] | [TestOptions, Body]): void {
  const [options, body] = rest.length === 1 ? [{}, rest[0]] : rest;
  test(name, options, async (t) => {
    live = true;
    try {
      await body(t);
    } finally {
      live = false;
    }
  });
}
