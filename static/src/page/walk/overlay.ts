/** Draws a step over the cluster diagram: its arrows, and a frame around its log entries. */

import { WORKSTATION } from "../../core/state.ts";
import { type Arrow, involved, type Step } from "../../core/walk/step.ts";
import { along, type Point, shortened } from "../stage/geometry.ts";
import { set, svg } from "../stage/shapes.ts";
import type { Stage } from "../stage/stage.ts";
import { text } from "../strings/walk.ts";

/** More labels than this would cover each other, and they all say the same. */
const MAX_LABELS = 2;
/** A lost message gets this far. */
const LOST_AT = 0.62;
/** Between an arrow and the halo that highlights a member, as a part of the member's radius. */
const CLEARANCE = 1.28;
/** How far the control point of a curved arrow is from its ends, in pixels. */
const BEND = 80;

export class Overlay {
  private readonly layer: SVGGElement;
  private step: Step | null = null;
  /** Where the arrows were last drawn. */
  private drawn = "";

  constructor(private readonly stage: Stage) {
    this.layer = svg("g", stage.root, { class: "walk-arrows", "aria-hidden": "true" });
  }

  show(step: Step | null): void {
    this.step = step;
    this.drawn = "";
    this.stage.root
      .querySelector(".workstation")
      ?.classList.toggle("is-lit", step !== null && involved(step).includes(WORKSTATION));
    this.draw();
  }

  /** Call this on every frame, because members move when the diagram is resized or partitioned. */
  draw(): void {
    const { step, stage } = this;
    const members = step === null ? [] : involved(step);
    const { first = 0, last = -1 } = step?.entries ?? {};
    for (const cell of stage.root.querySelectorAll<SVGElement>(".cell")) {
      const index = Number(cell.dataset.index);
      const member = cell.closest("[data-member]")?.getAttribute("data-member") ?? "";
      cell.toggleAttribute("data-lit", first <= index && index <= last && members.includes(member));
    }
    const ways = (step?.arrows ?? []).flatMap((arrow) => this.wayOf(arrow) ?? []);
    const key = JSON.stringify(ways);
    if (key !== this.drawn) {
      this.drawn = key;
      this.layer.replaceChildren();
      const label = step === null ? "" : text.label(step.fact);
      for (const way of ways) {
        this.drawArrow(way);
      }
      for (const way of ways.length > MAX_LABELS ? ways.slice(0, 1) : ways) {
        this.drawLabel(way, label);
      }
    }
  }

  /** A diagram of machines has no workstation, and a client can be on its member's machine. */
  private wayOf({ from, to, lost = false }: Arrow): Way | null {
    const [a, b] = [this.stage.rimOf(from), this.stage.rimOf(to)];
    const machines = this.stage.root.classList.contains("has-machines");
    if (a === null || b === null || from === to || (machines && [from, to].includes(WORKSTATION))) {
      return null;
    }
    if (!machines && !lost && Math.abs(a.at.x - b.at.x) < Math.min(a.radius, b.radius) / 2) {
      // A straight arrow would cross the role and the log under the upper member.
      const side = ({ at, radius }: typeof a, name: string) => ({
        x: at.x + radius * (name === WORKSTATION ? 2 : CLEARANCE),
        y: at.y,
      });
      const [start, end] = [side(a, from), side(b, to)];
      return { start, end, via: { x: Math.max(start.x, end.x) + BEND, y: (start.y + end.y) / 2 }, lost };
    }
    // The workstation is wider than it is high.
    const flat = Math.abs(a.at.x - b.at.x) > 2 * Math.abs(a.at.y - b.at.y);
    const reach = (name: string) => (flat && name === WORKSTATION ? 2 : CLEARANCE);
    const [start, end] = shortened(a.at, b.at, a.radius * reach(from), b.radius * reach(to));
    return { start, end: lost ? along(start, end, LOST_AT, 0) : end, lost };
  }

  private drawArrow({ start, end, via = start, lost }: Way): void {
    const degrees = (Math.atan2(end.y - via.y, end.x - via.x) * 180) / Math.PI;
    const group = svg("g", this.layer, { class: `walk-arrow${lost ? " is-lost" : ""}` });
    svg("path", group, {
      class: "walk-shaft",
      pathLength: 1,
      d: `M${start.x},${start.y}Q${via.x},${via.y} ${end.x},${end.y}`,
    });
    const d = lost ? "M-7,-7L7,7M7,-7L-7,7" : "M-11,-7L0,0L-11,7";
    svg("path", group, { class: "walk-tip", d, transform: `translate(${end.x},${end.y}) rotate(${degrees})` });
  }

  private drawLabel({ start, end, via }: Way, label: string): void {
    const group = svg("g", this.layer, { class: "walk-label" });
    const plate = svg("rect", group, { y: -11, height: 22, rx: 11 });
    const words = svg("text", group, { y: 4.5 });
    words.textContent = label;
    const width = words.getComputedTextLength() + 16;
    set(plate, { x: -width / 2, width });
    // A label would hide a short arrow, so it goes beside that.
    const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
    const [dx, dy] = [Math.abs(end.x - start.x) / length, Math.abs(end.y - start.y) / length];
    const short = length < width * dx + 22 * dy + 40;
    const aside = short ? (end.x > start.x ? -1 : 1) * ((width / 2) * dy + 11 * dx + 10) : 0;
    const { x, y } = via ? { x: via.x - BEND / 2 + width / 2 - 6, y: via.y } : along(start, end, 0.5, aside);
    set(group, { transform: `translate(${x},${y})` });
  }
}

interface Way {
  readonly start: Point;
  readonly end: Point;
  /** Set if it is curved. */
  readonly via?: Point;
  readonly lost: boolean;
}
