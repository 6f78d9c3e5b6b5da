/** Replays a recording in Chromium, by the Worker and the lab that the site gives out for it. */

import type { Page } from "playwright-core";
import type { Result } from "../../src/core/host.ts";
import type { LabSource, Reply, Request } from "../../src/core/protocol.ts";
import type { Recording } from "../../src/core/recording.ts";

/** What the page tells the Worker; written out because it runs in the browser. */
export async function replayInWorker([url, text]: readonly [url: string, recording: string]): Promise<Result> {
  const recording = JSON.parse(text) as Recording;
  const home = new DOMParser().parseFromString(await (await fetch(url)).text(), "text/html");
  const config = JSON.parse(home.getElementById("lab-config")?.textContent ?? "{}") as { lab: LabSource; labs?: LabSource[]; worker: string };
  const lab = [config.lab, ...(config.labs ?? [])].find(({ sha256 }) => sha256 === recording.lab);
  if (lab === undefined) {
    throw new Error(`the site does not know lab ${recording.lab}`);
  }
  const worker = new Worker(config.worker, { type: "module" });
  const send = (request: Request) => worker.postMessage(request);
  const result = await new Promise<Result>((done, failed) => {
    worker.onerror = (event) => failed(new Error(event.message));
    worker.onmessage = ({ data: reply }: MessageEvent<Reply>) => {
      switch (reply.type) {
        case "status":
          return reply.phase === "paused" && reply.tick === recording.ticks ? send({ type: "export" }) : undefined;
        case "recording":
          return done({ lab: reply.recording.lab, ticks: reply.recording.ticks, events: reply.events, sha256: reply.sha256 });
        case "crash":
        case "failed":
          return failed(new Error(reply.text));
      }
    };
    send({ type: "start", lab, recording, hashed: true });
  });
  worker.terminate();
  return result;
}

/** The page must be one of the site's. */
export function replayInChromium(page: Page, recording: Recording): Promise<Result> {
  return page.evaluate(replayInWorker, [`${process.env["QUORUMLAB_URL"]}/lab/`, JSON.stringify(recording)] as const);
}
