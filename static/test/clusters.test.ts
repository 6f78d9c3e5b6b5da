// What the diagram and its text say about separate clusters and removed members.

import assert from "node:assert/strict";
import test from "node:test";
import { Chronicle } from "../src/core/chronicle.ts";
import { areApart, groupsOf } from "../src/core/clusters.ts";
import type { Event, MembershipEvent } from "../src/core/event.ts";
import { project } from "../src/core/projection.ts";
import { strings } from "../src/page/strings.ts";

const NAMES = ["m1", "m2", "m3"];

function listed(what: NonNullable<MembershipEvent["what"]>, ...members: string[]): Event {
  return { type: "membership", t: 0, what, members };
}

function after(...events: Event[]) {
  const state = project([
    { type: "world", t: 0, members: NAMES, epoch: "", addresses: {} },
    ...NAMES.map((member): Event => ({ type: "member", t: 0, member, state: "up" })),
    listed("founded", ...NAMES),
    ...events,
  ]);
  const members = [...state.members.values()];
  return { state, members, removed: members.filter(({ removed }) => removed).map(({ name }) => name) };
}

const split: Event[] = [
  listed("restored", "m1", "m3"),
  listed("restored", "m2"),
  { type: "clusters", t: 0, members: ["m1,m3", "m2"] },
];

test("separate clusters are grouped, named and announced", () => {
  const { state, members, removed } = after(...split);
  const [m1, m2, m3] = members;
  assert.deepEqual(groupsOf(state), [["m1", "m3"], ["m2"]]);
  assert.deepEqual([areApart(m1, m2), areApart(m1, m3), removed], [true, false, []]);
  assert.deepEqual(strings.summary(state), { leader: "2 separate clusters", facts: [], sides: "m1 m3 | m2" });
  assert.equal(members.map(strings.memberFaults)[1], "separate cluster 2");
  assert.equal(state.notices.map(strings.notice).at(-1), "The members form separate clusters: m1, m3; m2");
});

test("the timeline names the leader of each separate cluster", () => {
  const chronicle = new Chronicle();
  for (const [i, member] of NAMES.entries()) {
    chronicle.hear({ type: "member", t: i, member, state: "up" });
    chronicle.hear({ type: "role", t: i, member, role: "leader", term: i + 2 });
  }
  chronicle.hear({ type: "clusters", t: 5, members: ["m1,m3", "m2"] });
  chronicle.hear({ type: "clusters", t: 6 });
  assert.deepEqual(
    chronicle.reigns.slice(-3).map(({ leader }) => leader),
    ["m3", "m3, m2", "m3"],
  );
});

test("when one cluster remains, the headline counts its voters", () => {
  const { state } = after(...split, { type: "member", t: 0, member: "m2", state: "down" }, { type: "clusters", t: 0 });
  assert.deepEqual(groupsOf(state), [NAMES]);
  assert.deepEqual(strings.summary(state).facts, ["2 of 2 up, majority 2", "1 outside the cluster"]);
});

test("when separate clusters have all stopped, the headline counts every member", () => {
  const stopped = NAMES.map((member): Event => ({ type: "member", t: 0, member, state: "down" }));
  const facts = (...events: Event[]) => strings.summary(after(...events, ...stopped).state).facts;
  assert.deepEqual(facts(...NAMES.map((name) => listed("restored", name))), ["0 of 3 up"]);
  assert.deepEqual(facts(), ["0 of 3 up, majority 2"]);
  assert.deepEqual(facts(listed("removed", "m1", "m2")), ["0 of 2 up, majority 2", "1 removed"]);
});

test("a member is removed only by its own cluster, and until it is listed again", () => {
  const removal = listed("removed", "m1", "m2");
  const learner: Event = { type: "membership", t: 0, what: "added", members: ["m1", "m2"], learners: ["m3"] };
  assert.deepEqual(after(removal).members.map(strings.stateOf), ["up", "up", "removed, up"]);
  assert.deepEqual(after(removal, learner).removed, []);
  assert.deepEqual(after(removal, learner, removal).removed, ["m3"]);
  assert.deepEqual(after(...split, listed("removed", "m1")).removed, ["m3"]);
});

test("a forced start removes the stopped members, and a running one when it exits", () => {
  const down = (member: string, why: string) => ({ t: 0, type: "member", member, state: "down", why }) as const;
  const forced = [down("m2", "killed"), { ...listed("restored", "m1"), why: "forced" }] as Parameters<typeof after>;
  assert.deepEqual(after(...forced).removed, ["m2"]);
  const exit = down("m3", "the member has been permanently removed from the cluster");
  assert.deepEqual(after(...forced, exit).removed, ["m2", "m3"]);
});
