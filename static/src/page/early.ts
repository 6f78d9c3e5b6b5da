/**
 * What a lab needs from the network is asked for by the first script of a page,
 * before the page's own part of the lab has come: the Worker fetches and
 * compiles, and the beginning of the world is read.
 */

import type { Event } from "../core/event.ts";
import type { LabConfig } from "./config.ts";
import { WorkerTransport } from "./transport.ts";

let worker: WorkerTransport | null = null;
const read = new Map<string, Promise<Event[]>>();

/** loadEarly begins. Which world a sandbox begins with is not known yet. */
export function loadEarly({ lab, worker: script, preludes, lesson, intro }: LabConfig): void {
  if (keepsOther(lab.sha256)) {
    return;
  }
  const prelude = lesson !== undefined || intro ? preludes[0] : undefined;
  worker = new WorkerTransport(script);
  worker.send({ type: "load", lab: { ...lab, url: new URL(lab.url, document.baseURI).href }, image: prelude?.image });
  if (prelude !== undefined) {
    void readEvents(prelude.url).catch(() => undefined);
  }
}

/** keepsOther says whether the browser keeps a run of another lab: the page may begin with that. */
function keepsOther(sha256: string): boolean {
  try {
    return Object.entries(localStorage).some(([name, text]) => /^quorumlab\.(run|recording)\./.test(name) && text !== "" && !String(text).includes(sha256));
  } catch {
    return false;
  }
}

/** workerOf gives the Worker that was begun, once; then a new one. */
export function workerOf({ worker: script }: LabConfig): WorkerTransport {
  const early = worker ?? new WorkerTransport(script);
  worker = null;
  return early;
}

/** readEvents reads what was recorded of a world's beginning. */
export function readEvents(url: string): Promise<Event[]> {
  const known = read.get(url) ?? fetchEvents(url);
  read.set(url, known);
  return known;
}

async function fetchEvents(url: string): Promise<Event[]> {
  const response = await fetch(url);
  if (!response.ok) {
    throw new Error(`the server answered ${response.status}`);
  }
  return (await response.json()) as Event[];
}
