/** Cuts a recording at some ticks. Each part runs in a new Worker, from the checkpoint that the previous one saved. */

import assert from "node:assert/strict";
import type { LabSource, Reply, Request } from "../../src/core/protocol.ts";
import type { Recording } from "../../src/core/recording.ts";
import { MIN_TICKS } from "../../src/worker/checkpoints/saver.ts";

interface Relayed {
  /** The tick from which each Worker ran. */
  readonly starts: number[];
  readonly sha256: string;
}

/**
 * Asserts that each part starts at its cut, and that the last reaches an event hash. A Worker also saves by the time
 * that it has worked. If that happens less than MIN_TICKS before a cut, the next part starts there.
 */
export async function assertRelay(
  browser: { evaluate(script: string): Promise<unknown> },
  url: string,
  { recording, cuts, sha256 }: { recording: Recording; cuts: readonly number[]; sha256: string },
): Promise<void> {
  const args = JSON.stringify([url, JSON.stringify(recording), cuts, MIN_TICKS]);
  const relayed = (await browser.evaluate(`(${relayInWorkers})(...${args})`)) as Relayed;
  const what = `lab ${recording.lab}, cut at ${cuts} and started at ${relayed.starts}`;
  assert.deepEqual([relayed.starts[0], relayed.sha256], [0, sha256], what);
  for (const [i, cut] of cuts.entries()) {
    const start = relayed.starts[i + 1] ?? 0;
    assert.ok(start > Math.max(0, cut - MIN_TICKS) && start <= cut, what);
  }
}

/** Runs in the browser, so it can use nothing outside itself. */
async function relayInWorkers(url: string, text: string, cuts: number[], minTicks: number): Promise<Relayed> {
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
    return keys.some((key) => tick - (key as [string, number])[1] < minTicks);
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
    send({ type: "visibility", hidden: true });
    for (const end = Date.now() + 60_000; i < cuts.length && !(await isStored(untilTick)) && Date.now() < end;) {
      await new Promise((later) => setTimeout(later, 200));
    }
    worker.terminate();
  }
  return { starts, sha256 };
}
