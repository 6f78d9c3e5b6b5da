import assert from "node:assert/strict";
import test from "node:test";
import type { Reply } from "../src/core/protocol.ts";
import { PreludeTransport } from "../src/page/prelude.ts";

const world = { members: 3 };
const status = (speed: number): Reply => {
  const phase = speed === 0 ? "paused" : "running";
  return { type: "status", phase, tick: 1, now: 0, speed, actual: 0, behind: false, ahead: 0, memoryBytes: 0 };
};

test("a pause that the Worker reported before it took over does not pause the page", () => {
  let say: (reply: Reply) => void = () => undefined;
  const worker = {
    send: () => undefined,
    listen: (listener: typeof say) => {
      say = listener;
    },
  };
  const source = { world, seed: 2, bootMicros: 0, ticks: 1000, url: "/prelude.json", image: "" };
  const transport = new PreludeTransport(worker, [source], {
    read: () => new Promise(() => undefined),
    now: () => 0,
    every: () => () => undefined,
  });
  const speeds: number[] = [];
  transport.listen((reply) => reply.type === "status" && speeds.push(reply.speed), assert.fail);
  transport.send({ type: "start", lab: { url: "", sha256: "", bytes: 1 }, world, seed: 2, speed: 1 });
  transport.send({ type: "visibility", hidden: false });

  say({ type: "ready", tick: 1, now: 0 }); // the transport now asks the Worker to play
  say(status(0)); // in reply to the earlier request
  say(status(1));
  say(status(0)); // the learner has paused
  assert.deepEqual(speeds, [1, 0]);
});
