/** Generates the events of a cluster in a random state: any topology, size, sites, roles and faults. */

import type { Event, MachineEvent, RoleName } from "../../src/core/event.ts";
import { MAX_MEMBERS, MAX_SITES } from "../../src/core/recording.ts";
import { Dice } from "./dice.ts";

export interface Cluster {
  readonly kind: (typeof KINDS)[number];
  readonly events: readonly Event[];
  /** The word that each member must be labeled with. */
  readonly labels: Readonly<Record<string, string>>;
  readonly sites: number;
}

interface Host {
  readonly name: string;
  /** Null in a cluster without machines. */
  readonly role: MachineEvent["what"] | null;
  readonly member: boolean;
}

const KINDS = ["ring", "ring", "named", "kubeadm", "stacked", "external", "bare", "listed"] as const;
const SITES = ["east", "west", "cloud", "dublin", "frankfurt", "a", "us-east-1a", "ap-southeast-2b", "dc9"];
const LABELS = [
  ...["leader", "follower", "follower", "candidate", "pre-candidate", "learner"],
  ...["down", "paused", "starting", "removed"],
] as const;
const PROGRAMS: Readonly<Record<MachineEvent["what"], readonly string[]>> = {
  "control-plane": ["containerd", "kubelet", "kube-apiserver", "kube-controller-manager", "kube-scheduler"],
  worker: ["containerd", "kubelet"],
  "load-balancer": ["haproxy"],
  etcd: ["etcd"],
  server: [],
};
const t = 0;

export function generateCluster(seed: number): Cluster {
  const dice = new Dice(seed);
  const kind = dice.pick(KINDS);
  const hosts = hostsOf(kind, dice);
  const members = hosts.filter(({ member }) => member).map(({ name }) => name);
  const labels = Object.fromEntries(members.map((name, i) => [name, dice.pick(i === 0 ? LABELS.slice(0, 5) : LABELS)]));
  const sites = dice.percent(50) ? [] : SITES.slice(0, dice.between(1, dice.pick([3, 3, MAX_SITES])));
  const events: Event[] = [
    { type: "world", t, members, epoch: "", addresses: {} },
    ...hosts.flatMap((host) => [...machineEvents(host, dice)]),
    ...siteEvents(sites, hosts, dice),
    ...membershipEvents(labels),
    ...members.flatMap((name) => [...memberEvents(name, labels[name] ?? "", dice)]),
    ...linkEvents(members, dice),
    { type: "ready", t: 2_000_000 },
  ];
  return { kind, events, labels, sites: sites.length };
}

function hostsOf(kind: Cluster["kind"], dice: Dice): Host[] {
  const some = (count: number, prefix: string, role: Host["role"], member: boolean): Host[] =>
    Array.from({ length: count }, (_, i) => ({ name: `${prefix}${i + 1}`, role, member }));
  const size = dice.between(1, MAX_MEMBERS);
  const balancer: Host = { name: "lb", role: "load-balancer", member: false };
  // Any worker can join as a control plane node, or run a member.
  const workers = (least: number, idle: Host["role"], joined: Host["role"]): Host[] => {
    const all = some(dice.between(least, 4), "node0", idle, false);
    const count = dice.percent(50) ? 0 : dice.between(0, all.length);
    return all.map((host, i) => (i < count ? { ...host, role: joined, member: true } : host));
  };
  switch (kind) {
    case "ring":
      return some(size, "m", null, true);
    case "named":
      return some(size, dice.pick(["etcd-", "infra", "etcd-frankfurt-"]), null, true);
    case "kubeadm":
      return [{ name: "controlplane", role: "control-plane", member: true }, ...workers(1, "worker", "control-plane")];
    case "stacked":
      return [...some(3, "controlplane-", "control-plane", true), balancer, ...workers(2, "worker", "control-plane")];
    case "external":
      return [
        ...some(3, "etcd-", "etcd", true),
        ...some(2, "controlplane-", "control-plane", false),
        ...workers(1, "worker", "etcd"),
      ];
    case "bare":
      return [...some(3, "server-", "server", true), ...workers(0, "server", "etcd")];
    case "listed": {
      const stacked = dice.between(0, size);
      return [
        ...some(Math.max(1, stacked), "cp", "control-plane", stacked > 0),
        ...some(size - stacked, "etcd-", "etcd", true),
        ...(dice.percent(50) ? [balancer] : []),
        ...some(dice.between(0, 5), "worker-", "worker", false),
      ];
    }
  }
}

