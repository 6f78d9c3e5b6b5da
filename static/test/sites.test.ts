// Sites in the page: what their events mean, where they are drawn, and how the sandbox reads them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { Chronicle } from "../src/core/chronicle.ts";
import type { Event } from "../src/core/event.ts";
import { project } from "../src/core/projection.ts";
import { checkWorld, type World } from "../src/core/recording.ts";
import { bySite, isCutOff, routesFrom } from "../src/core/sites.ts";
import type { MachineView } from "../src/core/state.ts";
import { millisField, parseMillis, parseMillisField } from "../src/core/typedsites.ts";
import { linkActions } from "../src/page/panels/actions.ts";
import { sitePresets } from "../src/page/sandbox/presets.ts";
import { errorOf, withSites } from "../src/page/sandbox/sites.ts";
import { undoLine } from "../src/page/stage/cuts.ts";
import { framed, type Rect } from "../src/page/stage/frames.ts";
import { racks } from "../src/page/stage/racks.ts";
import { siteFault } from "../src/page/strings/sites.ts";

const route = (from: string, to: string, latencyMicros: number, state: "up" | "cut" = "up"): Event => ({
  t: 0,
  type: "route",
  from,
  to,
  latencyMicros,
  state,
});
const start: Event[] = [
  { t: 0, type: "world", members: ["m1", "m2", "m3", "m4"], epoch: "2026-11-23T12:00:00Z", addresses: {} },
  { t: 0, type: "site", what: "west", members: ["m2", "m3"], state: "on" },
  { t: 0, type: "site", what: "east", members: ["m1", "m5"], state: "on" },
  route("west", "west", 500),
  route("west", "east", 80_000),
];

test("members are grouped by site, including those that join later or are in none", () => {
  const groups = (...more: Event[]) => {
    const state = project([...start, ...more]);
    return bySite(state, state.names).map(({ site, names }) => `${site}:${names}`);
  };
  assert.deepEqual(groups(), ["west:m2,m3", "east:m1", ":m4"]);
  const joined: Event = { t: 1, type: "member", member: "m5", state: "starting", addresses: { m5: "10.0.0.15" } };
  assert.deepEqual(groups(joined), ["west:m2,m3", "east:m1,m5", ":m4"]);
  assert.deepEqual(groups({ t: 1, type: "site", what: "west" }), ["east:m1", ":m2,m3,m4"]);
  assert.deepEqual(routesFrom(project([...start, { t: 1, type: "site", what: "west" }]), "east"), []);
});

test("a message is expected after its distance, and resetting a link returns to it", () => {
  const send = (id: number, to: string): Event => ({ t: 1, type: "send", id, from: "m2", to, msg: "heartbeat" });
  const state = project([...start, send(1, "m1"), send(2, "m3"), send(3, "m4")]);
  assert.deepEqual(
    [...state.messages.values()].map(({ latencyMicros }) => latencyMicros),
    [40_000, 250, 5000],
  );
  assert.ok(linkActions(state, "m1", "m2")[1]?.actions.some(({ text }) => text === "latency m1 m2 40ms"));
});

test("a site is cut off once it reaches neither another site nor a member in none", () => {
  const cutOff = (...more: Event[]) => {
    const state = project([...start, route("west", "east", 80_000, "cut"), ...more]);
    return [...state.sites.values()].filter((site) => isCutOff(state, site)).map(({ name }) => name);
  };
  const cut = (from: string, to: string): Event => ({ t: 1, type: "link", from, to, state: "cut" });
  assert.deepEqual(cutOff(), []);
  assert.deepEqual(cutOff(cut("m1", "m4"), cut("m4", "m1")), ["east"]);
});

