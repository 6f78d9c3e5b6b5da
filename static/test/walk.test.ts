/** Walkthroughs of real runs: every number and name in a step must agree with the cluster at that step. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Event } from "../src/core/event.ts";
import { History } from "../src/core/history.ts";
import { Host } from "../src/core/host.ts";
import { fold } from "../src/core/projection.ts";
import { emptyState, termAt } from "../src/core/state.ts";
import type { Fact, Step } from "../src/core/walk/step.ts";
import { latestOf, type Topic, topicsOf } from "../src/core/walk/topics.ts";
import { stepsOf } from "../src/core/walk/walk.ts";
import { text } from "../src/page/strings/walk.ts";
import { realLab } from "./labs.ts";

const SEEDS = [1, 2];

/** A cluster whose shell runs one line at a time. */
class Run {
  readonly history = new History();
  private readonly state = emptyState();
  private readonly host: Host;

  constructor(members: number, seed: number) {
    this.host = new Host(realLab().module, { members }, seed, false);
    this.untilPrompt();
  }

  get leader(): string {
    return this.state.names.find((name) => this.state.members.get(name)?.role === "leader") ?? assert.fail("no leader");
  }

  get followers(): string[] {
    return this.state.names.filter((name) => name !== this.leader);
  }

  idOf(name: string): string {
    return this.state.members.get(name)?.id ?? "";
  }

  type(...lines: string[]): void {
    for (const text of lines) {
      this.host.input({ type: "line", session: 1, text });
      this.untilPrompt();
    }
  }

  /** Checks every topic of the run, and returns the facts of the newest one of a kind. */
  walk(kind: Topic["kind"], back = 0): Fact[] {
    const topics = topicsOf(this.history, Infinity);
    const walks = topics.map((topic) => ({ topic, steps: stepsOf(this.history, topic, Infinity) }));
    for (const { topic, steps } of walks) {
      this.check(topic, steps);
    }
    const { steps } = walks.filter(({ topic }) => topic.kind === kind)[back] ?? assert.fail(`no ${kind}`);
    return steps.map(({ fact }) => fact);
  }

  private untilPrompt(): void {
    for (let prompted = false; !prompted;) {
      this.host.tick();
      for (const line of new TextDecoder().decode(this.host.drain()).split("\n").filter(Boolean)) {
        const event = JSON.parse(line) as Event;
        fold(this.state, event);
        this.history.push(event, this.state);
        prompted ||= event.type === "prompt" && this.state.ready;
      }
    }
  }

  private check(topic: Topic, steps: readonly Step[]): void {
    const story = [text.title(topic), ...steps.map(({ fact }) => text.sentence(fact))].join("\n");
    assert.ok(steps.length >= 2 && steps.length <= 32, story);
    assert.doesNotMatch(story, /undefined|NaN| {2}/);
    for (const { fact, place, arrows = [] } of steps) {
      const state = this.history.stateAt(place + 1);
      const member = (name: string) => state.members.get(name) ?? assert.fail(name);
      const holders = (index: number, term: number) =>
        state.voters.filter((name) => termAt(member(name).log, index) === term);
      const holds = (claim: boolean) => assert.ok(claim, `${text.sentence(fact)}\nis false in\n${story}`);
      holds(arrows.length === 0 || text.label(fact) !== "");
      switch (fact.kind) {
        case "granted":
          holds(fact.count <= fact.need && (fact.pre || member(fact.member).ballot?.granted.length === fact.count));
          for (const voter of fact.pre ? [] : fact.voters) {
            holds(member(voter).votedFor === fact.member && member(voter).votedTerm === fact.term);
          }
          break;
        case "won":
          holds(
            member(fact.member).role === "leader" && member(fact.member).term === fact.term && fact.count === fact.need,
          );
          break;
        case "refused":
          holds(fact.reason !== "unknown");
          break;
        case "short":
        case "uncommitted":
          holds(fact.count < fact.need);
          break;
        case "appended":
          holds(member(fact.leader).log.last >= fact.index && member(fact.leader).log.committed < fact.index);
          break;
        case "stored":
          holds(fact.count <= fact.need && holders(fact.index, member(fact.member).term).length >= fact.count);
          break;
        case "committed":
          holds(holders(fact.index, termAt(member(fact.leader).log, fact.index)).length > state.voters.length / 2);
          break;
        case "applied":
          holds(fact.members.every((name) => member(name).log.applied >= fact.index));
          break;
        case "confirmed":
        case "installed":
          holds(member(fact.member).log.last >= fact.index);
          break;
        case "rejoined":
          holds(member(fact.leader).role === "leader");
          break;
        case "caughtUp":
          holds(member(fact.member).log.applied >= fact.index && member(fact.member).role === "follower");
          break;
        case "catchingUp":
          holds(member(fact.member).log.applied < fact.index);
          break;
      }
    }
  }
}

