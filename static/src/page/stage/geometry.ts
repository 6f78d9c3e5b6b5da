/**
 * Where things stand on the stage: members on an ellipse, clockwise from the
 * top, the workstation in the middle. Lengths are CSS pixels.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/**
 * How much of a member there is room for: all of it, no figures, or no words but name and term. In a machine's box, its
 * role and log are beside it, or it is bare.
 */
export type Detail = "full" | "compact" | "tiny" | "beside" | "bare";

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Everything about a member is drawn this many times its natural size. */
  readonly scale: number;
  /** What is not a member grows with a large stage too: this many times, 1 at least. */
  readonly growth: number;
  readonly detail: Detail;
  readonly members: readonly Point[];
  readonly workstation: Point;
  /** Only for "beside". */
  readonly facts?: Facts;
  /** False if parts overlap even at the smallest size. Such a layout is not shown. */
  readonly fits: boolean;
}

/** What is written beside each member in a machine's box. */
export interface Facts {
  /** Role, log and figures above each other or in a line; a line without the figures; or only the role. */
  readonly form: "stack" | "line" | "short" | "role";
  /** How far right of each member they begin. */
  readonly offsets: readonly number[];
  readonly width: number;
  readonly scale: number;
}

/** The natural extent of a member round its centre. */
export interface Extent {
  readonly detail: Detail;
  readonly half: number;
  readonly top: number;
  readonly bottom: number;
  readonly from: number;
  readonly to: number;
}

/** The largest scale of members on a stage of common size. */
export const NATURAL = 1.3;
const EXTENTS: readonly Extent[] = [
  { detail: "full", half: 68, top: 58, bottom: 98, from: NATURAL, to: 0.78 },
  { detail: "compact", half: 56, top: 57, bottom: 91, from: 1, to: 0.66 },
  { detail: "tiny", half: 46, top: 54, bottom: 64, from: 0.9, to: 0.32 },
];
/** A member as its shape and name alone. */
const BARE: Extent = { detail: "tiny", half: 58, top: 56, bottom: 54, from: 1.42, to: 0.4 };
const STEP = 0.03;
/** A stage lower than this has little room inside the ring. A flat one has room to spare at its sides. */
const LOW = 280;
const FLAT_MARGIN = 20;
/** On a stage larger than this members may grow beyond their largest natural size, up to a point. */
const LARGE: Point = { x: 590, y: 415 };
const LARGEST = 2.4;
const WORKSTATION_HALF: Point = { x: 56, y: 20 };
/** Where there is little room the workstation is its sign alone. */
const WORKSTATION_TINY: Point = { x: 22, y: 18 };
/** Between two sides of a partition the ring is open by so many members' places. */
const GAP = 0.7;

/** The radius at which a link ends at a member, and at the workstation. */
export const MEMBER_RADIUS = 42;
export const WORKSTATION_RADIUS = 30;

/**
 * layout finds the largest size at which members do not touch: on a ring, with
 * one at the top or turned so that less height is needed. `sides` are the
 * numbers of members that stand together, in the order of the ring; between
 * sides there is a gap. One number is one cluster. Bare: nothing is written
 * under members.
 */
export function layout(sides: readonly number[], width: number, height: number, bare = false): Layout {
  const n = sides.reduce((sum, side) => sum + side, 0);
  const ring = places(sides);
  const turns = n < 4 && sides.length < 2 ? [0] : [0, 0.5, 0.25, 0.75].map((part) => (part * 2 * Math.PI) / n);
  for (const [extent, scale] of sizes(width, height, bare)) {
    for (const turn of turns) {
      const placed = place(ring, turn, width, height, scale, extent);
      if (fits(placed, width, height, scale, extent)) {
        return { ...placed, width, height, scale, growth: Math.max(1, scale / NATURAL), detail: extent.detail, fits: true };
      }
    }
  }
  const last = EXTENTS[EXTENTS.length - 1] as Extent;
  const placed = place(ring, turns[1] ?? 0, width, height, last.to, last);
  return { ...placed, width, height, scale: last.to, growth: 1, detail: last.detail, fits: false };
}

/** Returns the extent of a member that is not in a machine's box. */
export function extentOf(detail: Detail): Extent {
  return EXTENTS.find((extent) => extent.detail === detail) ?? BARE;
}

/** Yields each level of detail and scale that members may have, the best first. */
export function* sizes(width: number, height: number, bare = false): Generator<[Extent, number]> {
  for (const extent of bare ? [BARE] : EXTENTS) {
    const most = extent.detail === "full" ? Math.max(extent.from, Math.min(LARGEST, width / LARGE.x, height / LARGE.y)) : extent.from;
    for (let scale = most; scale >= extent.to; scale -= STEP) {
      yield [extent, scale];
    }
  }
}

/** Returns half the workstation's width and height. */
export function workstationHalf({ detail }: Extent): Point {
  return detail === "tiny" ? WORKSTATION_TINY : WORKSTATION_HALF;
}