function* machineEvents({ name: member, role }: Host, dice: Dice): Generator<Event> {
  if (role === null) {
    return;
  }
  yield { type: "machine", t, member, what: role, state: dice.percent(10) ? "off" : "on" };
  for (const what of PROGRAMS[role]) {
    yield { type: "process", t, member, what, id: 1, state: dice.percent(15) ? "down" : "up", code: 137 };
  }
  if (role === "control-plane") {
    yield { type: "api", t, member, state: dice.percent(20) ? "down" : "up" };
  }
  if (role === "control-plane" || role === "worker") {
    const state = dice.pick(["Ready", "Ready", "Ready", "NotReady", "NotReady,SchedulingDisabled"]);
    yield { type: "object", t, what: "nodes", key: member, state };
    for (let i = dice.pick([2, 5, 7, 30]); i > 0; i--) {
      yield { type: "object", t, what: "pods", key: `shop/${member}-${i}`, state: "Running", member };
    }
  }
  if (role === "worker" && dice.percent(5)) {
    yield { type: "object", t, what: "pods", key: `shop/${member}-waiting`, state: "Pending" };
  }
}

function* siteEvents(sites: readonly string[], hosts: readonly Host[], dice: Dice): Generator<Event> {
  const homes = hosts.map(({ member }, i) => (dice.percent(member ? 95 : 30) ? sites[i % sites.length] : undefined));
  for (const [i, site] of sites.entries()) {
    const machines = hosts.filter((_, n) => homes[n] === site).map(({ name }) => name);
    yield { type: "site", t, what: site, members: machines, state: dice.percent(10) ? "off" : "on" };
    for (const to of sites.slice(i)) {
      const latencyMicros = to === site ? 500 : dice.pick([4000, 80_000, 250_000]);
      yield { type: "route", t, from: site, to, latencyMicros, state: to !== site && dice.percent(15) ? "cut" : "up" };
    }
  }
}

function* membershipEvents(labels: Cluster["labels"]): Generator<Event> {
  const learners = Object.keys(labels).filter((name) => labels[name] === "learner");
  const members = Object.keys(labels).filter((name) => labels[name] !== "learner");
  const remaining = members.filter((name) => labels[name] !== "removed");
  yield { type: "membership", t, what: "added", members, learners };
  yield { type: "membership", t, what: "removed", members: remaining, learners };
}

function* memberEvents(member: string, label: string, dice: Dice): Generator<Event> {
  const index = dice.pick([9, 649, 120_345]);
  yield { type: "append", t, member, first: 1, index, term: 2 };
  yield { type: "term", t, member, term: dice.pick([2, 17, 130]) };
  if (label === "down" || label === "removed") {
    yield { type: "member", t, member, state: "down", why: dice.pick(["killed", "stopped", "the disk is full"]) };
  } else if (label !== "starting") {
    const role = (["paused", "learner"].includes(label) ? "follower" : label) as RoleName;
    yield { type: "member", t, member, state: label === "paused" ? "paused" : "up" };
    yield { type: "role", t, member, role };
    yield { type: "commit", t, member, index };
    yield { type: "apply", t, member, index: index - dice.pick([0, 0, 3]), rev: 4, hash: "a" };
  }
  if (dice.percent(20)) {
    yield { type: "disk", t, member, fsyncMicros: 200_000, full: dice.percent(50), corrupt: dice.percent(50) };
  }
  if (dice.percent(15)) {
    yield { type: "firewall", t, member, port: 2379, state: "drop" };
  }
}

function* linkEvents(members: readonly string[], dice: Dice): Generator<Event> {
  const sides = members.map(() => dice.between(1, 3));
  const partitioned = dice.percent(30);
  const slowShare = dice.pick([0, 0, 20, 100]);
  for (const [i, a] of members.entries()) {
    for (const [j, b] of members.slice(0, i).entries()) {
      const cut = (partitioned && sides[i] !== sides[j]) || dice.percent(5);
      const slow = dice.percent(slowShare) ? { latencyMicros: 200_000, lossPermille: dice.pick([0, 200]) } : null;
      if (cut || slow !== null) {
        yield { type: "link", t, from: a, to: b, state: cut ? "cut" : "up", ...slow };
        yield { type: "link", t, from: b, to: a, state: cut ? "cut" : "up", ...slow };
      }
    }
  }
}