/** Asserts that facts of these kinds occur in this order. */
function tells(facts: readonly Fact[], kinds: string): void {
  assert.match(facts.map(({ kind }) => kind).join(" "), new RegExp(`^${kinds.replaceAll(" … ", " (.* )?")}$`));
}

function factOf<Kind extends Fact["kind"]>(facts: readonly Fact[], kind: Kind): Extract<Fact, { kind: Kind }> {
  return (facts.findLast((fact) => fact.kind === kind) ?? assert.fail(`no ${kind}`)) as Extract<Fact, { kind: Kind }>;
}

const put = (member: string, key: string) => `etcdctl --endpoints=${member}:2379 put ${key} 1`;

for (const seed of SEEDS) {
  test(`the first election, writes, a killed leader and its return, with seed ${seed}`, () => {
    const run = new Run(3, seed);
    const { leader, followers } = run;
    const [follower = ""] = followers;
    run.type(put(leader, "a"), put(follower, "b"), "lab wait 200ms");
    tells(run.walk("election"), "founded timeout ask granted candidate ask granted won announce settled");
    tells(run.walk("write", 1), "request appended replicate stored committed succeeded applied");
    tells(run.walk("write"), "request forward appended replicate stored committed applied succeeded");
    run.type("lab kill leader", "lab wait 4s", put(follower, "c"));
    tells(run.walk("election"), "heartbeat leaderLost timeout … granted won announce settled");
    tells(run.walk("write"), "request … replicate absent stored committed … (succeeded|applied)");
    run.type(`lab start ${leader}`, "lab wait 2s");
    tells(run.walk("catchUp"), "back behind found entries … confirmed caughtUp");
    assert.deepEqual(
      latestOf(topicsOf(run.history, Infinity)).map(({ kind }) => kind),
      ["catchUp", "write", "election"],
    );
  });

  test(`an isolated leader loses a write and has it overwritten, with seed ${seed}`, () => {
    const run = new Run(5, seed);
    const { leader, followers } = run;
    const [ally, ...others] = followers;
    run.type(`lab partition ${leader},${ally} ${others}`, put(leader, "lost"), put(others[0] ?? "", "kept"));
    tells(run.walk("election"), "heartbeat partitioned … granted granted won announce settled");
    assert.deepEqual(factOf(run.walk("election"), "partitioned").far, others);
    tells(run.walk("campaign"), ".* timeout ask lost … short( retries)?");
    run.type("lab heal", "lab wait 2s");
    tells(run.walk("write", 1), "request appended replicate lost stored uncommitted superseded failed discarded");
    tells(run.walk("catchUp"), "healed diverged … overwritten … caughtUp");
  });
}

test("one member elects itself and commits alone", () => {
  const run = new Run(1, 1);
  run.type(put("m1", "a"));
  tells(run.walk("election"), "founded … candidate won");
  tells(run.walk("write"), "request appended committed succeeded");
});

test("nine members need five votes, and a split vote is told once", () => {
  const nine = new Run(9, 1);
  assert.deepEqual(factOf(nine.walk("election"), "won"), {
    kind: "won",
    member: nine.leader,
    term: 2,
    count: 5,
    need: 5,
    of: 9,
  });
  const run = new Run(5, 1);
  run.type("lab timeouts align", "lab latency 300ms");
  // The vote can also split after a heal. Another partition would then start a later election than the one to tell.
  run.type(
    "split() { lab until 'split_votes >= 1' --timeout $1; }",
    "until split 5s; do lab heal; lab until leader; split 0s || lab partition leader; done",
  );
  run.type("lab latency 5ms", "lab until leader", "lab wait 1s");
  tells(run.walk("election"), ".* candidate … split … won announce settled");
});

test("a stale member is refused, and a write without a quorum commits after the client has given up", () => {
  const run = new Run(3, 1);
  const { leader, followers } = run;
  const [stale, other] = followers;
  run.type(`lab kill ${stale}`, put(leader, "a"), `lab kill ${other}`, put(leader, "b"));
  tells(run.walk("write"), "request appended … absent uncommitted failed");
  tells(run.walk("campaign"), "steppedDown timeout absent short");
  assert.match(text.sentence(factOf(run.walk("campaign"), "steppedDown")), /majority/);
  run.type(put(leader, "c"));
  tells(run.walk("write"), "request leaderless failed");
  run.type(`lab timeouts ${leader} 4s`, `lab start ${stale}`, "lab wait 10s");
  assert.equal(factOf(run.walk("election"), "refused").reason, "log");
  tells(run.walk("write", 1), "request .* failed committed( applied)?( late)?");
  tells(run.walk("election"), "steppedDown … back … refused … won announce settled");
});

