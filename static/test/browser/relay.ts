/** Cuts a recording at some ticks. Each part runs in a new Worker, from the checkpoint that the previous one saved. */

import type { LabSource, Reply, Request } from "../../src/core/protocol.ts";
import type { Recording } from "../../src/core/recording.ts";

export interface Relayed {
  /** The tick from which each Worker ran. */
  readonly starts: number[];
  readonly sha256: string;
}

/** Runs in the browser, so it can use nothing outside itself. */
export async function relayInWorkers([url, text, cuts]: readonly [string, string, number[]]): Promise<Relayed> {
  const recording = JSON.parse(text) as Recording;
  const home = new DOMParser().parseFromString(await (await fetch(url)).text(), "text/html");
  const config = JSON.parse(home.getElementById("lab-config")?.textContent ?? "{}");
  const lab: LabSource = [config.lab, ...config.labs].find(({ sha256 }) => sha256 === recording.lab);
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
  const isStored = async (tick: number): Promise<boolean> => {
    const database = await result(indexedDB.open("quorumlab-checkpoints"));
    const keys = await result(database.transaction("checkpoints").objectStore("checkpoints").getAllKeys());
    database.close();
    return keys.some((key) => (key as unknown[])[1] === tick);
  };
  await result(indexedDB.deleteDatabase("quorumlab-checkpoints"));
  const starts: number[] = [];
  let sha256 = "";
  for (const [i, untilTick] of [...cuts, recording.ticks].entries()) {
    const worker = new Worker(config.worker);
    const send = (request: Request) => worker.postMessage(request);
    sha256 = await new Promise<string>((done, failed) => {
      worker.onmessage = ({ data: reply }: MessageEvent<Reply>) => {
        if (reply.type === "status") {
          starts[i] ??= reply.tick;
          if (reply.phase === "paused" && reply.tick === untilTick) {
            send({ type: "export" });
          }
        } else if (reply.type === "recording") {
          done(reply.sha256);
        } else if (reply.type === "failed" || reply.type === "crash") {
          failed(new Error(reply.text));
        }
      };
      send({ type: "start", lab, recording, untilTick, hashed: true });
    });
    for (const end = Date.now() + 60_000; i < cuts.length && !(await isStored(untilTick)) && Date.now() < end; ) {
      send({ type: "visibility", hidden: true }); // it saves a second later, unless it is still saving an earlier tick
      await new Promise((later) => setTimeout(later, 1300));
    }
    worker.terminate();
  }
  return { starts, sha256 };
}
