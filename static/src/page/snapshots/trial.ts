import type { LabSource, Reply, Request } from "../../core/protocol.ts";
import type { Recording } from "../../core/recording.ts";
import { text } from "../strings/snapshots.ts";

/**
 * Imports a run's snapshot in a separate Worker, because a Worker has only one simulation. Resolves with why the file
 * cannot be opened, or with "" if it can or the trial is canceled.
 */
export function tryImport(script: string, lab: LabSource, run: Recording, canceled: AbortSignal): Promise<string> {
  const worker = new Worker(script, { name: "lab" });
  return new Promise<string>((resolve) => {
    canceled.addEventListener("abort", () => resolve(""));
    worker.onerror = ({ message }) => resolve(message || text.unchecked);
    worker.onmessage = ({ data: reply }: MessageEvent<Reply>) => {
      if (reply.type === "crash" || reply.type === "failed") {
        resolve(`${text.unchecked} ${reply.text.split("\n", 1)[0]}`);
      }
      for (const event of reply.type === "events" ? reply.events : []) {
        if (event.type === "import") {
          resolve(event.state === "unreadable" ? text.unreadable(event.error ?? "") : "");
        } else if (event.type === "error") {
          resolve(`${text.unchecked} ${event.text}`);
        }
      }
    };
    worker.postMessage({ type: "start", lab, recording: { ...run, ticks: 1 } } satisfies Request);
  }).finally(() => worker.terminate());
}
