/**
 * The picture of the cluster: imperative SVG, since it changes sixty times a
 * second. It draws the State and the messages between frames; whatever it
 * shows has an event behind it. The table beside it says the same in words.
 *
 * Members of one cluster and one side of a partition stand together, on a ground of their own;
 * a member may be dragged elsewhere. With sites, members stay in their site's frame instead.
 * A cluster that cannot be drawn without overlapping labels is shown as tiles.
 * Gestures over the picture (gestures.ts) and presses are handed on: the stage changes nothing in the world.
 */

import { effect, signal } from "@preact/signals";
import { Fragment, h, render } from "preact";
import { groupsOf } from "../../core/clusters.ts";
import type { Event } from "../../core/event.ts";
import { waiting } from "../../core/kubernetes.ts";
import { bySite, type Group, siteOf } from "../../core/sites.ts";
import { leaderOf, type Message, sidesOf, type State, WORKSTATION } from "../../core/state.ts";
import { motionReduced } from "../appearance.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import { obstaclesIn, type Scene, widthBelow } from "./clearance.ts";
import { Tiles } from "./compact.tsx";
import { Flights } from "./flights.ts";
import { framed, type RouteLine } from "./frames.ts";
import { isBetween, layout, type Layout, MEMBER_RADIUS, type Point, WORKSTATION_RADIUS } from "./geometry.ts";
import { LinkGlyph } from "./link.ts";
import { FOOT, MachineBoxes, type Placed } from "./machines.tsx";
import { agreementOf, isLegible, MemberGlyph, STRIP_CELLS } from "./member.ts";
import { racks } from "./racks.ts";
import { isKubernetes, set, svg } from "./shapes.ts";
import { type PlacedSites, SiteFrames } from "./sites.tsx";
import type { OpenMenu, Subject } from "./subject.ts";

export interface Frame {
  readonly clientWidth: number;
  readonly clientHeight: number;
}

/** A message to or from a machine stops this far from the edge of its box. */
const ENVELOPE = 6;
const DRIFT_MS = 420;
/** Frames in which all members are drawn once: what changes sixty times a second cannot be read. */
const DRAWN_IN = 3;
/** The ground under a side reaches so far round its members' centres, in members' units. */
const GROUND = 1.55;
/** `lab latency` for a whole cluster would otherwise write the same label up to 36 times. */
const MAX_EQUAL_LABELS = 4;

export class Stage {
  readonly root: SVGSVGElement;
  private readonly grounds: SVGGElement;
  private readonly lines: SVGGElement;
  private readonly marks: SVGGElement;
  private readonly ring: SVGGElement;
  private readonly workstation: SVGGElement;
  private readonly flights: Flights;
  private members = new Map<string, MemberGlyph>();
  private links: { glyph: LinkGlyph; a: string; b: string }[] = [];
  private names: readonly string[] = [];
  private sides: readonly (readonly string[])[] = [];
  /** The number of separate clusters when the members were last arranged. */
  private clusters = 0;
  private placed: Scene | null = null;
  /** Where each member stands now, on its way to where it belongs. */
  private points = new Map<string, Point>();
  private targets = new Map<string, Point>();
  /** Where the learner has put members, as parts of width and height. */
  private readonly moved = new Map<string, Point>();
  private drift = 1;
  private drawnVersion = -1;
  /** Members that were not drawn since something changed. */
  private stale = new Set<string>();
  /** The newest index that any member's log has. */
  private logEnd = 0;
  /** Messages came and went that were not drawn. */
  private skipped = false;
  private shownNow = 0;
  private focused = "";
  /** Of a world whose machines have processes of their own. */
  private readonly racked = signal<Placed | null>(null);
  /** The members of each site when they were last arranged. Empty without sites. */
  private groups: readonly Group[] = [];
  private readonly sited = signal<PlacedSites | null>(null);
  /** The cluster does not fit the container, so the tiles of the compact diagram are shown instead. */
  private readonly tiled = signal(false);
  /** A sixteenth of the root font size. */
  private unit = 1;
  /** Pods wait for a node, and are shown at the foot. */
  private waits = false;
  /** The roles and sites of the machines when they were last arranged. */
  private roles = "";
  /** Says that a cluster is starting, until there is one. */
  private readonly starting: Element | null;
  /** As the browser has last laid it out: to ask the container would lay the page out once more. */
  private size: Frame;

