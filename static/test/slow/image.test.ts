// Worlds that go on from their images, and when an image is fetched at all.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { exportGlobals } from "../../src/core/globals.ts";
import { Host } from "../../src/core/host.ts";
import type { Reply } from "../../src/core/protocol.ts";
import type { PreludeSource } from "../../src/page/config.ts";
import { Checkpointed } from "../../src/worker/checkpoints/checkpointed.ts";
import { type Image, Images, readImage } from "../../src/worker/images.ts";
import { Opener } from "../../src/worker/opener.ts";
import type { Session, SessionOptions } from "../../src/worker/session.ts";
import { realLab } from "../labs.ts";
import { preludes, site } from "./preludes.ts";

const lab = realLab();
const wasm = readFileSync(lab.path);
const open = new WebAssembly.Module(exportGlobals(wasm));
const imaged = preludes.filter(({ image }) => image !== undefined);
const imageOf = ({ image }: PreludeSource): Image => readImage(new WebAssembly.Module(readFileSync(site + image)));
const begin = (options: SessionOptions, image?: Image): Session => new Checkpointed(options, { image }).session;
const LINES = ["etcdctl put a 1; etcdctl get a", "lab kill leader", "etcdctl put a 2; etcdctl get a --write-out=json", "echo $RANDOM; date"];

test("an image is its world at the first prompt, byte for byte", () => {
  assert.ok(imaged.length >= 10);
  for (const prelude of imaged) {
    const restored = new Host(open, prelude.world, prelude.seed, true, undefined, imageOf(prelude));
    const booted = new Host(open, prelude.world, prelude.seed);
    while (booted.ticks < restored.ticks) {
      booted.tick();
    }
    assert.ok(Buffer.compare(restored.state(), booted.state()) === 0, `${prelude.image} is not the state of ${JSON.stringify(prelude.world)}`);
    assert.equal(restored.sha256(), booted.sha256());
  }
});

/** attempt types at a world, two seconds a line, and gives all that its page and its recording say of it. */
function attempt({ world, seed }: PreludeSource, module: WebAssembly.Module, image?: Image): { begun: number; events: unknown[]; recording: Reply | undefined } {
  const heard: Reply[] = [];
  const session = begin({ module, lab: lab.sha256, world, seed, speed: 0, hashed: true, post: (reply) => heard.push(reply), clock: () => 0 }, image);
  const begun = session.ticks;
  const settle = (): void => {
    while (session.wait() !== undefined) {
      session.slice();
    }
  };
  settle();
  for (const text of LINES) {
    session.input({ type: "line", session: 1, text });
    session.forward(session.ticks + 200);
    settle();
  }
  session.export();
  assert.equal(heard.filter(({ type }) => type === "ready").length, 1);
  return { begun, events: heard.flatMap((reply) => (reply.type === "events" ? reply.events : [])), recording: heard.at(-1) };
}

for (const prelude of imaged.filter(({ world }) => [1, 5].includes(world.members) || world.tls !== undefined && world.members === 3)) {
  test(`what is typed gives the same events and the same recording, booted or not: ${JSON.stringify(prelude.world)}`, () => {
    const { begun, ...restored } = attempt(prelude, open, imageOf(prelude));
    const { begun: from, ...booted } = attempt(prelude, lab.module);
    assert.ok(begun > from);
    assert.deepEqual(restored, booted);
  });
}

test("a world boots if its image is another's, or the lab cannot take it", () => {
  const [one, two] = imaged as [PreludeSource, PreludeSource];
  const image = imageOf(one);
  const options = { module: open, lab: lab.sha256, world: one.world, seed: one.seed, speed: 1, hashed: false, post: () => undefined, clock: () => 0 };
  assert.ok(begin(options, image).ticks > 0);
  const unfit: [string, Session][] = [
    ["another seed", begin({ ...options, seed: 9 }, image)],
    ["another world", begin({ ...options, world: two.world }, image)],
    ["another lab", begin(options, { ...image, lab: "0" })],
    ["a lab that hides its globals", begin({ ...options, module: lab.module }, image)],
    ["a state that is cut off", begin(options, { ...image, state: image.state.subarray(0, 100_000) })],
  ];
  unfit.forEach(([why, session]) => assert.equal(session.ticks, 0, why));
});

test("lab.wasm arrives with its globals exported, in parts of any size", () => {
  const beginning = wasm.subarray(0, 100_000);
  for (const size of [1_000, 32_768, 65_536, 1_000_000]) {
    const parts: Uint8Array[] = [];
    const opener = new Opener((part) => parts.push(part));
    for (let at = 0; at < beginning.length; at += size) {
      opener.take(beginning.subarray(at, at + size));
    }
    opener.end();
    assert.deepEqual(Buffer.concat(parts), Buffer.from(exportGlobals(beginning)));
  }
  const other = new TextEncoder().encode("<!doctype html>");
  new Opener((part) => assert.deepEqual(part, other)).take(other);
});

test("an image is fetched once half of the lab has come quickly, and waited for a moment", async () => {
  const image = {} as Image;
  const never = new Promise<never>(() => undefined);
  const cases: { half: number; comes: Promise<Image>; asked: number; is: Image | undefined }[] = [
    { half: 100, comes: Promise.resolve(image), asked: 1, is: image },
    { half: 5_000, comes: Promise.resolve(image), asked: 0, is: undefined },
    { half: 100, comes: Promise.reject(new Error("404")), asked: 1, is: undefined },
    { half: 100, comes: never, asked: 1, is: undefined },
  ];
  for (const { half, comes, asked, is } of cases) {
    let now = 0;
    const urls: string[] = [];
    const images = new Images((url) => (urls.push(url), comes), () => now, () => new Promise((over) => setImmediate(over, undefined)));
    images.want("/image");
    images.came(0.4);
    assert.equal(urls.length, 0);
    now = half;
    images.came(0.6);
    images.came(1);
    images.want("/image");
    assert.equal(urls.length, asked);
    assert.equal(await images.wanted(), is);
    images.want(undefined);
    assert.equal(await images.wanted(), undefined, "a world that names none boots");
  }
});
