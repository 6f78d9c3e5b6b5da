// The recorded beginnings of worlds, and how the real ones take over from them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import type { Event } from "../../src/core/event.ts";
import { Host } from "../../src/core/host.ts";
import type { Reply, Request } from "../../src/core/protocol.ts";
import { FORMAT, type Input, type StampedInput, TICK_MICROS } from "../../src/core/recording.ts";
import type { PreludeSource } from "../../src/page/config.ts";
import { PreludeTransport } from "../../src/page/prelude.ts";
import { Session } from "../../src/worker/session.ts";
import { realLab } from "../labs.ts";
import { preludes, site } from "./preludes.ts";

const lab = realLab();
const source = { url: "/lab.wasm", sha256: lab.sha256, bytes: 1 };

const recorded = (prelude: PreludeSource): string => readFileSync(site + prelude.url, "utf8");

function of(members: number): PreludeSource {
  const found = preludes.find(({ world }) => world.members === members && world.tls === undefined && world.topology === undefined);
  assert.ok(found);
  return found;
}

test("a recorded startup has the lab's own events, byte for byte", () => {
  assert.equal(preludes.length, 22);
  // Larger clusters repeat the same steps, so only `make prove` checks them.
  for (const prelude of preludes.filter(({ world }) => process.env["PROVE"] || world.members <= 3)) {
    const host = new Host(lab.module, prelude.world, prelude.seed, false);
    while (host.ticks < prelude.ticks) {
      host.tick();
    }
    const lines = new TextDecoder().decode(host.drain()).trimEnd().replaceAll("\n", ",\n");
    assert.ok(`[${lines}]\n` === recorded(prelude), `${prelude.url} is not what ${JSON.stringify(prelude.world)} does`);
    assert.match(lines, /"type":"ready"/);
    assert.match(lines, /"type":"prompt"/);
  }
});

/** A page, its Worker and their time, all played by hand. The lab arrives after so many milliseconds. */
class Desk {
  now = 0;
  readonly heard: Reply[] = [];
  readonly sent: Request[] = [];
  readonly transport: PreludeTransport;
  private say: (reply: Reply) => void = () => undefined;
  private session: Session | null = null;
  private frame: (() => void) | null = null;
  private arrives = Infinity;
  private readonly waiting: Extract<Request, { type: "input" }>[] = [];
  private wanted: Extract<Request, { type: "start" }> | null = null;

  constructor(
    private readonly loading: number,
    change: (events: Event[]) => Event[] = (events) => events,
  ) {
    const real = { send: (request: Request) => this.work(request), listen: (say: (reply: Reply) => void) => void (this.say = say) };
    this.transport = new PreludeTransport(real, preludes, {
      read: async (url) => change(JSON.parse(readFileSync(site + url, "utf8")) as Event[]),
      now: () => this.now,
      every: (act) => {
        this.frame = act;
        return () => (this.frame = null);
      },
    });
    this.transport.listen((reply) => this.heard.push(reply), assert.fail);
  }

  async begin(members = 3): Promise<void> {
    const { world, seed } = of(members);
    this.transport.send({ type: "start", lab: source, world, seed, speed: 1 });
    await new Promise((later) => setImmediate(later));
  }

  private work(request: Request): void {
    this.sent.push(request);
    const { session } = this;
    if (request.type === "start") {
      this.wanted = request;
      this.session = null;
      this.arrives = this.now + this.loading;
    } else if (session === null) {
      assert.equal(request.type, "input", `${request.type} is lost on a Worker without a world`);
      this.waiting.push(request as Extract<Request, { type: "input" }>);
    } else if (request.type === "pace") {
      session.pace(request.speed);
    } else if (request.type === "seek") {
      assert.ok(request.tick >= session.ticks);
      session.forward(request.tick);
    } else if (request.type === "input") {
      session.input(request.input);
    } else if (request.type === "step") {
      void (request.by === "until" ? session.runUntil(request.until) : session.step(request.by));
    } else if (request.type === "export") {
      session.export();
    }
  }

  /** fail ends the download. */
  fail(text: string): void {
    this.wanted = null;
    this.say({ type: "failed", during: "start", text });
  }

  pass(millis: number): void {
    for (const end = this.now + millis; this.now < end; this.now += 4) {
      if (this.now >= this.arrives && this.wanted !== null) {
        const { world = { members: 3 }, seed = 1, speed = 1 } = this.wanted;
        this.session = new Session({ module: lab.module, lab: lab.sha256, world, seed, speed, hashed: false, post: (reply) => this.say(reply), clock: () => this.now });
        this.wanted = null;
        this.waiting.splice(0).forEach(({ input }) => this.session?.input(input));
      }
      this.session?.slice();
      if (this.now % 16 === 0) {
        this.frame?.();
      }
    }
  }

  ask(text: string): void {
    const input: Input = { type: "line", session: 1, text };
    this.transport.send({ type: "input", input });
  }

  of<Type extends Reply["type"]>(type: Type): Extract<Reply, { type: Type }>[] {
    return this.heard.filter((reply): reply is Extract<Reply, { type: Type }> => reply.type === type);
  }

  get tick(): number {
    return this.of("events").at(-1)?.tick ?? 0;
  }

  /** whole holds all that was told since the world began to what its recording gives. */
  whole(members = 3): readonly StampedInput[] {
    const batches = this.of("events");
    const told = batches.flatMap(({ events }) => events);
    const inputs = batches.flatMap((batch) => batch.inputs ?? []);
    const { world, seed, bootMicros } = of(members);
    const host = new Host(lab.module, world, seed, false);
    for (let next = 0; host.ticks < this.tick; host.tick()) {
      for (; inputs[next]?.[0] === host.ticks; next++) {
        host.input(inputs[next]?.[1]);
      }
    }
    const real = new TextDecoder().decode(host.drain()).trimEnd().split("\n");
    assert.deepEqual(told.map((event) => JSON.stringify(event)).slice(0, real.length), real.slice(0, told.length));
    assert.ok(Math.abs(told.length - real.length) <= 4, "of the last tick alone some may be missing");
    batches.reduce((last, { tick, now }) => (assert.ok(tick >= last && now === bootMicros + tick * TICK_MICROS), tick), 0);
    return inputs;
  }
}

