/** Sends requests to the stepped labs in lab-thread.ts. */

import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import { PATIENCE_MS } from "../chromium.ts";
import type { Connection, Message, Response } from "./lab-thread.ts";

let connection: Connection | undefined;

function startThread(): Connection {
  const responses = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const { port1, port2 } = new MessageChannel();
  const workerData: Connection = { port: port2, responses };
  // run.mjs bundles the thread next to the tests. It shares this thread's V8 flags, and rejects them as arguments.
  new Worker(new URL("lab-thread.js", import.meta.url), { workerData, transferList: [port2], execArgv: [] }).unref();
  return { port: port1, responses };
}

/**
 * Returns the replies of a Worker's lab. Requests and replies are JSON. It blocks, so that a test cannot get further
 * ahead of its page when the lab is slow.
 */
export function askLab(profile: number, worker: string, requests: string): string {
  connection ??= startThread();
  const { port, responses } = connection;
  const before = Atomics.load(responses, 0);
  port.postMessage({ profile, worker, requests } satisfies Message);
  // The thread's notification of the previous response can arrive late, so only the count is reliable.
  while (Atomics.load(responses, 0) === before) {
    if (Atomics.wait(responses, 0, before, PATIENCE_MS) === "timed-out") {
      connection = undefined; // a late response must not answer the next request
      throw new Error("the thread of the stepped labs does not respond");
    }
  }
  const response: Response = receiveMessageOnPort(port)?.message;
  if ("error" in response) {
    throw response.error;
  }
  return response.replies;
}

/** Frees the simulations that a profile has started so far. */
export function freeLabs(profile: number): void {
  connection?.port.postMessage({ freeProfile: profile } satisfies Message);
}
