/**
 * Where things stand in a world whose machines have processes of their own: a
 * box for each, workers on the left, then control planes, then machines that
 * etcd has for itself; a member stands in the box of its machine. A load
 * balancer has a wire to each control plane. Each site is a band across the
 * columns. Lengths are CSS pixels.
 */

import type { MachineView, SiteView } from "../../core/state.ts";
import { type SiteFrame, type SiteLayout, TAG } from "./frames.ts";
import type { Facts, Point } from "./geometry.ts";
import { LOWEST_BOX, narrowestBox, ONE_LINE } from "./room.ts";

export interface Box {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** How much of its width is free for words: the member has the rest. */
  readonly words: number;
  /** Where requests to an API server leave and arrive; wires, too. */
  readonly port: Point;
}

/** The way from a load balancer to a control plane. */
export interface Wire {
  readonly from: string;
  readonly to: string;
  readonly path: string;
  /** Where it arrives. */
  readonly end: Point;
}

export interface Racks extends SiteLayout {
  readonly boxes: readonly Box[];
  readonly wires: readonly Wire[];
}

const EDGE = 6;
const GAP = 6;
/** Wires and requests run between columns. Where it is narrow, wires run left of the control plane nodes. */
const GUTTER = 22;
const MARGIN = 9;
/** The middle of a machine's name, from the top of its box. */
const HEAD = 19;
/** Taller boxes would be empty. */
const TALLEST = 150;
/** Wider ones would be empty too: this is the width of all three columns. */
const WIDEST = 1500;
/** In a lower one there is no room for pods; then machines stand in two columns. */
const LOWEST = 54;
/** A load balancer has no pods: this part of the room of others is enough. */
const BALANCER = 0.6;
/** They run no etcd and no API server. */
const aside: readonly MachineView["role"][] = ["load-balancer", "worker"];
/** Columns by the roles in them, and the part of the width that each would like. */
const COLUMNS: readonly (readonly [readonly MachineView["role"][], number])[] = [
  [aside, 0.12],
  [["control-plane"], 0.39],
  [["etcd", "server"], 0.42],
];
/** Below this width these have a strip below the others: there is no room beside them. */
const NARROW = 560;
const STRIP = 46;
/** The width that a control plane node's programs need in one line, which is all that a low box has, and in several. */
const PROGRAMS = { line: 352, lines: 205, lowBox: 84 };
/** A letter of a machine's name, and the padding around the name. */
const NAME = { letter: 8.5, padding: 28 };
/** A site's frame: its padding, and the room for its label, which is above the boxes where it is narrow. */
const BAND = { padding: 3, margin: TAG.margin, head: 22 };
/** The part of a narrow width that workers would like, if sites keep them out of the strip. */
const NARROW_ASIDE = 0.17;
/** A member with its election window, at scale 1. */
const MEMBER = 88;
const LARGEST = 1.3;
/** The role and log beside a member are left out if members would be smaller than this. */
const SMALLEST_WITH_FACTS = 0.6;
/** The width and the lowest box of each form of them, best first. css/glyphs.css arranges their parts. */
const FACTS: readonly { form: Facts["form"]; width: number; lowest: number }[] = [
  { form: "stack", width: 126, lowest: 50 },
  { form: "line", width: 340, lowest: 0 },
  { form: "short", width: 212, lowest: 0 },
  { form: "role", width: 92, lowest: 0 },
];
const SMALLEST = 0.3;
/** The room for pods in a box that shows no programs. */
const PODS = 70;
/** Every other one of three or more members stands this far aside, so that no link runs through a member. */
const STAGGER = { least: 52, most: 120 };

/**
 * racks finds the largest size at which every member fits its box. The foot is a part of the height that boxes leave
 * free. Text is `unit` times as large as at a root font size of 16 pixels.
 */