for (const { loading, members } of [{ loading: 0, members: 3 }, { loading: 300, members: 1 }, { loading: 2_340, members: 5 }, { loading: 13_000, members: 3 }]) {
  test(`the real world takes over where ${members} members are shown, ${loading} ms later, without a word twice or too few`, async () => {
    const desk = new Desk(loading);
    await desk.begin(members);
    assert.equal(desk.of("ready").length, 1, "the prompt is there before the lab");
    desk.pass(Math.max(0, loading - 100));
    if (loading > 0) {
      desk.ask("etcdctl put a 1");
      assert.equal(desk.transport.coming.value?.asked, true);
      assert.equal(desk.transport.coming.value?.over, loading > 10_000);
    }
    const shown = desk.tick;
    desk.pass(2_000);
    assert.equal(desk.transport.coming.value, null);
    assert.equal(desk.of("started").length, 1);
    const inputs = desk.whole(members);
    assert.equal(inputs.length, loading > 0 ? 1 : 0);
    assert.ok(inputs.every(([tick]) => tick >= shown && tick < shown + 60), "what was asked for early enters where the world takes over");
    assert.ok(loading === 0 || desk.of("events").some(({ events }) => events.some((event) => event.type === "output" && event.text === "OK\n")));
  });
}

test("time that is stopped stands still through the change, and goes on when it is told to", async () => {
  const desk = new Desk(500);
  await desk.begin();
  desk.pass(200);
  desk.transport.send({ type: "pace", speed: 0 });
  const { tick } = desk;
  desk.pass(1_000);
  assert.equal(desk.transport.coming.value, null);
  assert.equal(desk.tick, tick);
  assert.equal(desk.of("status").at(-1)?.phase, "paused");
  desk.transport.send({ type: "pace", speed: 10 });
  desk.pass(500);
  assert.ok(desk.tick > tick + 400);
  desk.whole();
});

test("one steps through what was recorded, and what it does not tell is asked of the lab", async () => {
  const desk = new Desk(500);
  await desk.begin();
  desk.transport.send({ type: "pace", speed: 0 });
  const { tick } = desk;
  desk.transport.send({ type: "step", by: "tick" });
  assert.equal(desk.tick, tick + 1);
  desk.transport.send({ type: "step", by: "event" });
  assert.ok((desk.of("events").at(-1)?.events.length ?? 0) > 0);
  assert.equal(desk.transport.coming.value?.asked, false);
  desk.transport.send({ type: "input", input: { type: "lab", text: "until 'elapsed > 20'" } });
  desk.transport.send({ type: "step", by: "until", until: "answer" });
  assert.equal(desk.transport.coming.value?.asked, true);
  desk.pass(5_000);
  desk.whole();
  assert.ok(desk.tick > 2_000, `${desk.tick}`);
  assert.equal(desk.of("status").at(-1)?.phase, "paused");
});

test("a recording that is not what the lab does gives way to the lab", async () => {
  const desk = new Desk(500, (events) => events.map((event) => (event.type === "leader" ? { ...event, term: 9 } : event)));
  await desk.begin();
  desk.pass(300);
  desk.ask("hostname");
  desk.pass(1_000);
  assert.equal(desk.of("started").length, 2);
  desk.heard.splice(0, desk.heard.lastIndexOf(desk.of("started")[1] as Reply));
  assert.equal(desk.whole().length, 1);
});

test("a recording that does not come leaves the page to the lab", async () => {
  const desk = new Desk(500, () => {
    throw new Error("404");
  });
  await desk.begin();
  assert.equal(desk.of("ready").length, 0);
  desk.ask("hostname");
  desk.pass(1_500);
  assert.equal(desk.of("started").length, 1);
  assert.equal(desk.of("status").at(-1)?.phase, "running");
  assert.equal(desk.whole().length, 1);
});

test("a lab that did not arrive is asked for again, and what was asked for meanwhile is not lost", async () => {
  const desk = new Desk(500);
  await desk.begin();
  desk.pass(200);
  desk.ask("hostname");
  desk.fail("no data received for 20 seconds");
  assert.equal(desk.of("failed").length, 1);
  const { tick } = desk;
  desk.pass(1_000);
  assert.equal(desk.tick, tick, "nothing goes on behind the message");
  await desk.begin();
  assert.equal(desk.of("ready").length, 2);
  desk.pass(1_500);
  desk.heard.splice(0, desk.heard.lastIndexOf(desk.of("started")[1] as Reply));
  assert.equal(desk.whole().length, 1);
});

test("only the first world of a page is shown from a recording, and none that is replayed", () => {
  const fresh = (): PreludeTransport => new Desk(0).transport;
  const first = fresh();
  assert.equal(first.seedOf({ members: 3, tls: {} }), of(3).seed);
  assert.equal(first.seedOf({ members: 3, latencyMicros: 9 }), null);
  first.send({ type: "start", lab: source, world: { members: 4 }, seed: of(4).seed });
  assert.equal(first.seedOf({ members: 3 }), null);
  const replaying = fresh();
  replaying.send({ type: "start", lab: source, recording: { format: FORMAT, lab: lab.sha256, world: { members: 3 }, seed: 1, inputs: [], ticks: 9 } });
  assert.equal(replaying.coming.value, null);
});
