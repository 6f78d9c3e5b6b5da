/** Finds the room that the diagram's text has between its other parts. Lengths are CSS pixels. */

import { around, LABEL, type Rect, type SiteLayout, TAG } from "./frames.ts";
import { extentOf, type Layout, MEMBER_RADIUS, type Point, workstationHalf } from "./geometry.ts";
import type { Racks } from "./racks.ts";

/** A layout, with the parts that it has if there are sites or machines. */
export type Scene = Layout & Partial<Pick<SiteLayout, "frames" | "routes"> & Pick<Racks, "boxes">>;

/** Between the labels of two members. */
const SPACE = 6;
/** At scale 1: the longest line below a member, and half the height of what is written beside one. */
const LONGEST_LINE = 180;
const FACTS_HALF_HEIGHT = 23;

/** Returns the width of the lines below a member: up to the nearest edge or workstation, or halfway to a neighbor. */
export function widthBelow(member: Point, scene: Scene): number {
  const { scale } = scene;
  const extent = extentOf(scene.detail);
  const body = bodyOf(member, scene);
  const level = (other: Rect): boolean => other.y < body.y + body.height && other.y + other.height > member.y;
  const frame = scene.frames?.find((one) => overlap(one, body)) ?? { x: 0, width: scene.width };
  const widths = [2 * (member.x - frame.x), 2 * (frame.x + frame.width - member.x)];
  for (const other of scene.members) {
    if (other !== member && level(bodyOf(other, scene))) {
      widths.push(Math.max(Math.abs(other.x - member.x), 2 * extent.half * scale));
    }
  }
  const workstation = workstationOf(scene);
  if (level(workstation)) {
    widths.push(Math.max(2 * Math.abs(scene.workstation.x - member.x) - workstation.width, 2 * extent.half * scale));
  }
  return Math.min(LONGEST_LINE * scale, ...widths) - SPACE;
}

/** Returns everything that a link's label must not cover. `unit` is a sixteenth of the root font size. */
export function obstaclesIn(scene: Scene, members: readonly Point[], unit: number): Rect[] {
  const { frames = [], routes = [], boxes, facts } = scene;
  const tags = frames.map((frame) => {
    const margin = { ...frame, x: frame.x + frame.width - TAG.margin * unit, width: TAG.margin * unit };
    return frame.tag === "margin" ? margin : { ...frame, height: TAG[frame.tag === "below" ? "below" : "line"] * unit };
  });
  const trips = routes.flatMap(({ label }) => (label === null ? [] : around(label, LABEL, unit)));
  if (boxes === undefined) {
    const lines = members.map((member) => linesOf(member, { ...scene, members }));
    return [...tags, ...trips, ...members.map((member) => discOf(member, scene)), ...lines, workstationOf(scene)];
  }
  const words = boxes.map((box) => ({ ...box, width: box.words }));
  const beside = members.flatMap((member, i) => {
    if (facts === undefined) {
      return [];
    }
    const middle = { x: member.x + (facts.offsets[i] ?? 0) + facts.width / 2, y: member.y };
    return around(middle, { x: facts.width / 2, y: FACTS_HALF_HEIGHT * facts.scale }, 1);
  });
  return [...tags, ...words, ...members.map((member) => discOf(member, scene)), ...beside];
}

/** Returns the first of some rectangles that is inside the diagram and covers no obstacle. */
export function firstClear(candidates: readonly Rect[], obstacles: readonly Rect[], scene: Scene): Rect | undefined {
  return candidates.find((one) => {
    const inside = Math.min(one.x, one.y, scene.width - one.x - one.width, scene.height - one.y - one.height) >= 0;
    return inside && !obstacles.some((obstacle) => overlap(one, obstacle));
  });
}

function bodyOf({ x, y }: Point, { detail, scale }: Layout): Rect {
  const { half, top, bottom } = extentOf(detail);
  return { x: x - half * scale, y: y - top * scale, width: 2 * half * scale, height: (top + bottom) * scale };
}

/** Returns the room of the role, log and figures below a member. */
function linesOf(member: Point, scene: Scene): Rect {
  const { half, bottom } = extentOf(scene.detail);
  const width = scene.detail === "tiny" ? 2 * half * scene.scale : widthBelow(member, scene);
  const y = member.y + MEMBER_RADIUS * scene.scale;
  return { x: member.x - width / 2, y, width, height: (bottom - MEMBER_RADIUS) * scene.scale };
}

function discOf(member: Point, { scale }: Layout): Rect {
  return around(member, { x: MEMBER_RADIUS, y: MEMBER_RADIUS }, scale);
}

function workstationOf({ workstation, detail, growth }: Layout): Rect {
  return around(workstation, workstationHalf(extentOf(detail)), growth);
}

function overlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