const faults: [text: string, label: string, undo: string | null][] = [
  ["site east off", "Site east loses power", "site east on"],
  ["site east on", "Site east has power again", "site east off"],
  ["site east cut", "Site east is cut off", "site east heal"],
  ["site east west heal", "The link between east and west is repaired", "site east west cut"],
  ["site east add m1,m2", "Site east now includes m1,m2", null],
  ["site rtt 80ms", "The round trip between sites is 80ms", null],
  ["site east west rtt 4ms", "The round trip between east and west is 4ms", null],
  ["site east east rtt 1ms", "The round trip within east is 1ms", null],
];
for (const [text, label, undo] of faults) {
  test(`lab ${text} has a label, and is a fault on the timeline only if it can be undone`, () => {
    const chronicle = new Chronicle();
    chronicle.hear({ t: 1, type: "fault", verb: "site", text });
    assert.deepEqual([siteFault(text), undoLine(text), chronicle.marks.length], [label, undo, undo === null ? 0 : 1]);
  });
}

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (a: Rect, b: Rect) =>
  a.x <= b.x && a.y <= b.y && a.x + a.width >= b.x + b.width && a.y + a.height >= b.y + b.height;
const square = ({ x, y }: { x: number; y: number }, half: number): Rect => ({
  x: x - half,
  y: y - half,
  width: 2 * half,
  height: 2 * half,
});

function assertApart(all: readonly Rect[], width: number, height: number, what: string): void {
  all.forEach((one, i) => {
    assert.ok(contains({ x: 0, y: 0, width, height }, one), `${what}: ${JSON.stringify(one)} is outside`);
    assert.ok(!all.slice(0, i).some((other) => overlap(one, other)), `${what}: ${JSON.stringify(one)} overlaps`);
  });
}

/** Returns every way to divide n members into sites of at most `most`, the largest first. */
const divisions = (n: number, most = n): number[][] =>
  n === 0
    ? [[]]
    : Array.from({ length: Math.min(n, most) }, (_, i) => i + 1).flatMap((first) =>
        divisions(n - first, first).map((rest) => [first, ...rest]),
      );

// A lesson on a laptop, the sandbox, a phone and a projector.
const STAGES = [
  [790, 210],
  [820, 475],
  [390, 300],
  [1900, 900],
] as const;

for (const [width, height] of STAGES) {
  test(`one to nine members in any sites fit ${width} × ${height}`, () => {
    for (const sizes of [1, 2, 3, 4, 5, 6, 7, 8, 9]
      .flatMap((n) => divisions(n))
      .concat([
        [1, 3, 1],
        [2, 0, 1],
      ])) {
      const groups = sizes.map((size, i) => ({ site: `site-${i}`, names: Array<string>(size).fill("m") }));
      const { frames, routes, members, scale, workstation } = framed(groups, width, height);
      const labels = routes.flatMap(({ label }) => (label === null ? [] : square(label, 12)));
      assertApart([...frames, ...labels, square(workstation, 16)], width, height, sizes.join("+"));
      const bodies = members.map((member) => square(member, 42 * scale));
      assertApart(bodies, width, height, sizes.join("+"));
      assert.deepEqual(
        frames.map((frame) => bodies.filter((body) => contains(frame, body)).length),
        sizes,
      );
      assert.equal(labels.length, sizes.length <= 3 ? routes.length : 0);
    }
  });

  test(`each site of a stacked topology has its machines in one band of ${width} × ${height}`, () => {
    const roles = {
      cp1: "control-plane",
      cp2: "control-plane",
      cp3: "control-plane",
      lb: "load-balancer",
      n1: "worker",
      n2: "worker",
    } as const;
    const machines = Object.entries(roles).map(
      ([name, role]): MachineView => ({ name, role, address: "", on: true, answers: null, programs: new Map() }),
    );
    for (const layout of ["cp1 cp2 cp3", "cp1,lb cp2,n1 cp3,n2", "cp1,cp3,n1 cp2", "cp2 lb,n1,n2"]) {
      const sites = layout.split(" ").map((list, i) => ({ name: `site-${i}`, machines: list.split(","), on: true }));
      const { frames, boxes } = racks(machines, ["cp1", "cp2", "cp3"], width, height, 0, 1, sites);
      assert.equal(boxes.length, machines.length);
      assertApart(boxes, width, height, layout);
      assertApart(frames, width, height, layout);
      assert.deepEqual(
        frames.map((frame) =>
          boxes
            .filter((box) => overlap(frame, box))
            .map(({ name }) => name)
            .sort(),
        ),
        sites.map((site) => site.machines.toSorted()),
      );
    }
  });
}

