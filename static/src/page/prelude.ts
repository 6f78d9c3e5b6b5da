/**
 * Shows how a world begins while its lab is on the way. The build has recorded
 * the first seconds of the worlds that pages begin with; they are told here as
 * a Worker would tell them. Meanwhile the real world boots behind them from the
 * same seed, runs up to the instant that is shown, takes what was asked for in
 * the meantime, and goes on. Where there is an image of the world at its first
 * prompt, it need not boot.
 *
 * What has been shown stays true: an input enters at the moment in which the
 * world takes over, and every event of the recording is held to the real one.
 * Should one differ, the page begins anew with the real world.
 */

import { signal } from "@preact/signals";
import type { Event } from "../core/event.ts";
import type { Reply, Request, StartRequest } from "../core/protocol.ts";
import { sameWorld, TICK_MICROS, TICKS_PER_SECOND, type World } from "../core/recording.ts";
import type { PreludeSource } from "./config.ts";
import { readEvents } from "./early.ts";
import type { Transport } from "./transport.ts";

/** How the lab stands while its world is only shown. */
export interface Coming {
  readonly loaded: number;
  readonly total: number;
  /** Something was asked for that only the lab can answer. */
  readonly asked: boolean;
  /** What was recorded is over: time stands still until the lab is there. */
  readonly over: boolean;
}

/** What a prelude needs of its surroundings. */
export interface Surroundings {
  read(url: string): Promise<Event[]>;
  /** Real milliseconds. */
  now(): number;
  /** Calls again and again, about once a frame, until what it gives is called. */
  every(act: () => void): () => void;
}

const STATUS_EVERY_MS = 250;
/** More real time than this between two frames is a sleep. */
const JUMP_MS = 250;
/** When the real world is so near, time waits for it; also when somebody waits for an answer. */
const NEAR_TICKS = 10;
/** So often it may run after a picture that goes on; at a high speed it would never arrive. */
const MOST_CHASES = 4;

/** A world that is shown and booted at once. */
interface Showing {
  readonly start: StartRequest;
  readonly source: PreludeSource;
  /** null until they have come. */
  events: readonly Event[] | null;
  /** How many of them the page was told. */
  told: number;
  tick: number;
  speed: number;
  hidden: boolean;
  /** Ticks owed to real time. */
  owed: number;
  last: number;
  toldStatus: number;
  /** Time waits for the real world. */
  held: boolean;
  stop: () => void;
  /** What was asked for and is still to be answered. */
  readonly asked: Request[];
  /** What the real world has said so far. */
  readonly replies: Reply[];
  readonly real: Event[];
  realTick: number;
  realReady: boolean;
  chases: number;
  failed: boolean;
}

export class PreludeTransport implements Transport {
  /** null once the page hears the lab itself. */
  readonly coming = signal<Coming | null>(null);
  private showing: Showing | null = null;
  private reply: (reply: Reply) => void = () => undefined;
  private begun = false;
  /** The real world was asked to play and has not confirmed it yet, so a pause that it reports is outdated. */
  private resuming = false;

  constructor(
    private readonly real: Transport,
    private readonly sources: readonly PreludeSource[],
    private readonly around: Surroundings = browser,
  ) {}

  /** seedOf is the seed with which the page's first world can be shown at once; null for later ones, and for worlds that nobody has recorded. */
  seedOf(world: World): number | null {
    return this.begun ? null : (this.sources.find((source) => same(source.world, world))?.seed ?? null);
  }

  listen(reply: (reply: Reply) => void, failed: (text: string) => void): void {
    this.reply = reply;
    this.real.listen((said) => this.hear(said), failed);
  }

  send(request: Request): void {
    if (request.type === "start") {
      this.start(request);
    } else if (this.showing === null) {
      this.real.send(request);
    } else {
      this.ask(this.showing, request);
    }
  }