  constructor(
    container: HTMLElement,
    private readonly lab: Lab,
    private readonly openMenu: OpenMenu,
    /** Asked to tell more of Kubernetes' objects that have to do with a name. */
    showObjects: (name: string) => void,
    /** Draws members bare, in a frame of this size that is scaled to its place; absent: as large as the container, with all there is to tell. */
    private readonly frame?: Frame,
  ) {
    this.starting = container.querySelector(".stage-starting");
    this.size = frame ?? { clientWidth: 0, clientHeight: 0 };
    if (frame === undefined) {
      const under = document.createElement("div");
      under.className = "machines";
      container.append(under);
      const sites = h(SiteFrames, { lab, placed: this.sited, openMenu });
      const boxes = h(MachineBoxes, { lab, placed: this.racked, openMenu, showObjects });
      const Either = () =>
        this.tiled.value ? h("div", { class: "stage-tiles" }, h(Tiles, { lab, openMenu })) : h(Fragment, null, sites, boxes);
      render(h(Either, null), under);
    }
    this.root = svg("svg", container, { class: "stage-svg", role: "group", "aria-label": strings.stage, "aria-describedby": "stage-help" });
    this.grounds = svg("g", this.root, { class: "grounds", "aria-hidden": "true" });
    this.lines = svg("g", this.root, { class: "links", "aria-hidden": "true" });
    this.marks = svg("g", this.root, { class: "marks", "aria-hidden": "true" });
    const behind = svg("g", this.root, { class: "flights", "aria-hidden": "true" });
    this.workstation = this.drawWorkstation();
    this.ring = svg("g", this.root, { class: "members" });
    this.flights = new Flights(behind, (name, message) => this.endOf(name, message));
    this.root.addEventListener("keydown", (event) => this.key(event));
    new ResizeObserver(() => {
      this.size = frame ?? { clientWidth: container.clientWidth, clientHeight: container.clientHeight };
      this.resize();
    }).observe(container);
    lab.onEvent((event) => this.happen(event));
    lab.onFrame((now, elapsed) => this.draws(now, elapsed));
    lab.onReset(() => this.reset());
    effect(() => this.light(lab.spotlight.value?.members ?? []));
  }

  /** focusMember puts the keyboard on a member, the one last used if no name is given. */
  focusMember(name = this.focused): void {
    this.members.get(name)?.group.focus();
  }

  /** locate is where a member or the workstation stands; null for who is not on the stage. */
  locate(name: string): Point | null {
    if (name === WORKSTATION) {
      return this.placed?.workstation ?? null;
    }
    const box = this.racked.value?.boxes.find((one) => one.name === name);
    return this.points.get(name) ?? (box === undefined ? null : { x: box.x + box.width / 2, y: box.y + box.height / 2 });
  }

  /** endOf is where a message leaves or arrives: at a member's rim, or at the edge of a machine's box if Kubernetes sent it. */
  private endOf(name: string, message: Message): { at: Point; radius: number } | null {
    const box = this.racked.value?.boxes.find((one) => one.name === name);
    if (box !== undefined && (isKubernetes(message) || !this.points.has(name))) {
      return { at: isKubernetes(message) ? box.port : { x: box.x + box.width, y: box.port.y }, radius: ENVELOPE };
    }
    return this.rimOf(name);
  }

