/**
 * The thread in which a test process runs its stepped labs. V8 collects garbage after every 64 MB of WebAssembly memory.
 * That is cheap here, while on the main thread each collection would traverse Playwright's large heap.
 */

import { type MessagePort, workerData } from "node:worker_threads";
import { SteppedLab } from "./stepped-lab.ts";

export interface Connection {
  readonly port: MessagePort;
  /** One shared number, which counts the responses that have been posted. */
  readonly responses: Int32Array;
}

/** `requests` and `replies` are JSON. Only a message with requests gets a response. */
export type Message = { profile: number; worker: string; requests: string } | { freeProfile: number };
export type Response = { replies: string } | { error: unknown };

/** The labs of each profile, by Worker. */
const profiles = new Map<number, Map<string, SteppedLab>>();

function respond(profile: number, worker: string, requests: string): Response {
  const labs = profiles.get(profile) ?? new Map<string, SteppedLab>();
  profiles.set(profile, labs);
  const lab = labs.get(worker) ?? new SteppedLab();
  labs.set(worker, lab);
  try {
    return { replies: JSON.stringify(lab.receive(JSON.parse(requests))) };
  } catch (error) {
    return { error };
  }
}

const { port, responses }: Connection = workerData;

port.on("message", (message: Message) => {
  if ("freeProfile" in message) {
    profiles.delete(message.freeProfile);
  } else {
    port.postMessage(respond(message.profile, message.worker, message.requests));
    Atomics.add(responses, 0, 1);
    Atomics.notify(responses, 0);
  }
});
