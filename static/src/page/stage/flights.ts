/**
 * Messages on their way. A flight is drawn only for a message that was sent;
 * it arrives only when it was delivered, and breaks where it was lost.
 *
 * At 1/50x and slower a flight takes its true (virtual) time. Faster than
 * that it would last a frame or less, so its way is stretched to MIN_FLIGHT_MS
 * on the screen, and what answers a message waits until that one has landed.
 */

import { isClientTraffic, messageShape, set, svg } from "./shapes.ts";
import { along, type Layout, type Point, shortened } from "./geometry.ts";
import type { Message } from "../../core/state.ts";
import { TERM_COLOURS } from "./member.ts";

const MIN_FLIGHT_MS = 340;
/** A flight that waits for another to land goes after this long all the same. */
const MAX_WAIT_MS = 1200;
const FADE_MS = 600;
/** More than this many at once would be a fog; heartbeats and replies are left out first. */
const MAX_FLIGHTS = 60;
const MAX_DULL = 48;
const ASIDE = 5;
const ASIDE_OF_ALL = "translate(-999,-999)";

/** The picture of a message; one that has arrived serves the next of its kind. */
interface Glyph {
  readonly kind: string;
  readonly group: SVGGElement;
  readonly count: SVGTextElement;
}

interface Flight {
  readonly message: Message;
  readonly glyph: Glyph;
  from: Point;
  to: Point;
  /** Lands before this one leaves. */
  after: Flight | null;
  waitedMs: number;
  /** How far along, 0 to 1. */
  part: number;
  /** Virtual time that the whole way takes at its present pace. */
  micros: number;
  fate: "flying" | "landed" | "lost";
  /** Where it breaks if it is lost. */
  breaksAt: number;
  fadedMs: number;
}

/** Where to find an end of a message's way, and how far from there it begins; null for who is not on the stage. */
export type Locate = (name: string, message: Message) => { readonly at: Point; readonly radius: number } | null;

export class Flights {
  private readonly flying = new Map<number, Flight>();
  private readonly spare = new Map<string, Glyph[]>();
  private layout: Layout | null = null;

  constructor(
    private readonly layer: SVGGElement,
    private readonly locate: Locate,
  ) {}

  get size(): number {
    return this.flying.size;
  }

  /** relayout moves the ways of all messages to where their ends are now. */
  relayout(layout: Layout): void {
    this.layout = layout;
    for (const flight of this.flying.values()) {
      const way = this.wayOf(flight.message);
      if (way === null) {
        this.remove(flight);
      } else {
        [flight.from, flight.to] = way;
      }
    }
  }

  /** messageOf is the message that an element of the stage draws. */
  messageOf(element: Element): Message | null {
    const group = element.closest("[data-message]");
    return this.flying.get(Number(group?.getAttribute("data-message") ?? NaN))?.message ?? null;
  }

  /** grown is a transform: messages grow with members on a large stage, by half as much. */
  private get grown(): string {
    const growth = this.layout?.growth ?? 1;
    return growth > 1 ? ` scale(${((1 + growth) / 2).toFixed(2)})` : "";
  }

  private wayOf(message: Message): [Point, Point] | null {
    const from = this.locate(message.from, message);
    const to = this.locate(message.to, message);
    return from === null || to === null || this.layout === null ? null : shortened(from.at, to.at, from.radius, to.radius);
  }

  clear(): void {
    this.flying.clear();
    this.spare.clear();
    this.layer.replaceChildren();
  }

  /** send draws a message that leaves, or that has come so far (0 to 1) when somebody begins to look. */
  send(message: Message, part = 0): void {
    const way = this.wayOf(message);
    if (way === null || this.tooMany(message)) {
      return;
    }
    const [start, end] = way;
    const old = this.flying.get(message.id);
    if (old !== undefined) {
      this.remove(old);
    }
    this.flying.set(message.id, {
      message,
      glyph: this.glyph(message),
      from: start,
      to: end,
      after: part > 0 ? null : this.causeOf(message),
      waitedMs: 0,
      part: Math.min(part, 0.96),
      micros: message.latencyMicros,
      fate: "flying",
      breaksAt: 1,
      fadedMs: 0,
    });
  }

  deliver(id: number): void {
    const flight = this.flying.get(id);
    if (flight !== undefined) {
      flight.fate = "landed";
    }
  }

  /** delay slows a flight down, so that it lands when it is due now. */
  delay(id: number, now: number): void {
    const flight = this.flying.get(id);
    if (flight !== undefined) {
      const { sentAt, latencyMicros } = flight.message;
      flight.micros = Math.max(0, sentAt + latencyMicros - now) / (1 - Math.min(flight.part, 0.96));
    }
  }

  drop(id: number, why: string): void {
    const flight = this.flying.get(id);
    if (flight !== undefined) {
      flight.fate = "lost";
      flight.breaksAt = why === "cut" || why === "loss" ? 0.5 : 0.94;
    }
  }