  /** rimOf is the circle at which lines to a member or the workstation end. */
  rimOf(name: string): { at: Point; radius: number } | null {
    const at = this.locate(name);
    return at === null ? null : { at, radius: name === WORKSTATION ? WORKSTATION_RADIUS : MEMBER_RADIUS * (this.placed?.scale ?? 1) };
  }

  /** homeOf is where a member would stand if nobody had moved it. */
  homeOf(name: string): Point | null {
    return this.placed?.members[this.sides.flat().indexOf(name)] ?? null;
  }

  /** The links between sites that are drawn. */
  get routes(): readonly RouteLine[] {
    return this.sited.value?.routes ?? [];
  }

  /** Reports whether the link between two members is drawn as part of the link between their sites. */
  isRouted(a: string, b: string): boolean {
    const [from, to] = [a, b].map((name) => siteOf(this.lab.state, name));
    return this.routes.length > 0 && from !== to && from !== "" && to !== "";
  }

  /** subjectOf is what stands at an element of the picture: a member, a link, a message, or nothing. */
  subjectOf(target: EventTarget | null): Subject | null {
    if (!(target instanceof Element)) {
      return null;
    }
    const message = this.flights.messageOf(target);
    if (message !== null) {
      return { is: "message", message };
    }
    const name = target.closest("[data-member]")?.getAttribute("data-member");
    if (name) {
      return { is: "member", name };
    }
    const link = target.closest("[data-link]")?.getAttribute("data-link")?.split(">");
    return link?.[0] !== undefined && link[1] !== undefined ? { is: "link", a: link[0], b: link[1] } : null;
  }

  /** open opens the menu of a subject, beside what was pressed. */
  open(subject: Subject, at: DOMRect): void {
    if (subject.is === "member") {
      const group = this.members.get(subject.name)?.group;
      this.rove(subject.name);
      this.openMenu(subject, (group?.querySelector(".member-hit") ?? group)?.getBoundingClientRect() ?? at);
    } else {
      this.openMenu(subject, at);
    }
  }

  /** move puts a member at a point of the picture; null lets it stand where it belongs again. */
  move(name: string, point: Point | null): void {
    if (this.placed === null || this.groups.length > 0) {
      return;
    }
    if (point === null) {
      this.moved.delete(name);
      this.aim(true);
      return;
    }
    const { width, height } = this.placed;
    this.moved.set(name, { x: Math.min(0.97, Math.max(0.03, point.x / width)), y: Math.min(0.92, Math.max(0.06, point.y / height)) });
    this.aim(false);
  }

  private drawWorkstation(): SVGGElement {
    const group = svg("g", this.root, { class: "workstation", "aria-hidden": "true", visibility: "hidden" });
    svg("rect", group, { class: "workstation-box", x: -52, y: -15, width: 104, height: 30, rx: 8 });
    svg("path", group, { class: "workstation-sign", d: "M-42,-4l4,4l-4,4M-36,5h6" });
    svg("text", group, { x: 11, y: 4 }).textContent = strings.workstation;
    return group;
  }

  private reset(): void {
    this.skipped = false;
    this.flights.clear();
    this.drawnVersion = -1;
    this.shownNow = this.lab.now;
    for (const message of this.lab.state.messages.values()) {
      if (message.dropped === null) {
        this.flights.send(message, (this.lab.now - message.sentAt) / Math.max(1, message.latencyMicros));
      }
    }
  }

  private happen(event: Event): void {
    if (this.lab.leaping && event.type !== "world") {
      this.skipped = true;
      return;
    }
    switch (event.type) {
      case "send":
      case "resend": {
        const message = this.lab.state.messages.get(event.id);
        if (message !== undefined) {
          this.flights.send(message);
        }
        break;
      }
      case "deliver":
        this.flights.deliver(event.id);
        break;
      case "delay":
        this.flights.delay(event.id, event.t);
        break;
      case "drop":
        this.flights.drop(event.id, event.why ?? "");
        break;
      case "world":
        this.populate(event.members);
        break;
    }
  }

