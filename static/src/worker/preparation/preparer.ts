/** Prepares steps in a second Worker, so that the learner's simulation never waits for it. */

import type { Recording } from "../../core/recording.ts";
import type { Route } from "../../core/steps/position.ts";
import { gzip } from "../checkpoints/gzip.ts";
import { browserStore, isErased, watchErasure } from "../checkpoints/store.ts";
import { prepare } from "./prepare.ts";
import { Prepared } from "./prepared.ts";

/** The name under which the lab's own script runs as that Worker. */
export const PREPARER = "preparer";

interface Job {
  readonly module: WebAssembly.Module;
  readonly route: Route;
}

export class Preparer {
  #prepared: Prepared | undefined;
  #worker: Worker | undefined;

  /** Starts or resumes the preparation of a route. `module` is the lab of its recording. */
  start(module: WebAssembly.Module, route: Route): void {
    this.stop();
    const prepared = this.#prepared?.sharesStart(route) ? this.#prepared : new Prepared(route);
    this.#prepared = prepared;
    if (prepared.finished || isErased()) {
      return;
    }
    const finish = (): void => {
      prepared.finished = true;
      this.stop();
    };
    const worker = new Worker(location.href, { name: PREPARER });
    worker.onmessage = ({ data }: MessageEvent<Recording | null>) => (data ? prepared.runs.push(data) : finish());
    worker.onerror = (error) => {
      error.preventDefault(); // the page would take it for a failure of the lab
      finish();
    };
    worker.postMessage({ module, route: prepared.shorten(route) } satisfies Job);
    this.#worker = worker;
  }

  /** Frees the processor and the memory immediately. Only the block that is running is lost. */
  stop(): void {
    if (this.#worker !== undefined) {
      this.#worker.onmessage = null;
      this.#worker.terminate();
      this.#worker = undefined;
    }
  }

  /** See {@link Prepared.shorten}. */
  shorten(route: Route): Route {
    return this.#prepared?.shorten(route) ?? route;
  }
}

/** The message handler of that Worker. It posts the run after each block, and then null. */
export async function answerPrepare({ data }: MessageEvent<Job>): Promise<void> {
  watchErasure();
  try {
    for await (const recording of prepare(data.module, data.route, { store: browserStore, gzip })) {
      postMessage(recording);
    }
  } catch {
    // The steps that remain are restored without preparation, which reports any failure.
  }
  postMessage(null);
}
