/** Replays a recording in Chromium, by the Worker and the lab that the site gives out for it. */

import type { Result } from "../../src/core/host.ts";
import type { LabSource, Reply, Request } from "../../src/core/protocol.ts";
import type { Recording } from "../../src/core/recording.ts";
import { site, type Visit } from "./visit.ts";

/** What the page tells the Worker; written out because it runs in the browser. */
export async function replayInWorker([url, text]: readonly [url: string, recording: string]): Promise<Result> {
  const recording = JSON.parse(text) as Recording;
  const home = new DOMParser().parseFromString(await (await fetch(url)).text(), "text/html");
  const config = JSON.parse(home.getElementById("lab-config")?.textContent ?? "{}") as { lab: LabSource; labs?: LabSource[]; worker: string };
  const lab = [config.lab, ...(config.labs ?? [])].find(({ sha256 }) => sha256 === recording.lab);
  if (lab === undefined) {
    throw new Error(`the site does not know lab ${recording.lab}`);
  }
  // A Worker keeps its compiled lab, which takes longer to load than most recordings take to replay.
  const worker = ((window as { replayer?: Worker }).replayer ??= new Worker(config.worker, { type: "module" }));
  const send = (request: Request) => worker.postMessage(request);
  return new Promise<Result>((done, failed) => {
    worker.onerror = (event) => failed(new Error(event.message));
    let started = false; // until then, replies are about the previous recording
    worker.onmessage = ({ data: reply }: MessageEvent<Reply>) => {
      started ||= reply.type === "started";
      switch (reply.type) {
        case "status":
          return started && reply.phase === "paused" && reply.tick === recording.ticks ? send({ type: "export" }) : undefined;
        case "recording":
          return started && done({ lab: reply.recording.lab, ticks: reply.recording.ticks, events: reply.events, sha256: reply.sha256 });
        case "crash":
        case "failed":
          return failed(new Error(reply.text));
      }
    };
    send({ type: "start", lab, recording, hashed: true });
  });
}

/** Opens a page, and returns a function that replays one recording at a time in it. It needs a live test. */
export async function chromiumReplayer(visit: Visit): Promise<(recording: Recording) => Promise<Result>> {
  const page = await visit.open();
  await page.goto(`${site}/licenses/`);
  return (recording) => page.evaluate(replayInWorker, [`${site}/lab/`, JSON.stringify(recording)] as const);
}
