/** The way to a world and back: what it has to do, and the Worker that does it. */

import type { Reply, Request } from "../core/protocol.ts";

/** What carries requests to a world and its replies to the page: a Worker, or a player in tests. */
export interface Transport {
  send(request: Request): void;
  /** Called once, before the first send. */
  listen(reply: (reply: Reply) => void, failed: (text: string) => void): void;
}

/** The compression of the latest lab download, which depends on the host. */
export let labEncoding = "gzip";

export class WorkerTransport implements Transport {
  private readonly worker: Worker;
  /**
   * The Worker starts to download before the page has a run. What it said last is repeated when the first one starts,
   * because a stalled download or a Worker that failed to load says nothing more.
   */
  private repeat: (() => Event) | null | "done" = null;
  /** Counts the start requests. */
  private turn = 0;
  /** Whether the replies that arrive now belong to a run that a later start request has replaced. */
  private replaced = false;

  constructor(url: string) {
    this.worker = new Worker(url, { name: "lab" });
    this.worker.addEventListener("message", ({ data }: MessageEvent<Reply>) => {
      if (data.type === "progress") {
        labEncoding = data.encoding || labEncoding;
        this.remember(data.loaded < data.total ? () => new MessageEvent("message", { data }) : null);
      }
    });
    this.worker.addEventListener("error", () => this.remember(() => new Event("error")));
  }

  send(request: Request): void {
    this.worker.postMessage(request.type === "start" ? { ...request, turn: ++this.turn } : request);
    if (request.type === "start") {
      this.replaced = true;
      queueMicrotask(() => {
        const { repeat } = this;
        this.repeat = "done";
        if (typeof repeat === "function") {
          this.worker.dispatchEvent(repeat());
        }
      });
    }
  }

  private remember(repeat: (() => Event) | null): void {
    this.repeat = this.repeat === "done" ? "done" : repeat;
  }

  /** Reports whether the page would take a replaced run's reply for the arrival of the run that it is waiting for. */
  private misleads(reply: Reply): boolean {
    if (reply.type === "started") {
      this.replaced = reply.turn !== undefined && reply.turn !== this.turn;
    }
    return this.replaced && (reply.type === "ready" || reply.type === "status" || reply.type === "crash");
  }

  listen(reply: (reply: Reply) => void, failed: (text: string) => void): void {
    this.worker.addEventListener("message", ({ data }: MessageEvent<Reply>) => this.misleads(data) || reply(data));
    this.worker.addEventListener("error", (error) => failed(error.message || "the Worker could not be loaded"));
    this.worker.addEventListener("messageerror", () => failed("a message from the Worker could not be read"));
  }
}