  private populate(names: readonly string[]): void {
    this.starting?.remove();
    const keepFocus = this.ring.contains(document.activeElement);
    this.names = names;
    this.sides = [names];
    this.groups = [];
    this.points = new Map([...this.points].filter(([name]) => names.includes(name)));
    this.ring.replaceChildren();
    this.lines.replaceChildren();
    this.marks.replaceChildren();
    this.members = new Map(names.map((name) => [name, new MemberGlyph(this.ring, name)]));
    this.links = names.flatMap((a, i) =>
      names.slice(i + 1).map((b) => ({ glyph: new LinkGlyph(this.lines, this.marks, a, b), a, b })),
    );
    this.rove(names.includes(this.focused) ? this.focused : (names[0] ?? ""));
    if (keepFocus) {
      this.focusMember();
    }
    this.placed = null;
    this.resize();
  }

  private resize(): void {
    const { clientWidth, clientHeight } = this.size;
    if (clientWidth === 0 || clientHeight === 0 || this.names.length === 0) {
      this.tiled.value = false; // the page may be showing the compact diagram, which has the same tiles
      return;
    }
    set(this.root, { viewBox: `0 0 ${clientWidth} ${clientHeight}`, ...(this.frame === undefined ? { width: clientWidth, height: clientHeight } : {}) });
    this.arrange(this.placed !== null && this.placed.width === clientWidth && this.placed.height === clientHeight);
  }

  /** arrange finds everybody's place, and lets them drift there or puts them there. */
  private arrange(drifting: boolean): void {
    const { clientWidth, clientHeight } = this.size;
    const machines = this.frame === undefined ? [...this.lab.state.machines.values()] : [];
    const { groups } = this;
    const sites = groups.length > 0 ? [...this.lab.state.sites.values()] : [];
    const unit = machines.length + groups.length > 0 ? parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 : 1;
    const racked = machines.length > 0 ? racks(machines, this.sides.flat(), clientWidth, clientHeight, this.waits ? FOOT * unit : 0, unit, sites) : null;
    const sited = groups.length > 0 ? (racked ?? framed(groups, clientWidth, clientHeight, unit)) : null;
    const placed = racked ?? sited ?? layout(this.sides.map((side) => side.length), clientWidth, clientHeight, this.frame !== undefined);
    this.placed = placed;
    this.unit = unit;
    const legible = racked !== null || this.names.every((name) => isLegible(name, placed.scale));
    const shown = clientWidth > 0 && clientHeight > 0;
    this.tiled.value = shown && this.frame === undefined && !(placed.fits && legible);
    this.root.classList.toggle("is-tiled", this.tiled.value);
    this.sited.value = sited === null ? null : { frames: sited.frames, routes: sited.routes, unit };
    this.root.classList.toggle("has-sites", sited !== null);
    this.racked.value = racked === null ? null : { boxes: racked.boxes, wires: racked.wires, unit };
    this.root.classList.toggle("has-machines", racked !== null);
    set(this.workstation, { transform: `translate(${placed.workstation.x},${placed.workstation.y}) scale(${placed.growth})`, visibility: racked === null ? "visible" : "hidden", "data-detail": placed.detail });
    this.aim(drifting);
  }

  private aim(drifting: boolean): void {
    const { placed } = this;
    if (placed === null) {
      return;
    }
    this.targets = new Map(
      this.sides.flat().map((name, i) => {
        const at = this.groups.length > 0 ? undefined : this.moved.get(name);
        return [name, at === undefined ? (placed.members[i] as Point) : { x: at.x * placed.width, y: at.y * placed.height }];
      }),
    );
    this.drift = drifting && !motionReduced() && this.points.size > 0 ? 0 : 1;
    if (this.drift === 1) {
      this.points = new Map(this.targets);
    }
    this.put();
    this.drawnVersion = -1;
  }