test("a slow follower, a transfer, a learner and a snapshot", () => {
  const run = new Run(3, 1);
  const { leader, followers } = run;
  const [slow = "", heir = ""] = followers;
  run.type(`lab disk ${slow} slow 200ms`, put(leader, "a"), "lab wait 1s", `lab disk ${slow} ok`);
  tells(run.walk("write"), "request appended replicate stored committed succeeded applied late");
  assert.ok(topicsOf(run.history, Infinity).every(({ kind }) => kind !== "catchUp"));

  const flags = "--snapshot-count=5 --snapshot-catchup-entries=2";
  run.type(`lab kill ${heir}`, `lab start ${heir} ${flags}`, "lab wait 1s");
  run.type(`etcdctl --endpoints=${leader}:2379 move-leader ${run.idOf(heir)}`, "lab wait 200ms");
  tells(run.walk("election"), "transfer candidate ask granted won announce settled");

  run.type(
    `lab kill ${slow}`,
    `for i in $(seq 15); do ${put(heir, "k")}; done`,
    "lab wait 1s",
    `lab start ${slow}`,
    "lab wait 6s",
  );
  tells(run.walk("catchUp"), "back behind found probe mismatch compacted snapshot installed … caughtUp");

  run.type(
    `etcdctl --endpoints=${heir}:2379 member add m4 --learner --peer-urls=http://10.0.0.14:2380 | grep ETCD_ > m4.env`,
  );
  run.type(
    ". ./m4.env; lab start m4 --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing",
    "lab wait 2s",
  );
  assert.equal(factOf(run.walk("catchUp"), "caughtUp").member, "m4");
  tells(run.walk("catchUp"), "back behind … caughtUp");
  run.type(`lab disk ${slow} slow 50ms`, `lab disk ${leader} slow 50ms`, put(heir, "b"));
  tells(run.walk("write"), "request appended replicate learnerStored stored committed … (succeeded|applied)");
  assert.equal(factOf(run.walk("write"), "stored").of, 3);
});

test("a member that applies its entries before it has synced them catches up, and later events change nothing", () => {
  const run = new Run(3, 2);
  const { leader, followers } = run;
  const [away = ""] = followers;
  run.type(`lab kill ${away}`, put(leader, "a"), put(leader, "b"), "lab wait 5ms", `lab start ${away}`, "lab wait 1s");
  const facts = run.walk("catchUp");
  tells(facts, "back behind found probe mismatch entries confirmed caughtUp");
  assert.ok(factOf(facts, "entries").last > factOf(facts, "behind").leaderLast);
  assert.match(text.sentence(factOf(facts, "entries")), /has grown/);
  run.type("lab partition leader", "lab wait 4s");
  assert.deepEqual(run.walk("catchUp"), facts);
});

test("a catch-up tells of every missing entry, including one that arrived during a pause", () => {
  const run = new Run(3, 1);
  const { leader } = run;
  const [other = ""] = run.followers;
  run.type(`lab pause ${leader}`, "lab wait 4s", put(other, "a"), `lab resume ${leader}`, "lab wait 1s");
  const facts = run.walk("catchUp");
  assert.equal(facts.find((fact) => fact.kind === "entries")?.first, factOf(facts, "behind").last + 1);
  assert.equal(factOf(facts, "caughtUp").index, factOf(facts, "entries").last);
});

for (const seed of SEEDS) {
  test(`after an even partition, only the deciding attempt is told in detail, with seed ${seed}`, () => {
    const run = new Run(6, seed);
    const sides = [
      ["m1", "m2", "m3"],
      ["m4", "m5", "m6"],
    ];
    const [near, far] = sides[0]?.includes(run.leader) ? sides : sides.toReversed();
    run.type(`lab partition ${near} ${far}`, put(run.leader, "a"), "lab wait 3s");
    run.type("lab heal", "lab until leader", "lab wait 1s");
    const facts = run.walk("election");
    tells(facts, "heartbeat partitioned steppedDown retries (timeout )?healed … won announce settled");
    assert.ok(facts.length <= 18 && facts.every(({ kind }) => !["ignored", "split", "short"].includes(kind)));
    assert.deepEqual(factOf(facts, "partitioned"), { kind: "partitioned", near, far });
    // Heartbeats that the partition has delayed come from a member that no longer leads, and end no campaign.
    assert.ok(topicsOf(run.history, Infinity).every(({ kind }) => kind !== "campaign"));
    tells(run.walk("write"), "request .* uncommitted failed (committed|superseded).*");
  });
}

test("sentences name the member that is down, join two entries with “and”, and state the commit rule", () => {
  assert.match(text.sentence({ kind: "lost", from: "m1", to: ["m2", "m3"], why: "down" }), /m2 and m3 are down/);
  assert.match(text.sentence({ kind: "batches", member: "m1", first: 11, last: 12 }), /entries 11 and 12/);
  assert.match(text.sentence({ kind: "committed", leader: "m1", index: 18, inherited: true }), /its own term/);
});