export function racks(machines: readonly MachineView[], members: readonly string[], width: number, height: number, foot = 0, unit = 1, sites: readonly SiteView[] = []): Racks {
  const idle = ({ name, role }: MachineView): boolean => role === "server" && !members.includes(name);
  const { boxes, frames } = place(machines.map((one) => (idle(one) ? { ...one, role: "worker" } : one)), width, height - foot, unit, sites);
  const homes = members.map((name) => boxes.find((box) => box.name === name) ?? (boxes[0] as Box));
  const words = (box: Box): number => {
    const name = NAME.padding + NAME.letter * box.name.length;
    const programs = box.height / unit < PROGRAMS.lowBox ? PROGRAMS.line : PROGRAMS.lines;
    const isPlane = machines.some(({ name, role }) => name === box.name && role === "control-plane");
    const wanted = !isPlane ? name : box.height / unit < ONE_LINE ? name + PODS : programs;
    return Math.max(unit * narrowestBox(box.name), Math.min(0.68 * box.width, unit * wanted));
  };
  const free = Math.min(...homes.map((box) => box.width - words(box))) - EDGE;
  const least = members.length > 2 ? STAGGER.least : 0;
  const lowest = Math.min(...homes.map((box) => box.height));
  // In low boxes, the election timers also use the gaps between them.
  const tallest = Math.min(LARGEST * unit, (lowest + (lowest / unit < ONE_LINE ? 2 : -4)) / MEMBER);
  const chosen = FACTS.find((one) => {
    const left = (free - one.width * unit) / (MEMBER + least);
    return lowest >= one.lowest * unit && left >= Math.min(tallest, SMALLEST_WITH_FACTS);
  });
  const facts = (chosen?.width ?? 0) * unit;
  const scale = Math.max(SMALLEST, Math.min(tallest, (free - facts) / (MEMBER + least)));
  const stagger = least === 0 ? 0 : Math.max(least * scale, Math.min(STAGGER.most * scale, 0.7 * (free - facts - MEMBER * scale)));
  const taken = EDGE + facts + stagger + MEMBER * scale;
  const points = homes.map((box, i) => ({
    x: box.x + box.width - taken + (MEMBER * scale) / 2 + (i % 2) * stagger,
    y: box.y + box.height / 2,
  }));
  // Lines form a table, to the right of all links.
  const offsets = homes.map((_, i) => (MEMBER * scale) / 2 + (chosen?.form === "stack" || i % 2 === 1 ? 0 : stagger));
  const divided = boxes.map((box) => ({ ...box, words: members.includes(box.name) ? box.width - taken + EDGE : box.width }));
  const holdsName = (box: Box): boolean => box.height >= LOWEST_BOX * unit && box.words + 0.5 >= narrowestBox(box.name) * unit;
  const holdsTag = (frame: SiteFrame): boolean => frame.tag !== "margin" || frame.height >= TAG.below * unit;
  return {
    boxes: divided,
    fits: divided.every(holdsName) && frames.every(holdsTag),
    wires: wires(machines, boxes),
    frames,
    routes: [],
    members: points,
    workstation: { x: -100, y: -100 },
    width,
    height,
    scale,
    growth: 1,
    detail: facts > 0 ? "beside" : "bare",
    ...(chosen && { facts: { form: chosen.form, offsets, width: facts, scale: unit } }),
  };
}

/** Returns the number of boxes in the longest column of a wide stage. */
export function rowsOf(machines: readonly MachineView[]): number {
  return Math.max(...COLUMNS.map(([roles]) => machines.filter(({ role }) => roles.includes(role)).length));
}