  /** put draws everybody where they stand now. */
  private put(): void {
    const { placed } = this;
    if (placed === null) {
      return;
    }
    for (const [name, point] of this.targets) {
      if (!this.points.has(name)) {
        this.points.set(name, point);
      }
    }
    const scene = { ...placed, members: [...this.targets.values()] };
    [...this.targets].forEach(([name, target], index) => {
      this.members.get(name)?.place(this.points.get(name) ?? target, placed, index, widthBelow(target, scene));
    });
    for (const { glyph, a, b } of this.links) {
      const [from, to] = [this.points.get(a), this.points.get(b)];
      if (from !== undefined && to !== undefined) {
        // In a frame, three members may stand in a row or a column.
        const blocked = this.groups.length > 0 && [...this.points.values()].some((point) => isBetween(point, from, to));
        glyph.place(from, to, placed, blocked && this.racked.value === null);
      }
    }
    this.drawGrounds(placed);
    this.flights.relayout(placed);
  }

  private drawGrounds(placed: Layout): void {
    this.grounds.replaceChildren();
    const divided = this.sides.length > 1 && this.groups.length === 0;
    this.root.classList.toggle("has-sides", divided);
    if (!divided) {
      return;
    }
    this.sides.forEach((side, i) => {
      const points = side.map((name) => this.points.get(name)).filter((point) => point !== undefined);
      const [first, ...rest] = points;
      const { clusters } = this.lab.state;
      const stopped = clusters.length > 0 && !clusters.flat().includes(side[0] ?? "");
      if (first !== undefined && !stopped) {
        const d = `M${first.x.toFixed(1)},${(first.y + 14).toFixed(1)}${rest.map((point) => `L${point.x.toFixed(1)},${(point.y + 14).toFixed(1)}`).join("")}${rest.length > 1 ? "Z" : "h0.01"}`;
        svg("path", this.grounds, { class: "ground", "data-side": i % 4, d, "stroke-width": (2 * MEMBER_RADIUS * GROUND * placed.scale).toFixed(1) });
      }
    });
  }

  private draws(now: number, elapsedMs: number): void {
    const state = this.lab.state;
    if (state.names.join() !== this.names.join()) {
      this.populate(state.names);
    }
    if (this.placed === null) {
      return;
    }
    if (this.skipped) {
      this.reset();
    }
    if (this.drift < 1) {
      this.step(elapsedMs);
    }
    const fresh = this.drawnVersion < 0;
    if (state.version !== this.drawnVersion) {
      this.drawnVersion = state.version;
      this.draw(state);
    }
    this.drawMembers(state, fresh ? Infinity : Math.ceil(this.members.size / DRAWN_IN));
    for (const [name, glyph] of this.members) {
      const member = state.members.get(name);
      if (member !== undefined) {
        glyph.tick(member, now);
      }
    }
    this.flights.frame(now - this.shownNow, elapsedMs);
    this.shownNow = now;
  }

  /** step lets members drift on towards where they belong: fast first, then slower. */
  private step(elapsedMs: number): void {
    this.drift = Math.min(1, this.drift + elapsedMs / DRIFT_MS);
    const part = this.drift === 1 ? 1 : 1 - (1 - 0.22) ** (elapsedMs / 16);
    for (const [name, target] of this.targets) {
      const at = this.points.get(name) ?? target;
      this.points.set(name, { x: at.x + (target.x - at.x) * part, y: at.y + (target.y - at.y) * part });
    }
    this.put();
    if (this.drift === 1) {
      this.drawnVersion = -1; // the links' marks and labels must follow, even if the simulation is paused
    }
  }

