/** The two directions between a pair of members, drawn as one line. */

import { areApart } from "../../core/clusters.ts";
import { distanceOf, isRouteCut } from "../../core/sites.ts";
import { linkKey, type State } from "../../core/state.ts";
import { strings } from "../strings.ts";
import { firstClear, type Scene } from "./clearance.ts";
import { around, type Rect } from "./frames.ts";
import { along, type Layout, MEMBER_RADIUS, type Point, shortened } from "./geometry.ts";
import { cutShapes, set, svg } from "./shapes.ts";
import { textWidth } from "./words.ts";

/** Opposite members' links cross in the middle, where the workstation stands: marks keep away from it. */
const MARK_AT = 0.5;
const MARK_AT_OPPOSITE = 0.3;
const BEND = 54;
const MARK_RADIUS = 8;
/** A label's font size in css/glyphs.css, half its height, and the other parts of the link at which it may be. */
const LABEL = { size: 11, half: 7, at: [0.4, 0.6, 0.3, 0.7, 0.2, 0.8] };

export class LinkGlyph {
  private readonly line: SVGPathElement;
  /** What a pointer hits: wider than the line. */
  private readonly hit: SVGPathElement;
  private readonly title: SVGTitleElement;
  private readonly mark: SVGGElement;
  private readonly label: SVGTextElement;
  private from: Point = { x: 0, y: 0 };
  private to: Point = { x: 0, y: 0 };
  private markAt = MARK_AT;
  /** How far the middle of the line is moved aside, to pass a member. */
  private bend = 0;
  private key = "";
  /** The latency and loss. Empty if they are as usual, or the link is not drawn. */
  text = "";
  /** The room of the mark of a cut. */
  marked: Rect | null = null;

  constructor(
    lines: Element,
    marks: Element,
    private readonly a: string,
    private readonly b: string,
  ) {
    this.line = svg("path", lines, { class: "link" });
    this.hit = svg("path", lines, { class: "link-hit", "data-link": `${a}>${b}` });
    this.title = svg("title", this.hit);
    this.mark = svg("g", marks, { class: "link-mark" });
    this.label = svg("text", marks, { class: "link-label" });
  }

  /** `blocked` says that a member stands between the two. */
  place(a: Point, b: Point, layout: Layout, blocked: boolean): void {
    const rim = MEMBER_RADIUS * layout.scale;
    [this.from, this.to] = shortened(a, b, rim, rim);
    const middle = along(this.from, this.to, 0.5, 0);
    const near = Math.hypot(middle.x - layout.workstation.x, middle.y - layout.workstation.y) < 60;
    this.markAt = near ? MARK_AT_OPPOSITE : MARK_AT;
    this.bend = blocked ? -BEND * layout.scale : 0;
    const control = along(this.from, this.to, 0.5, 2 * this.bend);
    const [from, via, to] = [this.from, control, this.to].map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`);
    for (const line of [this.line, this.hit]) {
      set(line, { d: `M${from}Q${via} ${to}` });
    }
    this.key = "";
  }

  /**
   * divided: its ends are on two sides of a partition; leading: one end is the leader. routed: the link between their
   * sites stands for it, so it is drawn only if it has a fault of its own.
   */
  draw(state: State, divided: boolean, leading: boolean, routed: boolean): void {
    const ab = state.links.get(linkKey(this.a, this.b));
    const ba = state.links.get(linkKey(this.b, this.a));
    const cut = `${ab?.up === false ? ">" : ""}${ba?.up === false ? "<" : ""}`;
    const distance = distanceOf(state, this.a, this.b);
    const latency = Math.max(0, ...[ab, ba].map((link) => (link?.latencyMicros === distance ? 0 : (link?.latencyMicros ?? 0))));
    const loss = Math.max(ab?.lossPermille ?? 0, ba?.lossPermille ?? 0);
    // A cut stays visible, because it will matter when the two share a cluster again.
    const apart = cut === "" && areApart(state.members.get(this.a), state.members.get(this.b));
    const unused = apart || (routed && (isRouteCut(state, this.a, this.b) || (cut === "" && latency + loss === 0)));
    const key = `${unused} ${cut} ${latency} ${loss} ${divided} ${leading}`;
    if (key === this.key) {
      return;
    }
    this.key = key;
    for (const part of [this.line, this.hit, this.mark]) {
      set(part, { display: unused ? "none" : "inline" });
    }
    this.text = unused ? "" : strings.linkText(latency, loss);
    this.title.textContent = this.text;
    this.label.textContent = "";
    const working = this.text !== "" ? " is-slow" : leading ? " is-leading" : "";
    const kind = divided ? " is-divided" : cut === "" ? working : cut === "><" ? " is-cut" : " is-half-cut";
    this.line.setAttribute("class", `link${kind}`);
    this.drawMark(unused || (divided && cut === "><") ? "" : cut);
  }

  /** Returns a place for `text` next to the link, if one is clear. */
  findRoom(obstacles: readonly Rect[], scene: Scene): Rect | undefined {
    const half = { x: textWidth(this.text, LABEL.size, true) / 2 + 2, y: LABEL.half };
    const [across, down] = [half.x + MARK_RADIUS, half.y + MARK_RADIUS];
    const shifts = [[0, -half.y - 3], [0, half.y + 3], [0, -down], [0, down], [across, 0], [-across, 0]] as const;
    const candidates = [this.markAt, ...LABEL.at].flatMap((part) => {
      const { x, y } = along(this.from, this.to, part, 4 * part * (1 - part) * this.bend);
      return shifts.map(([dx, dy]) => around({ x: x + dx, y: y + dy }, half, 1));
    });
    return firstClear(candidates, obstacles, scene);
  }

  /** Without room, only the link's color, tooltip and menu tell of its latency and loss. */
  writeLabel(room: Rect | undefined): void {
    const shown = room === undefined ? "" : this.text;
    if (this.label.textContent !== shown) {
      this.label.textContent = shown;
    }
    if (room !== undefined) {
      set(this.label, { x: room.x + room.width / 2, y: room.y + room.height / 2 + 4 });
    }
  }

  /** Both ways cut: a cross. One way: a bar near the end that hears nothing, with the direction that fails. */
  private drawMark(cut: string): void {
    this.mark.replaceChildren();
    this.marked = null;
    if (cut === "") {
      return;
    }
    const oneWay = cut !== "><";
    const [from, to] = cut === "<" ? [this.to, this.from] : [this.from, this.to];
    const at = oneWay ? along(this.from, this.to, cut === "<" ? 0.28 : 0.72, 0.8 * this.bend) : along(this.from, this.to, this.markAt, this.bend);
    const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
    this.mark.setAttribute("transform", `translate(${at.x},${at.y}) rotate(${oneWay ? angle : 0})`);
    this.marked = around(at, { x: MARK_RADIUS, y: MARK_RADIUS }, 1);
    svg("circle", this.mark, { r: MARK_RADIUS });
    svg("path", this.mark, { d: cutShapes[oneWay ? "one-way" : "cut"] });
  }
}
