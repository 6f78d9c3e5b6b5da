/**
 * The diagram's layout when members are in sites: a frame for each site, from left to right and alternately low and
 * high, so that three form a triangle and nine form two rows. Lengths are CSS pixels.
 */

import type { Group } from "../../core/sites.ts";
import { along, type Extent, type Layout, NATURAL, type Point, sizes, workstationHalf } from "./geometry.ts";

export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

export interface SiteFrame extends Rect {
  readonly site: string;
  /**
   * Its label is one line with the name and state, or also has the round trips: below the name, or, among machines,
   * above them or in the right margin.
   */
  readonly tag: "line" | "below" | "above" | "margin";
}

/** The link between two sites, from edge to edge. */
export interface RouteLine {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  /** Where its round trip is written. Null if there are too many links for labels. */
  readonly label: Point | null;
}

export interface SiteLayout extends Layout {
  readonly frames: readonly SiteFrame[];
  readonly routes: readonly RouteLine[];
}

const EDGE = 6;
/** With more groups, labels on the links would be ambiguous. */
const MAX_LABELED = 3;
/** These grow with the root font size. They estimate css/sites.css. */
export const TAG = { line: 22, below: 36, margin: 100, letter: 8, padding: 18, state: 44, note: 70 };
export const LABEL: Point = { x: 36, y: 12 };
const WIDEST_GAP = 260;
/** Between the members of a site, at scale 1, so that their link shows. */
const SPACING = 12;
const FOOT = 4;

/** Finds the largest size at which nothing overlaps. `members` follows the order of the groups. */
export function framed(groups: readonly Group[], width: number, height: number, unit = 1): SiteLayout {
  let layout!: SiteLayout;
  for (const [extent, scale] of sizes(width, height)) {
    // Two rows come first, because three members in one row have a link that must bend around the middle one.
    for (const rows of [groups.some(({ names }) => names.length > 2) ? 2 : 1, 3, 2, 1]) {
      for (const level of groups.length < 3 ? [true, false] : [false]) {
        layout = attempt(groups, { width, height, unit, extent, scale, rows, level });
        if (layout.fits) {
          return layout;
        }
      }
    }
  }
  return layout;
}

interface Attempt {
  readonly width: number;
  readonly height: number;
  readonly unit: number;
  readonly extent: Extent;
  readonly scale: number;
  /** The most rows of members in a frame. */
  readonly rows: number;
  /** All frames are at the same height. */
  readonly level: boolean;
}

function attempt(groups: readonly Group[], how: Attempt): SiteLayout {
  const { width, height, unit, extent, scale } = how;
  const { frames, members } = place(groups, how);
  const sites = frames.filter(({ site }) => site !== "");
  const labeled = groups.length <= MAX_LABELED;
  const routes = sites.flatMap((a, i) => sites.slice(i + 1).map((b) => connect(a, b, frames, labeled)));
  const labels = routes.flatMap(({ label }) => (label === null ? [] : around(label, LABEL, unit)));
  const lines = routes.flatMap(({ from, to, label }) => (label !== null && from.y === to.y ? strip(from, to) : []));
  const growth = Math.max(1, scale / NATURAL);
  const half = workstationHalf(extent);
  const [x, y] = [half.x * growth + EDGE, half.y * growth + EDGE];
  const spots = [
    { x: width / 2, y: height / 2 },
    { x: width / 2, y: height - y },
    { x, y },
    { x: width - x, y: height - y },
  ];
  const workstation = spots.find((spot) => isClear(around(spot, half, growth), [...frames, ...labels, ...lines]));
  const fits = [...frames, ...labels].every(
    (one, i, all) =>
      Math.min(one.x, one.y, width - one.x - one.width, height - one.y - one.height) > EDGE - 1 &&
      isClear(one, all.slice(0, i)),
  );
  const layout = { width, height, scale, growth, detail: extent.detail, members, frames: sites, routes };
  return { ...layout, workstation: workstation ?? { x, y }, fits: fits && workstation !== undefined };
}

