// After random faults and membership changes, the page says of each member what `lab status` says at that instant.

import assert from "node:assert/strict";
import test from "node:test";
import { Chronicle } from "../src/core/chronicle.ts";
import { decodeEvents } from "../src/core/event.ts";
import { Host } from "../src/core/host.ts";
import { fold } from "../src/core/projection.ts";
import { emptyState, type MemberView, type State } from "../src/core/state.ts";
import { memberLabel } from "../src/page/stage/words.ts";
import { strings } from "../src/page/strings.ts";
import { Dice, seeds } from "./diagram/dice.ts";
import { realLab } from "./labs.ts";

const { PROVE } = process.env;
const STEPS = 25;
const MAX_COMMAND_TICKS = 6000;

class Run {
  readonly state = emptyState();
  readonly chronicle = new Chronicle();
  readonly typed: string[] = [];
  private readonly host: Host;

  constructor(members: number, seed: number) {
    this.host = new Host(realLab().module, { members }, seed, false);
    this.untilPrompt();
  }

  /** `printed` is called with each output, when the state has all earlier events and no later one. */
  type(text: string, printed?: (output: string) => void): void {
    this.typed.push(text);
    this.host.input({ type: "line", session: 1, text });
    this.untilPrompt(printed);
  }

  private untilPrompt(printed?: (output: string) => void): void {
    for (let tick = 0; tick < MAX_COMMAND_TICKS; tick++) {
      this.host.tick();
      const events = decodeEvents(this.host.drain());
      for (const event of events) {
        fold(this.state, event);
        this.chronicle.hear(event);
        if (event.type === "output") {
          printed?.(event.text ?? "");
        }
      }
      if (events.some(({ type }) => type === "prompt")) {
        return;
      }
    }
    assert.fail(`no prompt after:\n${this.typed.join("\n")}`);
  }
}

const address = (name: string): string => `http://10.0.0.1${name.slice(1)}`;
const idOf = (name: string): string => `$(etcdctl member list | grep ${address(name)}: | cut -d, -f1)`;

function join(name: string, flag: string): string {
  const add = `etcdctl member add ${name} --peer-urls ${address(name)}:2380 ${flag} | grep ^ETCD_ > new.env`;
  const flags = "--initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing";
  return `lab heal; lab wait 6s; ${add} && . ./new.env && lab start ${name} ${flags}`;
}

/** Returns a command line. It may fail, as a learner's does. */
function randomLine(state: State, dice: Dice): string {
  const name = dice.pick(state.names);
  const learner = state.learners[0];
  const spare = `m${state.names.length + 1}`;
  const faults = ["kill", "stop", "pause", "partition"].map((verb) => `lab ${verb} ${name}`);
  const repairs = ["lab start all", "lab resume all", "lab heal", "lab resume all; lab start all; lab heal"];
  const changes =
    learner === undefined
      ? [join(spare, "--learner"), join(spare, "--learner"), join(spare, "")]
      : [
          `etcdctl member promote ${idOf(learner)}`,
          `lab partition ${learner}; etcdctl member promote ${idOf(learner)}`,
          `lab kill ${learner}; etcdctl member promote ${idOf(learner)}`,
          `lab kill ${learner}; lab start ${learner}`,
        ];
  return dice.pick([...faults, "lab kill leader", ...repairs, ...changes, `etcdctl member remove ${idOf(name)}`]);
}

/** Returns the label that a row of `lab status` calls for. `lab status` has one word for both kinds of candidate. */
function expectedLabel(member: MemberView, state: string, role: string): RegExp {
  if (member.removed) {
    return state === "down" ? /^removed\b/ : new RegExp(`^removed, ${state}`);
  }
  return new RegExp(state === "up" ? `^(pre-)?${role}\\b` : `^${state}\\b`);
}

function compare(run: Run, status: string, seen: Set<string>): void {
  const context = `${run.typed.join("\n")}\n${status}`;
  const rows = [...status.matchAll(/^(m\d) +(up|down|paused|starting)(?: \(\w+\))? +(\S+) +(\d+) /gm)];
  assert.deepEqual(rows.map(([, name]) => name).sort(), run.state.names, context);
  for (const [, name = "", state = "", role = "", term] of rows) {
    const member = run.state.members.get(name) as MemberView;
    const expected = expectedLabel(member, state, role);
    assert.match(memberLabel(member), expected, `${name} is labeled "${memberLabel(member)}" after:\n${context}`);
    assert.match(
      strings.memberFacts(member),
      member.removed ? /^removed/ : expected,
      `the menu of ${name}:\n${context}`,
    );
    if (state === "up") {
      assert.equal(member.term, Number(term), `the term of ${name} after:\n${context}`);
    }
    seen.add(member.removed ? "removed" : state === "up" ? role : state);
  }
  if (rows.some(([, , state]) => state === "down" || state === "paused")) {
    assert.doesNotMatch(status, /no faults/, context);
  }
}

test("every member is labeled as in `lab status`, and no repair is marked as a fault", () => {
  const seen = new Set<string>();
  for (const seed of seeds(PROVE ? 40 : 4, PROVE)) {
    const dice = new Dice(seed);
    const run = new Run(dice.between(1, 5), seed);
    run.type(
      `export ETCDCTL_COMMAND_TIMEOUT=1s ETCDCTL_ENDPOINTS=${run.state.names.map((name) => `${address(name)}:2379`)}`,
    );
    for (let step = 0; step < STEPS; step++) {
      run.type(randomLine(run.state, dice));
      run.type(`lab wait ${dice.pick([10, 300, 1500, 2500])}ms`);
      run.type("lab status", (status) => compare(run, status, seen));
    }
    for (const mark of run.chronicle.marks.filter(({ kind }) => kind === "fault" || kind === "repair")) {
      assert.equal(strings.mark(mark).startsWith("Fault"), /^(kill|stop|pause|partition)/.test(mark.text), mark.text);
    }
  }
  const missing = ["leader", "follower", "candidate", "learner", "down", "paused", "removed"].filter(
    (one) => !seen.has(one),
  );
  assert.deepEqual(missing, [], "the generator no longer reaches these states");
});