  private draw(state: State): void {
    const groups = state.sites.size > 0 && this.frame === undefined ? bySite(state, state.names) : [];
    const sides = groups.length > 0 ? groups.map(({ names }) => names) : groupsOf(state);
    const waits = waiting(state).length > 0;
    const roles = Array.from(state.machines.values(), ({ name, role }) => role + siteOf(state, name)).join();
    if (this.frame === undefined && (roles !== this.roles || state.machines.size !== (this.racked.value?.boxes.length ?? 0) || waits !== this.waits)) {
      this.waits = waits;
      this.roles = roles;
      this.arrange(false);
      this.drawnVersion = state.version;
    }
    const regrouped = JSON.stringify(groups) !== JSON.stringify(this.groups);
    if (regrouped || sides.join("|") !== this.sides.join("|") || state.clusters.length !== this.clusters) {
      this.groups = groups;
      this.clusters = state.clusters.length;
      this.sides = sides;
      this.arrange(!regrouped); // frames do not drift
      this.drawnVersion = state.version;
    }
    let end = STRIP_CELLS;
    for (const member of state.members.values()) {
      end = Math.max(end, member.log.last);
    }
    this.logEnd = end;
    this.stale = new Set([...this.stale, ...this.members.keys()]);
    const leader = leaderOf(state)?.name ?? "";
    const sideOf = new Map(sidesOf(state).flatMap((side, i) => side.map((name) => [name, i] as const)));
    for (const { glyph, a, b } of this.links) {
      // Within a frame, nothing else shows a partition, so each cut keeps its cross.
      const together = groups.some(({ names }) => names.includes(a) && names.includes(b));
      glyph.draw(state, !together && sideOf.get(a) !== sideOf.get(b), a === leader || b === leader, this.isRouted(a, b));
    }
    this.labelLinks();
  }

  private labelLinks(): void {
    const { placed } = this;
    const labeled = this.links.filter(({ glyph }) => glyph.text !== "");
    if (placed === null || labeled.length === 0) {
      return;
    }
    const marks = this.links.flatMap(({ glyph }) => glyph.marked ?? []);
    const obstacles = [...obstaclesIn(placed, [...this.targets.values()], this.unit), ...marks];
    const written = new Map<string, number>();
    for (const { glyph } of labeled) {
      const times = written.get(glyph.text) ?? 0;
      const room = times < MAX_EQUAL_LABELS ? glyph.findRoom(obstacles, placed) : undefined;
      glyph.writeLabel(room);
      if (room !== undefined) {
        obstacles.push(room);
        written.set(glyph.text, times + 1);
      }
    }
  }

  /** drawMembers draws those whose picture is old: all in a new picture, else a few in each frame, whoever waits longest first. */
  private drawMembers(state: State, many: number): void {
    for (const name of [...this.stale].slice(0, many)) {
      const member = state.members.get(name);
      if (member !== undefined) {
        this.members.get(name)?.draw(member, this.logEnd, state.names, agreementOf(member, state.members.values()));
      }
      this.stale.delete(name);
    }
  }

  private light(members: readonly string[]): void {
    for (const [name, glyph] of this.members) {
      glyph.group.classList.toggle("is-lit", members.includes(name));
    }
  }

  /** One member at a time is reached by Tab; the arrows move between them. */
  private rove(name: string): void {
    this.focused = name;
    for (const [other, glyph] of this.members) {
      glyph.group.setAttribute("tabindex", other === name ? "0" : "-1");
    }
  }

  private key(event: KeyboardEvent): void {
    const subject = this.subjectOf(event.target);
    const at = subject?.is === "member" ? this.names.indexOf(subject.name) : -1;
    const n = this.names.length;
    const moves: Record<string, number> = { ArrowRight: at + 1, ArrowDown: at + 1, ArrowLeft: at + n - 1, ArrowUp: at + n - 1, Home: 0, End: n - 1 };
    const to = moves[event.key];
    if (at >= 0 && to !== undefined) {
      event.preventDefault();
      this.rove(this.names[to % n] ?? "");
      this.focusMember();
    } else if (at >= 0 && (event.key === "Enter" || event.key === " " || event.key === "ContextMenu" || (event.key === "F10" && event.shiftKey))) {
      event.preventDefault();
      this.open({ is: "member", name: this.names[at] ?? "" }, new DOMRect());
    }
  }
}