function place(groups: readonly Group[], { width, height, unit, extent, scale, rows, level }: Attempt) {
  const tag = groups.length <= MAX_LABELED ? "line" : "below";
  const cell = { x: (2 * extent.half + SPACING) * scale, y: (extent.top + extent.bottom) * scale };
  // A longer name is truncated.
  const widestTag = (width - (tag === "line" ? 3 * LABEL.x * unit : EDGE)) / Math.ceil(groups.length / 2) - 2 * EDGE;
  const grids = groups.map(({ site, names }) => {
    const columns = Math.ceil(names.length / rows) || 1;
    const name = TAG.padding + TAG.letter * site.length;
    const words = unit * (tag === "line" ? name + TAG.state : Math.max(name, TAG.note));
    const lines = Math.ceil(names.length / columns) || 1;
    const wide = Math.max(columns * cell.x, Math.min(words, widestTag));
    return { site, count: names.length, columns, wide, tall: TAG[tag] * unit + lines * cell.y + FOOT };
  });
  const total = grids.reduce((sum, { wide }) => sum + wide, 0);
  // It is negative where the upper and lower frames overlap horizontally.
  const gap = Math.min(WIDEST_GAP * unit, (width - 2 * EDGE - total) / (groups.length - 1 || 1));
  let x = (width - total - gap * (groups.length - 1)) / 2;
  const members: Point[] = [];
  const frames = grids.map(({ site, count, columns, wide, tall }, i): SiteFrame => {
    const y = level ? (height - tall) / 2 : i % 2 === 0 ? height - EDGE - tall : EDGE;
    for (let n = 0; n < count; n++) {
      const row = Math.floor(n / columns);
      const inRow = Math.min(columns, count - row * columns);
      members.push({
        x: x + wide / 2 + ((n % columns) - (inRow - 1) / 2) * cell.x,
        y: y + TAG[tag] * unit + row * cell.y + extent.top * scale,
      });
    }
    const frame = { site, tag, x, y, width: wide, height: tall } as const;
    x += wide + gap;
    return frame;
  });
  return { frames, members };
}

/** A link is horizontal if it can be, below any frame in between. `a` is left of `b`. */
function connect(a: SiteFrame, b: SiteFrame, frames: readonly Rect[], labeled: boolean): RouteLine {
  const top = Math.max(a.y, b.y);
  const bottom = Math.min(a.y + a.height, b.y + b.height);
  const others = frames.filter((frame) => frame !== a && frame !== b);
  const levels = bottom - top < 2 * LABEL.y ? [] : [(top + bottom) / 2, bottom - LABEL.y - EDGE];
  const horizontal = levels.map((y): [Point, Point] => [
    { x: a.x + a.width, y },
    { x: b.x, y },
  ]);
  const [from, to] = horizontal.find((ends) => isClear(strip(...ends), others)) ?? [edge(a, b), edge(b, a)];
  return { a: a.site, b: b.site, from, to, label: labeled ? along(from, to, 0.5, 0) : null };
}

/** Returns where the line between the centers of two rectangles leaves the first. */
function edge(of: Rect, other: Rect): Point {
  const center = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 });
  const [from, to] = [center(of), center(other)];
  return along(from, to, Math.min(of.width / Math.abs(to.x - from.x), of.height / Math.abs(to.y - from.y)) / 2, 0);
}

export function around({ x, y }: Point, half: Point, times: number): Rect {
  return { x: x - half.x * times, y: y - half.y * times, width: 2 * half.x * times, height: 2 * half.y * times };
}

/** Returns the room that a horizontal link needs. */
function strip(from: Point, to: Point): Rect {
  return { x: from.x, y: from.y - LABEL.y, width: to.x - from.x, height: 2 * LABEL.y };
}

function isClear(a: Rect, others: readonly Rect[]): boolean {
  return others.every(
    (b) => Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height) >= EDGE - 1,
  );
}