test("the sandbox reads sites as the command line does", () => {
  assert.deepEqual(withSites({ members: 3 }, { site: "east=2, cloud = m2, m6", rtt: "0.5 s, cloud,cloud=4ms" }), {
    members: 6,
    sites: [
      { name: "east", machines: ["m1", "m3"] },
      { name: "cloud", machines: ["m2", "m6"] },
    ],
    roundTrips: [{ micros: 500_000 }, { between: ["cloud", "cloud"], micros: 4000 }],
  });
  for (const preset of Object.values(sitePresets)) {
    checkWorld(withSites({ members: 3 }, preset));
  }
});

test("names and times can be typed as people write them", () => {
  const times = JSON.parse(readFileSync("internal/layout/sitespec/testdata/times.json", "utf8"));
  for (const [typed, want] of Object.entries(times)) {
    assert.equal(parseMillis(typed), want ?? NaN, typed);
  }
  const site = "Zürich=1, germanywestcentral=1 US East (Ohio)=1";
  for (const rtt of ["80 ms, ZURICH,zurich=4,5 ms", "80ms zürich,Zurich=4.5ms", "80msec,zurich,zurich=4,5ms"]) {
    const world = withSites({ members: 3 }, { site, rtt });
    checkWorld(world);
    assert.equal(world.sites?.[2]?.name, "us-east-ohio");
    assert.deepEqual(world.roundTrips, [{ micros: 80_000 }, { between: ["zurich", "zurich"], micros: 4500 }], rtt);
  }
});

test("a field labeled ms takes a bare number, unless it has two readings", () => {
  assert.deepEqual(["80", " 23,4 ", "0.125", "2 s"].map(parseMillisField), [80, 23.4, 0.125, 2000]);
  assert.deepEqual(["1.200", "1,200"].map(parseMillisField), [NaN, NaN]);
  assert.equal(parseMillisField(millisField(1.234)), 1.234);
});

test("a round trip that has no effect is refused", () => {
  const unused = (site: string, rtt: string) => errorOf({ members: 3 }, { site, rtt })?.message ?? "";
  assert.match(unused("dc=3", "20ms"), /use dc,dc=20ms/);
  assert.match(unused("a=1 b=2", "20ms a,b=4ms"), /no effect/);
  assert.equal(unused("a=1 b=2", "20ms a,a=4ms"), "");
});

const stacked: World = { members: 3, topology: "stacked" };
const refused: [site: string, rtt: string, error: RegExp, world?: World][] = [
  ["east", "", /^site east: Use NAME=COUNT/],
  ["1a=1", "", /^site 1a=1: A name must be/],
  ["off=1", "", /“off” is an action/],
  ["a=1 a=2", "", /^site a=2: .* twice/],
  ["a=0", "", /from 1 to 9/],
  ["a=5 b=5", "", /^site b=5: .* at most 9 members/],
  ["a=2 b=2", "", /^site b=2: .* at most 3 members/, stacked],
  ["a=m1", "", /no machine “m1”.* controlplane-1/, stacked],
  ["a=m1 b=m1", "", /m1 is already in a site/],
  ["", "5ms", /^rtt 5ms: .* needs sites/],
  ["a=1 b=1", "80", /^rtt 80: Use a time with its unit/],
  ["a=1 b=1", "1,200ms", /^rtt 1,200ms: The comma is ambiguous/],
  ["a=1", "0.08", /^rtt 0.08: Use a time with its unit/],
  ["a=1", "a,b=1ms", /no site “b”/],
  ["a=1", "21s", /from 0.1ms to 20s/],
  ["a=1 b=1", "a,b=1ms b,a=2ms", /^rtt b,a=2ms: .* twice/],
];
for (const [site, rtt, message, world = { members: 3 }] of refused) {
  test(`the sandbox refuses "${site}" with "${rtt}"`, () => {
    const error = errorOf(world, { site, rtt });
    assert.match(`${error?.field} ${error?.message}`, message);
  });
}
