// Where machines and their members stand: inside the stage, apart, each member in its machine's box.

import assert from "node:assert/strict";
import test from "node:test";
import type { MachineView } from "../src/core/state.ts";
import { racks } from "../src/page/stage/racks.ts";
import { gridFor, labelsThatFit, roomIn } from "../src/page/stage/room.ts";

const machine = (name: string, role: MachineView["role"]): MachineView => ({ name, role, address: "", on: true, answers: null, programs: new Map() });
const planes = [1, 2, 3].map((n) => machine(`controlplane-${n}`, "control-plane"));
const etcds = [1, 2, 3].map((n) => machine(`etcd-${n}`, "etcd"));
const servers = [1, 2, 3].map((n) => machine(`server-${n}`, "server"));
const workers = [machine("lb", "load-balancer"), machine("node01", "worker"), machine("node02", "worker")];

const worlds: Readonly<Record<string, { readonly machines: readonly MachineView[]; readonly members: readonly MachineView[] }>> = {
  kubeadm: { machines: [machine("controlplane", "control-plane"), machine("node01", "worker")], members: [machine("controlplane", "control-plane")] },
  stacked: { machines: [...planes, ...workers], members: planes },
  nine: { machines: [...planes, ...workers, machine("node03", "worker"), machine("node04", "worker"), machine("node05", "worker")], members: planes },
  bare: { machines: [...servers, machine("node01", "server")], members: servers },
  external: { machines: [...etcds, ...planes.slice(0, 2), workers[1] as MachineView], members: etcds },
};

for (const [name, { machines, members }] of Object.entries(worlds)) {
  for (const [width, height] of [[370, 270], [790, 190], [768, 620], [835, 330], [1900, 900]] as const) {
    test(`${name} fits ${width} × ${height}`, () => {
      const placed = racks(machines, members.map((one) => one.name), width, height);
      assert.equal(placed.boxes.length, machines.length);
      for (const [i, box] of placed.boxes.entries()) {
        assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height, `${box.name} is outside`);
        for (const other of placed.boxes.slice(i + 1)) {
          const apart = box.x + box.width <= other.x || other.x + other.width <= box.x || box.y + box.height <= other.y || other.y + other.height <= box.y;
          assert.ok(apart, `${box.name} lies on ${other.name}`);
        }
      }
      members.forEach((member, i) => {
        const box = placed.boxes.find((one) => one.name === member.name);
        const point = placed.members[i];
        assert.ok(box && point && point.x > box.x && point.x < box.x + box.width && point.y > box.y && point.y < box.y + box.height, `${member.name} is not in its box`);
      });
    });
  }
}

test("a load balancer has a wire to the edge of each control plane, beside the boxes", () => {
  for (const width of [370, 768]) {
    const { boxes, wires } = racks(worlds["stacked"]?.machines ?? [], planes.map(({ name }) => name), width, 400);
    assert.deepEqual(wires.map(({ from, to }) => [from, to]), planes.map(({ name }) => ["lb", name]));
    for (const { to, end, path } of wires) {
      const box = boxes.find(({ name }) => name === to);
      assert.deepEqual(end, box?.port);
      assert.equal(end.x, box?.x);
      assert.doesNotMatch(path, /NaN/);
    }
  }
  assert.deepEqual(racks(worlds["kubeadm"]?.machines ?? [], ["controlplane"], 768, 400).wires, []);
});

const grids: readonly (readonly [n: number, width: number, height: number, shown: number, pitch: number, columns: number])[] = [
  [5, 200, 60, 5, 17, 11], // no larger than they need to be
  [30, 250, 60, 30, 16, 15], // another row rather than smaller ones
  [39, 250, 26, 39, 12, 20],
  [14, 62, 20, 14, 8, 7],
  [110, 62, 20, 8, 8, 4], // the rest is a number
  [3, 0, 0, 0, 8, 1],
  [0, 100, 20, 0, 17, 5],
];
for (const [n, width, height, shown, pitch, columns] of grids) {
  test(`${n} pods in ${width} × ${height}`, () => assert.deepEqual(gridFor(n, width, height), { pitch, columns, shown }));
}

test("pods stand below a name, beside it where that leaves programs a line, and alone in a strip", () => {
  const shape = (words: number, height: number): string => roomIn(words, height, "control-plane", "controlplane-1").shape;
  assert.deepEqual([shape(230, 185), shape(270, 100), shape(180, 100), shape(265, 42), shape(76, 46)], ["tall", "low", "tall", "slim", "slim"]);
});

test("on a laptop, members fill the height of their boxes and have their role and log beside them", () => {
  for (const name of ["stacked", "external", "bare"]) {
    const { machines = [], members = [] } = worlds[name] ?? {};
    const placed = racks(machines, members.map((one) => one.name), 790, 218);
    assert.equal(placed.detail, "beside", name);
    assert.ok(placed.scale >= 0.65, `${name}: ${placed.scale}`);
  }
});

test("a box without room for every program keeps the most telling ones, in their order", () => {
  const labels = [2, 2, 1, 0].map((rank, id) => ({ id, rank, width: 60 }));
  const ids = (width: number, lines: number) => labelsThatFit(labels, width, lines).map(({ id }) => id);
  assert.deepEqual([ids(240, 1), ids(120, 2), ids(239, 1), ids(150, 1), ids(59, 3)], [[0, 1, 2, 3], [0, 1, 2, 3], [0, 2, 3], [2, 3], []]);
});