  private start(request: StartRequest): void {
    const before = this.showing;
    this.resuming = false;
    if (before?.failed === true && before.start.seed === request.seed && same(before.source.world, request.world)) {
      before.failed = false; // it is asked for once more: what was shown goes on
      this.real.send(before.start);
      if (before.events !== null) {
        this.tellAll(before);
      }
      return;
    }
    this.end();
    const plain = request.recording === undefined && request.exercise === undefined;
    const source = plain && !this.begun ? this.sources.find(({ world, seed }) => seed === request.seed && same(world, request.world)) : undefined;
    this.begun = true;
    if (source === undefined) {
      this.real.send(request);
      return;
    }
    const start: StartRequest = { ...request, image: source.image, speed: 0 };
    const showing: Showing = {
      start,
      source,
      events: null,
      told: 0,
      tick: 0,
      speed: request.speed ?? 1,
      hidden: false,
      owed: 0,
      last: 0,
      toldStatus: -Infinity,
      held: false,
      stop: () => undefined,
      asked: [],
      replies: [],
      real: [],
      realTick: 0,
      realReady: false,
      chases: 0,
      failed: false,
    };
    this.showing = showing;
    this.coming.value = { loaded: 0, total: 0, asked: false, over: false };
    this.real.send(start);
    this.around.read(source.url).then(
      (events) => this.show(showing, events),
      () => this.giveUp(showing),
    );
  }

  /** show begins to tell what was recorded, unless the real world was quicker. */
  private show(showing: Showing, events: readonly Event[]): void {
    const ready = events.find(({ type }) => type === "ready");
    if (this.showing !== showing || ready === undefined) {
      return this.giveUp(showing);
    }
    showing.events = events;
    showing.tick = tickOf(showing.source, ready.t);
    this.tellAll(showing);
    showing.last = this.around.now();
    showing.stop = this.around.every(() => this.advance(showing));
    this.chase(showing);
  }

  /** tellAll begins the world for the page, up to the tick that is shown. */
  private tellAll(showing: Showing): void {
    const { lab, world = { members: 3 }, seed = 1 } = showing.start;
    this.reply({ type: "started", lab: lab.sha256, world, seed });
    showing.told = 0;
    this.tell(showing);
    this.reply({ type: "ready", tick: showing.tick, now: nowOf(showing) });
    this.tellStatus(showing);
  }

  /** advance lets as much of the recorded time pass as is due. */
  private advance(showing: Showing): void {
    const now = this.around.now();
    const elapsed = Math.min(now - showing.last, JUMP_MS);
    showing.last = now;
    if (showing.hidden || showing.held || showing.failed || showing.speed === 0) {
      return;
    }
    showing.owed += (elapsed / 1000) * showing.speed * TICKS_PER_SECOND;
    const ticks = Math.min(Math.floor(showing.owed), showing.source.ticks - showing.tick);
    showing.owed -= Math.floor(showing.owed);
    if (ticks > 0) {
      showing.tick += ticks;
      this.tell(showing);
    } else if (showing.tick >= showing.source.ticks) {
      this.note({ over: true });
    }
    if (now - showing.toldStatus >= STATUS_EVERY_MS) {
      this.tellStatus(showing);
    }
  }

  /** step goes a tick on, or to the next event, in what was recorded; false if that does not tell what follows. */
  private step(showing: Showing, by: "tick" | "event"): boolean {
    const { events, told, tick, source, asked, held } = showing;
    const next = by === "tick" ? tick + 1 : tickOf(source, events?.[told]?.t ?? Infinity);
    if (events === null || held || asked.length > 0 || next > source.ticks) {
      return false;
    }
    showing.tick = next;
    this.tell(showing);
    return true;
  }

  private tell(showing: Showing): void {
    const { events, told, tick } = showing;
    const now = nowOf(showing);
    let end = told;
    while (events !== null && end < events.length && (events[end] as Event).t < now) {
      end++;
    }
    showing.told = end;
    this.reply({ type: "events", events: events?.slice(told, end) ?? [], tick, now });
  }

  private tellStatus(showing: Showing): void {
    const { tick, speed, hidden } = showing;
    showing.toldStatus = this.around.now();
    const phase = speed === 0 ? "paused" : hidden ? "hidden" : "running";
    this.reply({ type: "status", phase, tick, now: nowOf(showing), speed, actual: speed, behind: false, ahead: 0, memoryBytes: 0 });
  }

