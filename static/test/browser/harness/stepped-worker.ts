/** Replaces the lab's Worker in a page with a connection to a SteppedLab. */

import type { BrowserContext, Page } from "playwright-core";
import type { Reply, Request } from "../../../src/core/protocol.ts";
import { askLab, freeLabs } from "./lab-client.ts";
import type { Control } from "./stepped-lab.ts";

declare global {
  interface Window {
    /** Takes requests as JSON, and returns the replies as JSON. `worker` is unique within a profile. */
    askSteppedLab(worker: string, requests: string): Promise<string>;
    /** Sends a request to the page's first Worker, and resolves when the page shows its events. */
    controlSteppedLab?: (control: Control) => Promise<void>;
    labIsWithheld?: boolean;
    /** While this is true, a run fails to start as it does without a connection. */
    labIsUnreachable?: boolean;
  }
}

let profileCount = 0;

/** Connects all pages of a profile. Returns a function that frees the simulations that they have started so far. */
export async function useSteppedLabs(context: BrowserContext): Promise<() => void> {
  const profile = ++profileCount;
  await context.exposeFunction("askSteppedLab", (worker: string, requests: string) =>
    askLab(profile, worker, requests),
  );
  await context.addInitScript(replaceWorker);
  context.once("close", () => freeLabs(profile));
  return () => freeLabs(profile);
}

/** Controls a page's stepped lab. Resolves to false if the page has a live one. */
export function control(page: Page, request: Control): Promise<boolean> {
  return page.evaluate(async (request) => {
    await window.controlSteppedLab?.(request);
    return window.controlSteppedLab !== undefined;
  }, request);
}

/** From the next navigation on, a page gets no replies, as if its lab were still downloading. */
export async function withholdLab(page: Page): Promise<void> {
  await page.addInitScript("window.labIsWithheld = true");
}

/** Runs in the page, so it can use nothing outside itself. */
function replaceWorker(): void {
  class SteppedWorker extends EventTarget {
    onmessage: ((message: MessageEvent) => void) | null = null;
    private readonly id = crypto.getRandomValues(new Uint32Array(2)).join();
    private queue = Promise.resolve();
    private terminated = false;

    /** The requests that the page has sent in its current task. */
    private batch: Request[] = [];

    constructor() {
      super();
      window.controlSteppedLab ??= (request) => this.send([request]);
    }

    postMessage(request: Request): void {
      // Preparation starts by the wall clock, and changes no events.
      if (!window.labIsWithheld && request.type !== "prepare" && this.batch.push(request) === 1) {
        queueMicrotask(() => this.send(this.batch.splice(0)).catch(console.error));
      }
    }

    terminate(): void {
      this.terminated = true;
    }

    private send(requests: (Request | Control)[]): Promise<void> {
      const done = this.queue.then(() => this.exchange(requests));
      this.queue = done.catch(() => undefined);
      return done;
    }

    private async exchange(requests: (Request | Control)[]): Promise<void> {
      const complete = await Promise.all(requests.map((request) => this.withSpec(request)));
      const text = JSON.stringify(complete.filter((request) => request !== null));
      const replies: Reply[] = JSON.parse(await window.askSteppedLab(this.id, text));
      const last = replies.at(-1);
      const hasRun = last?.type === "status" && last.phase === "running" && replies.length > 1;
      for (const reply of hasRun ? replies.slice(0, -1) : replies) {
        this.deliver(reply);
      }
      if (hasRun) {
        // The page animates its way to the latest event, except during a replay, when it gets there in one frame.
        this.deliver({ ...last, phase: "replaying" });
        await new Promise((drawn) => requestAnimationFrame(drawn));
        this.deliver(last);
      }
    }

    /** Fetches an exercise, as the real Worker does. Returns null after it has reported a failure. */
    private async withSpec(request: Request | Control): Promise<Request | Control | null> {
      if (request.type === "start" && window.labIsUnreachable) {
        this.deliver({ type: "failed", during: "start", text: "Failed to fetch" });
        return null;
      }
      if (request.type !== "start" || request.exercise === undefined || !("url" in request.exercise)) {
        return request;
      }
      const { url, ...name } = request.exercise;
      try {
        return { ...request, exercise: { ...name, spec: await (await fetch(url)).json() } };
      } catch (error) {
        this.deliver({ type: "failed", during: "start", text: String(error) });
        return null;
      }
    }

    private deliver(data: Reply): void {
      if (!this.terminated) {
        const message = new MessageEvent("message", { data });
        this.dispatchEvent(message);
        this.onmessage?.(message);
      }
    }
  }

  // Other Workers compute a result without a clock, and stay as they are.
  window.Worker = new Proxy(Worker, {
    construct: (Real, [url, options]) => (options?.name === "lab" ? new SteppedWorker() : new Real(url, options)),
  });

  // A page plays a recorded start by the wall clock until its lab is ready. Only a page without a lab gets it.
  const { fetch: realFetch } = window;
  window.fetch = (resource, options) =>
    String(resource).includes("/assets/prelude-") && !window.labIsWithheld
      ? new Promise(() => undefined)
      : realFetch(resource, options);
}
