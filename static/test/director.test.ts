// The replay of a presenter's cues, frame by frame.

import assert from "node:assert/strict";
import test from "node:test";
import type { Reply } from "../src/core/protocol.ts";
import { Labs } from "../src/page/labs.ts";
import type { Cue } from "../src/page/live/api.ts";

let nextFrame: (at: number) => void = () => undefined;
Object.assign(globalThis, {
  document: { addEventListener: () => undefined, hidden: false },
  requestAnimationFrame: (frame: typeof nextFrame) => {
    nextFrame = frame;
  },
});
const { Lab } = await import("../src/page/lab.ts");
const { Director } = await import("../src/page/live/director.ts");

const FRAME_MS = 20;
const source = { url: "/lab.wasm", sha256: "ab".repeat(32), bytes: 1 };

function cue(ms: number, tick: number, scene: Partial<Cue> = {}): Cue {
  return { ms, tick, look: 0, playing: false, speed: 1, panel: "1", highlight: [], ...scene };
}

/** Opens a recording of ten seconds at its first second. */
function open(cues: readonly Cue[]) {
  let say: (reply: Reply) => void = () => undefined;
  const listen = (hear: typeof say): void => {
    say = hear;
  };
  const lab = new Lab({ send: () => undefined, listen }, new Labs(source));
  const panels: string[] = [];
  const director = new Director(lab, (name) => panels.push(name));
  const begun = { lab: source.sha256, world: { members: 3 }, seed: 1 };
  const end = { tick: 1000, now: 10_000_000 };
  director.load(cues);
  lab.runs.open({ format: 1, ...begun, inputs: [], ticks: end.tick }, 1_000_000);
  say({ type: "started", ...begun });
  say({ type: "events", events: [{ type: "ready", t: 0 }], ...end });
  say({ type: "status", phase: "paused", ...end, speed: 0, actual: 0, behind: false, ahead: 0, memoryBytes: 0 });
  let clock = 0;
  /** Lets real time pass, and returns the second on the screen and what is highlighted. */
  const after = (ms: number): string => {
    for (const until = clock + ms; clock < until; clock += FRAME_MS) {
      nextFrame(clock);
    }
    return `${lab.live.value ? "end" : Math.round(lab.now / 1e6)} ${lab.spotlight.value?.members ?? ""}`.trim();
  };
  lab.play();
  return { lab, director, panels, after };
}

const TALK = [
  cue(0, 100, { playing: true }),
  cue(3000, 400),
  cue(5000, 400, { look: 2_000_000, highlight: ["m2"], panel: "logs" }),
  cue(605_000, 400, { playing: true, speed: 2 }),
  cue(608_000, 1000, { speed: 2, highlight: ["m3"] }),
  cue(610_000, 1000, { speed: 2 }),
];

test("a replay pauses, rewinds, highlights and changes speed as the presenter did, and shortens a long pause", () => {
  const { after, panels, director } = open(TALK);
  assert.deepEqual([after(3100), after(1800), after(400)], ["4", "4", "2 m2"]);
  assert.equal(director.pauseMs.value, 600_000);
  assert.deepEqual([after(7500), after(1300), after(3000), after(1500)], ["2 m2", "6", "10 m3", "end"]);
  assert.deepEqual(panels, ["1", "logs", "1"]);
});

test("the viewer can stay in a pause, skip it, and return to it", () => {
  const { lab, after, director } = open(TALK);
  after(5300);
  lab.pause();
  assert.equal(after(20_000), "2 m2");
  director.skipPause();
  assert.equal(after(1000), "6");
  lab.look(3_000_000);
  after(100);
  lab.play();
  assert.equal(after(3500), "2 m2");
});

test("a recording without cues plays straight through", () => {
  const { after, panels } = open([]);
  assert.deepEqual([after(5000), after(4200), panels], ["6", "end", []]);
});