  /** ask keeps what only the real world can answer; how time goes is seen at once. */
  private ask(showing: Showing, request: Exclude<Request, StartRequest>): void {
    switch (request.type) {
      case "pace":
        showing.speed = request.speed;
        break;
      case "checkpoint":
        break; // the image of the first prompt is one
      case "visibility":
        showing.hidden = request.hidden;
        this.real.send(request);
        break;
      case "step":
        showing.speed = 0;
        if (request.by === "until" || !this.step(showing, request.by)) {
          showing.asked.push(request);
          this.note({ asked: true });
        }
        break;
      default:
        showing.asked.push(request);
        if (request.type !== "export") {
          this.note({ asked: true });
        }
    }
    if (showing.events !== null) {
      this.tellStatus(showing);
    }
  }

  private hear(said: Reply): void {
    const { showing } = this;
    if (showing === null) {
      this.resuming &&= said.type !== "status" || said.speed === 0;
      if (!this.resuming || said.type !== "status") {
        this.reply(said);
      }
      return;
    }
    if (said.type === "progress") {
      this.note({ loaded: said.loaded, total: said.total });
      if (showing.events === null) {
        this.reply(said);
      }
      return;
    }
    if (said.type === "failed") {
      showing.failed = true;
      this.reply(said);
      return;
    }
    if (said.type === "crash") {
      this.end();
      showing.replies.forEach((earlier) => this.reply(earlier));
      this.reply(said);
      return;
    }
    if (said.type !== "status") {
      showing.replies.push(said);
    }
    if (said.type === "events") {
      showing.real.push(...said.events);
      showing.realTick = said.tick;
    } else if (said.type === "ready") {
      showing.realReady = true;
      this.chase(showing);
    } else if (said.type === "status" && said.phase === "paused") {
      showing.realTick = said.tick;
      this.chase(showing);
    }
  }

  /** chase brings the real world to the instant that is shown. */
  private chase(showing: Showing): void {
    if (this.showing !== showing || !showing.realReady) {
      return;
    }
    if (showing.events === null) {
      return this.giveUp(showing); // there is no need for a recording any more
    }
    const behind = showing.tick - showing.realTick;
    if (behind <= 0) {
      return this.takeOver(showing, showing.events);
    }
    showing.held ||= showing.asked.length > 0 || behind <= NEAR_TICKS || ++showing.chases > MOST_CHASES;
    this.real.send({ type: "seek", tick: showing.tick });
  }

  private takeOver(showing: Showing, events: readonly Event[]): void {
    const { told, real, realTick, source } = showing;
    if (real.length < told || !events.slice(0, told).every((event, i) => JSON.stringify(event) === JSON.stringify(real[i]))) {
      return this.giveUp(showing);
    }
    this.end();
    this.reply({ type: "events", events: real.slice(told), tick: realTick, now: source.bootMicros + realTick * TICK_MICROS });
    this.goOn(showing);
  }

  /** giveUp lets the page hear the real world from its beginning. */
  private giveUp(showing: Showing): void {
    if (this.showing !== showing) {
      return;
    }
    this.end();
    if (showing.realReady) {
      showing.replies.forEach((said) => this.reply(said));
      this.goOn(showing);
    } else {
      this.real.send({ ...showing.start, speed: showing.speed });
      showing.asked.forEach((request) => this.real.send(request));
    }
  }

  private goOn({ speed, asked }: Showing): void {
    this.resuming = speed > 0;
    this.real.send({ type: "pace", speed });
    asked.forEach((request) => this.real.send(request));
  }

  private end(): void {
    this.showing?.stop();
    this.showing = null;
    this.coming.value = null;
  }

  private note(news: Partial<Coming>): void {
    const { value } = this.coming;
    if (value !== null && Object.entries(news).some(([name, is]) => value[name as keyof Coming] !== is)) {
      this.coming.value = { ...value, ...news };
    }
  }
}

/** tickOf is the tick after which an instant is over: what happens right at a tick's end may belong to the next one. */
function tickOf({ bootMicros }: PreludeSource, micros: number): number {
  return Math.floor((micros - bootMicros) / TICK_MICROS) + 1;
}

function nowOf({ tick, source }: Showing): number {
  return source.bootMicros + tick * TICK_MICROS;
}

function same(a: World, b: World = { members: 3 }): boolean {
  return sameWorld(a, b);
}

const browser: Surroundings = {
  read: readEvents,
  now: () => performance.now(),
  every: (act) => {
    const timer = setInterval(act, 1000 / 60);
    return () => clearInterval(timer);
  },
};