function place(machines: readonly MachineView[], width: number, height: number, unit: number, sites: readonly SiteView[]) {
  const narrow = width < NARROW;
  const wired = machines.some(({ role }) => role === "load-balancer");
  const siteOf = ({ name }: MachineView): string => sites.find((site) => site.machines.includes(name))?.name ?? "";
  const asides = machines.filter((one) => aside.includes(one.role));
  const below = narrow && !asides.some(siteOf) ? asides : [];
  const beside = COLUMNS.map(([roles, part]) => ({
    splits: roles === aside && !narrow,
    part: roles === aside && narrow ? NARROW_ASIDE : part,
    all: machines.filter((one) => roles.includes(one.role) && !below.includes(one)),
  })).filter(({ all }) => all.length > 0);
  // Bands begin at the first column that has a machine in a site.
  const first = beside.findIndex(({ all }) => all.some(siteOf));
  const banded = first < 0 ? [] : beside.slice(first);
  const bands = [...sites.map(({ name }) => name), ""]
    .map((site) => {
      const counts = banded.map(({ all, splits }) => all.filter((one) => siteOf(one) === site).length / (splits ? 2 : 1));
      return { site, rows: Math.ceil(Math.max(0, ...counts)) };
    })
    .filter(({ rows }) => rows > 0);
  const rows = bands.reduce((sum, band) => sum + band.rows, 0);
  const margin = rows === 0 ? 0 : narrow ? BAND.padding : BAND.margin * unit;
  const heightOf = (count: number): number => count * (TALLEST * unit + GAP) - GAP;
  const parts = beside.reduce((sum, { part }) => sum + part, 0);
  const free = height - 2 * EDGE - (below.length > 0 ? STRIP + GAP : 0);
  const tall = Math.min(free, heightOf(Math.max(rows, ...beside.map(({ all }) => all.length))));
  const top = EDGE + (free - tall) / 2;
  const left = EDGE + (narrow && wired && below.length > 0 ? MARGIN : 0);
  const gutter = narrow && !(wired && below.length === 0) ? GAP : GUTTER;
  const room = width - left - EDGE - margin - (beside.length - 1) * gutter;
  const across = Math.min(room, WIDEST * unit * parts);
  let x = left + (room - across) / 2;
  const columns = beside.map((column) => {
    const placed = { ...column, x, wide: (across * column.part) / parts };
    x += placed.wide + gutter;
    return placed;
  });
  const boxes = columns.slice(0, first < 0 ? undefined : first).flatMap((column) => {
    const high = Math.min(tall, heightOf(column.all.length));
    return stack(column.all, { x: column.x, y: top + (tall - high) / 2 }, column.wide, high, column.splits, unit);
  });
  const frames: SiteFrame[] = [];
  const head = narrow ? BAND.head * unit : BAND.padding;
  const row = (tall + GAP - bands.length * (head + BAND.padding + GAP)) / rows;
  const start = (columns[first]?.x ?? 0) - BAND.padding;
  let y = top;
  for (const { site, rows: count } of bands) {
    for (const column of columns.slice(first)) {
      const inside = column.all.filter((one) => siteOf(one) === site);
      boxes.push(...stack(inside, { x: column.x, y: y + head }, column.wide, count * row, column.splits, unit));
    }
    const high = head + count * row + BAND.padding;
    if (site !== "") {
      frames.push({ site, tag: narrow ? "above" : "margin", x: start, y, width: x - gutter + margin - start, height: high });
    }
    y += high + GAP;
  }
  const strip = (width - left - EDGE - GAP * (below.length - 1)) / below.reduce((sum, one) => sum + partOf(one, below), 0);
  y = top + tall + GAP;
  x = left;
  for (const one of below) {
    const wide = strip * partOf(one, below);
    boxes.push({ name: one.name, x, y, width: wide, height: STRIP, words: wide, port: { x: x === left ? x : x + wide / 2, y } });
    x += wide + GAP;
  }
  return { boxes, frames };
}

/** partOf is the room that a machine wants beside others. */
function partOf({ role }: MachineView, others: readonly MachineView[]): number {
  return role === "load-balancer" && others.length > 1 ? BALANCER : 1;
}

/** stack puts machines one below the other; if they may stand in two columns, the first ones are on the right, where wires begin. */
function stack(machines: readonly MachineView[], at: Point, width: number, height: number, splits: boolean, unit: number): Box[] {
  const crowded = machines.length > 1 && machines.length * (LOWEST + GAP) - GAP > height;
  const halvesHoldNames = machines.every(({ name }) => narrowestBox(name) * unit <= (width - GAP) / 2);
  const columns = splits && crowded && halvesHoldNames ? 2 : 1;
  const each = Math.ceil(machines.length / columns);
  const wide = (width - GAP * (columns - 1)) / columns;
  const boxes: Box[] = [];
  for (let column = 0; column < columns; column++) {
    const those = machines.slice(column * each, (column + 1) * each);
    const tall = (height - GAP * (those.length - 1)) / those.length;
    const x = at.x + (columns - 1 - column) * (wide + GAP);
    let { y } = at;
    for (const one of those) {
      const right = aside.includes(one.role);
      boxes.push({ name: one.name, x, y, width: wide, height: tall, words: wide, port: { x: right ? x + wide : x, y: y + Math.min(HEAD, tall / 2) } });
      y += tall + GAP;
    }
  }
  return boxes;
}

/** wires run beside the control planes, and turn to each at the height of its name. */
function wires(machines: readonly MachineView[], boxes: readonly Box[]): Wire[] {
  const of = (role: MachineView["role"]): Box[] => boxes.filter(({ name }) => machines.some((one) => one.name === name && one.role === role));
  return of("load-balancer").flatMap((from) =>
    of("control-plane").map((to) => {
      const beside = from.x + from.width < to.x;
      const start = beside ? from.port : { x: from.x, y: from.y + from.height / 2 };
      return { from: from.name, to: to.name, path: elbow(start, to.x - (beside ? GUTTER / 2 : MARGIN), to.port), end: to.port };
    }),
  );
}

/** elbow goes aside, along a trunk and aside again, with round corners. */
function elbow(from: Point, trunk: number, to: Point): string {
  const r = Math.min(5, Math.abs(to.y - from.y) / 2);
  const [across, along, back] = [Math.sign(trunk - from.x) * r, Math.sign(to.y - from.y) * r, Math.sign(to.x - trunk) * r];
  return `M${from.x},${from.y}H${trunk - across}q${across},0 ${across},${along}V${to.y - along}q0,${along} ${back},${along}H${to.x}`;
}