  /** frame moves everything by virtual and real time gone by since the last one. */
  frame(virtualMicros: number, elapsedMs: number): void {
    for (const flight of this.flying.values()) {
      this.move(flight, virtualMicros, elapsedMs);
    }
  }

  private move(flight: Flight, virtualMicros: number, elapsedMs: number): void {
    if (virtualMicros > 0 && this.waits(flight, elapsedMs)) {
      return;
    }
    if (virtualMicros > 0) {
      const slowest = (MIN_FLIGHT_MS * virtualMicros) / Math.max(1, elapsedMs);
      flight.part += virtualMicros / Math.max(flight.micros, slowest, 1);
    }
    const end = flight.fate === "lost" ? flight.breaksAt : 1;
    if (flight.part >= end) {
      flight.part = end;
      this.arrive(flight, elapsedMs);
    } else if (flight.fate === "flying") {
      flight.part = Math.min(flight.part, 0.96);
    }
    const at = along(flight.from, flight.to, flight.part, ASIDE);
    set(flight.glyph.group, { transform: `translate(${at.x.toFixed(1)},${at.y.toFixed(1)})${this.grown}` });
  }

  private arrive(flight: Flight, elapsedMs: number): void {
    if (flight.fate === "landed") {
      this.remove(flight);
      return;
    }
    if (flight.fate === "lost") {
      const { group } = flight.glyph;
      group.classList.add("is-lost");
      flight.fadedMs += elapsedMs;
      set(group, { opacity: Math.max(0, 1 - flight.fadedMs / FADE_MS) });
      if (flight.fadedMs >= FADE_MS) {
        this.remove(flight);
      }
    }
  }

  private waits(flight: Flight, elapsedMs: number): boolean {
    const cause = flight.after;
    if (cause === null) {
      return false;
    }
    flight.waitedMs += elapsedMs;
    const landed = this.flying.get(cause.message.id) !== cause;
    if (landed || flight.waitedMs > MAX_WAIT_MS) {
      flight.after = null;
      set(flight.glyph.group, { visibility: "visible" });
      return false;
    }
    set(flight.glyph.group, { visibility: "hidden" });
    return true;
  }

  /** causeOf is what a message answers or passes on, if that is still to be seen on its way. */
  private causeOf(message: Message): Flight | null {
    const kind = message.msg;
    const wanted =
      kind === "reply"
        ? ["append-reply", "append", "forward-reply", "request"]
        : kind === "forward-reply"
          ? ["append-reply", "forward"]
          : kind.endsWith("-reply")
            ? [kind.slice(0, -"-reply".length)]
            : kind === "append" && message.entries > 0
              ? ["forward", "request"]
              : kind === "forward"
                ? ["request"]
                : [];
    for (const want of wanted) {
      const cause = this.newest(want, message);
      if (cause !== null) {
        return cause;
      }
    }
    return null;
  }

  private newest(kind: string, answer: Message): Flight | null {
    let found: Flight | null = null;
    const exact = answer.msg === `${kind}-reply`;
    for (const flight of this.flying.values()) {
      const { message } = flight;
      if (message.msg === kind && message.to === answer.from && (!exact || message.from === answer.to)) {
        found = flight;
      }
    }
    return found;
  }

  private tooMany(message: Message): boolean {
    const dull = message.msg.startsWith("heartbeat") || message.msg.endsWith("-reply");
    return this.flying.size >= (dull ? MAX_DULL : MAX_FLIGHTS);
  }

  private glyph(message: Message): Glyph {
    const { hollow, path } = messageShape(message.msg);
    const refused = message.positive === false;
    const term = message.term % TERM_COLOURS;
    const kind = `flight flight-${message.msg}${hollow ? " is-hollow" : ""}${refused ? " is-refused" : ""}${isClientTraffic(message.msg) ? " is-client" : ""}`;
    const glyph = this.spare.get(`${kind} ${term}`)?.pop() ?? this.blank(kind, term, path);
    set(glyph.group, { "data-message": message.id, visibility: "visible" });
    const count = message.entries > 1 ? String(message.entries) : "";
    if (glyph.count.textContent !== count) {
      glyph.count.textContent = count;
    }
    return glyph;
  }

  private blank(kind: string, term: number, path: string): Glyph {
    const group = svg("g", this.layer, { class: kind, "data-term": term });
    svg("path", group, { class: "flight-shape", d: path });
    svg("path", group, { class: "flight-slash", d: "M-6,6L6,-6" });
    return { kind: `${kind} ${term}`, group, count: svg("text", group, { class: "flight-count", x: 8, y: -5 }) };
  }

  private remove(flight: Flight): void {
    const { glyph } = flight;
    this.flying.delete(flight.message.id);
    if (flight.fate === "lost") {
      glyph.group.remove();
      return;
    }
    set(glyph.group, { visibility: "hidden", transform: ASIDE_OF_ALL }); // what is hidden can still be hit
    const spare = this.spare.get(glyph.kind) ?? [];
    spare.push(glyph);
    this.spare.set(glyph.kind, spare);
  }
}
