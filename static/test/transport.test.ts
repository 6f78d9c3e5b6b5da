/** The Worker starts before the page's lab does, so it can report before anything listens. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { WorkerTransport } from "../src/page/transport.ts";

/** Returns what the page hears when it starts two runs, after the Worker has dispatched some events. */
async function heardAfter(...events: Event[]): Promise<unknown[]> {
  const worker = Object.assign(new EventTarget(), { postMessage() {} });
  Object.assign(globalThis, { Worker: new Proxy(EventTarget, { construct: () => worker }) });
  const transport = new WorkerTransport("worker.js");
  for (const event of events) {
    worker.dispatchEvent(event);
  }
  const heard: unknown[] = [];
  const hear = (what: unknown) => void heard.push(what);
  transport.listen(hear, hear);
  transport.send({ type: "start" } as never);
  transport.send({ type: "start" } as never);
  await Promise.resolve();
  return heard;
}

const progress = (loaded: number) => new MessageEvent("message", { data: { type: "progress", loaded, total: 9 } });

test("the first run hears how far an unfinished download is", async () => {
  assert.deepEqual(await heardAfter(progress(1), progress(2)), [progress(2).data]);
  assert.deepEqual(await heardAfter(progress(1), progress(9)), []);
});

test("the first run hears that the Worker could not be loaded", async () => {
  assert.deepEqual(await heardAfter(new Event("error")), ["the Worker could not be loaded"]);
});