/** places are the members' places on the ring, each a fraction of a turn. */
function places(sides: readonly number[]): number[] {
  const n = sides.reduce((sum, side) => sum + side, 0);
  const gap = sides.length > 1 && n > 2 ? GAP : 0;
  const slots = n + gap * sides.length;
  const ring: number[] = [];
  let at = 0;
  for (const side of sides) {
    for (let i = 0; i < side; i++) {
      ring.push(at / slots);
      at++;
    }
    at += gap;
  }
  return ring;
}

type Placed = Pick<Layout, "members" | "workstation">;

function place(ring: readonly number[], turn: number, width: number, height: number, scale: number, extent: Extent): Placed {
  const n = ring.length;
  if (n <= 1) {
    const y = extent.top * scale + Math.max(0, (height - (extent.top + extent.bottom) * scale) * 0.3);
    return { members: [{ x: width / 2, y }], workstation: { x: width / 2, y: Math.min(height - 26, y + extent.bottom * scale + 40) } };
  }
  const flat = n > 2 && width > 2 * height;
  const rx = Math.min(width / 2 - extent.half * scale - (flat ? FLAT_MARGIN : 0), Math.max(flat ? 190 + 20 * n : 190, height * 0.95));
  const top = extent.top * scale;
  const bottom = height - extent.bottom * scale;
  const start = n === 2 ? Math.PI : turn - Math.PI / 2;
  const angles = ring.map((part) => start + part * 2 * Math.PI);
  // Not every ring has members at the ellipse's highest and lowest points.
  const heights = angles.map(Math.sin);
  const [highest, lowest] = [Math.min(...heights), Math.max(...heights)];
  const ry = n === 2 ? 0 : Math.min((bottom - top) / (lowest - highest), rx * 1.1);
  const middle = n === 2 ? (top + bottom) / 2 : (top + bottom - ry * (highest + lowest)) / 2;
  const members = angles.map((angle) => ({ x: width / 2 + rx * Math.cos(angle), y: middle + ry * Math.sin(angle) }));
  const inside = n === 2 ? Math.min(height - 30, middle + 90 * scale) : middle + (n === 3 ? ry * 0.12 : 0);
  // A low triangle has no room inside it, but has some between its lower corners.
  const below = n === 3 && turn === 0 && height < LOW && flat;
  return { members, workstation: { x: width / 2, y: below ? height - WORKSTATION_HALF.y - 2 : inside } };
}

function fits(placed: Placed, width: number, height: number, scale: number, extent: Extent): boolean {
  const { members, workstation } = placed;
  const half = extent.half * scale;
  const tall = (extent.top + extent.bottom) * scale;
  const box = workstationHalf(extent);
  const apart = members.every((a, i) =>
    members.slice(i + 1).every((b) => Math.abs(a.x - b.x) >= 2 * half || Math.abs(a.y - b.y) >= tall),
  );
  const inside = members.every(
    (a) => a.x - half >= 0 && a.x + half <= width && a.y - extent.top * scale >= -1 && a.y + extent.bottom * scale <= height + 1,
  );
  const free = members.every((a) => {
    const dy = workstation.y - a.y;
    const clearY = dy > 0 ? extent.bottom * scale + box.y : extent.top * scale + box.y;
    return Math.abs(workstation.x - a.x) >= half + box.x || Math.abs(dy) >= clearY;
  });
  // The link between the lower corners of a triangle must pass below the third member's log.
  const [apex = workstation, corner = workstation] = members;
  const open = workstation.y < corner.y || members.length !== 3 || Math.abs(corner.y - apex.y) >= (extent.bottom + (extent.detail === "full" ? 2 : -8)) * scale;
  return open && apart && inside && free && workstation.y + box.y <= height;
}

/** crosses says whether two straight ways, a to b and c to d, cross each other. A point on a way counts as on its left, so that a stroke with a corner there crosses once. */
export function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  const left = (p: Point, q: Point, r: Point): boolean => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x) >= 0;
  return left(a, b, c) !== left(a, b, d) && left(c, d, a) !== left(c, d, b);
}

/** Reports whether a point is on the straight line between two others, and is neither of them. */
export function isBetween(point: Point, from: Point, to: Point): boolean {
  const length = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
  return point !== from && point !== to && length(from, point) + length(point, to) - length(from, to) < 1;
}

/** along is the point a fraction of the way between two, moved aside (to the right of the way) by some pixels. */
export function along(from: Point, to: Point, fraction: number, aside: number): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  return {
    x: from.x + dx * fraction - (dy / length) * aside,
    y: from.y + dy * fraction + (dx / length) * aside,
  };
}

/** shortened cuts the ends of a way off, so that it runs from rim to rim. */
export function shortened(from: Point, to: Point, cutFrom: number, cutTo: number): [Point, Point] {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return [along(from, to, Math.min(0.45, cutFrom / length), 0), along(from, to, 1 - Math.min(0.45, cutTo / length), 0)];
}
