// Which run a page shows, and that no sequence of actions loses one. A scripted Worker stands in for the lab.

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import type { Reply, Request } from "../src/core/protocol.ts";
import type { Recording, StampedInput } from "../src/core/recording.ts";
import { Labs } from "../src/page/labs.ts";
import { type Address, anybody, chooseRun, listedRuns, type Visitor } from "../src/page/runs/choose.ts";
import { runsOf } from "../src/page/runs/places.ts";
import type { Found, KeptRun, Shelf } from "../src/page/runs/store.ts";
import { inMemory } from "../src/page/scorm/shelves.ts";
import { Dice, seeds } from "./diagram/dice.ts";

const { PROVE } = process.env;

let clock = 1;
Date.now = () => clock++;
performance.now = () => 0; // or a slow save would delay the next one
let onPageHide: () => void = () => undefined;
Object.assign(globalThis, {
  document: { addEventListener: () => undefined, hidden: false },
  requestAnimationFrame: () => 0,
  addEventListener: (type: string, act: () => void) => {
    onPageHide = type === "pagehide" ? act : onPageHide;
  },
});
const { Lab } = await import("../src/page/lab.ts");
const { Keeper } = await import("../src/page/runs/keeper.ts");
const { byBeginning, showing } = await import("../src/page/runs/list.tsx");

const LAB = { url: "/lab.wasm", sha256: "ab".repeat(32), bytes: 1 };
const EXERCISE = { id: "task", sha256: "cd".repeat(32) };
const PAGE = "https://lab.example/exercises/task/";
const WORLD = { members: 3 };
const ENTERED: StampedInput = [0, { type: "exercise", ...EXERCISE, spec: {} }];

function attempt(seed: number, ...lines: string[]): Recording {
  const typed = lines.map((text, i): StampedInput => [10 + i, { type: "line", session: 1, text }]);
  return { format: 1, lab: LAB.sha256, world: WORLD, seed, exercise: EXERCISE, inputs: [ENTERED, ...typed], ticks: 99 };
}

const linesOf = ({ inputs }: Recording): string[] => inputs.flatMap(([, input]) => ("text" in input ? input.text : []));
const visitorFor = (learner: string): Visitor => ({ accepts: runsOf(EXERCISE.id), learner });

/** Answers at once. A line that starts with "pass" ends the exercise. */
class ScriptedWorker {
  private run = attempt(0);
  private say: (reply: Reply) => void = () => undefined;

  listen(say: (reply: Reply) => void): void {
    this.say = say;
  }

  send(request: Request): void {
    if (request.type === "start") {
      this.run = request.recording ?? attempt(request.seed ?? 0);
      const { seed, ticks: tick, inputs } = this.run;
      const now = tick * 10_000;
      this.say({ type: "started", lab: LAB.sha256, world: WORLD, seed, exercise: EXERCISE });
      this.enter(inputs);
      this.say({ type: "ready", tick, now });
      const pace = { speed: 0, actual: 0, behind: false, ahead: 0, memoryBytes: 0 };
      this.say({ type: "status", phase: "paused", tick, now, ...pace });
    } else if (request.type === "input") {
      const input: StampedInput = [this.run.ticks + 1, request.input];
      this.run = { ...this.run, inputs: [...this.run.inputs, input], ticks: this.run.ticks + 2 };
      this.enter([input]);
    } else if (request.type === "export") {
      this.say({ type: "recording", recording: this.run } as Reply);
    }
  }

  private enter(inputs: readonly StampedInput[]): void {
    const events = inputs.flatMap(([tick, input]): Event[] => {
      const t = tick * 10_000;
      if (input.type === "exercise") {
        return [{ type: "exercise", t, what: EXERCISE.id } as Event];
      }
      return "text" in input && input.text.startsWith("pass") ? [{ type: "verdict", t, passed: true } as Event] : [];
    });
    this.say({ type: "events", events, inputs, tick: this.run.ticks, now: this.run.ticks * 10_000 });
  }
}

/** A tab with the exercise's page, which does with the keeper what page/main.ts does. */
class Tab {
  lab!: InstanceType<typeof Lab>;
  keeper!: InstanceType<typeof Keeper>;
  private readonly session = inMemory();
  private readonly location = { href: PAGE };
  private link: Recording | undefined;
  private leave: () => void = () => undefined;

  constructor(private readonly browser: { readonly local: Shelf | null; learner: string }) {}

  focus(): this {
    const replaceState = (_: unknown, __: string, address: URL): void => {
      this.location.href = address.href;
    };
    const { local } = this.browser;
    Object.assign(globalThis, {
      localStorage: local,
      sessionStorage: this.session,
      location: this.location,
      history: { replaceState },
    });
    return this;
  }

  get recording(): Recording {
    return this.lab.journal.recording() ?? assert.fail("no run is shown");
  }

  /** The runs that the learner can reach from this page. */
  get listed(): KeptRun["run"][] {
    this.keeper.list();
    const others = this.keeper.others.value.flatMap(({ kept }) => [kept.run, ...kept.branches]);
    return [...others, ...this.lab.runs.left.value, this.lab.runs.branchOf(this.recording)];
  }

  visit(link?: Recording): this {
    this.leave();
    this.link = link;
    this.location.href = link === undefined ? PAGE : `${PAGE}#run=1.x`;
    return this.load(false);
  }

  reload(): this {
    this.leave();
    return this.load(true);
  }

  /** The tab dies without a chance to save. */
  crash(): this {
    return this.load(true);
  }

  private load(returning: boolean): this {
    this.lab = new Lab(new ScriptedWorker(), new Labs(LAB));
    this.keeper = new Keeper(this.lab, "exercise:task");
    this.leave = onPageHide;
    this.keeper.startsOnArrival = true;
    this.keeper.visitor = () => visitorFor(this.browser.learner);
    if (this.link !== undefined && this.location.href.includes("#")) {
      this.receive(this.link, "link");
      return this;
    }
    const opening = this.keeper.choose({ returning });
    if (opening.is === "stored") {
      this.reopen(opening.found);
    } else {
      this.startOver();
    }
    return this;
  }

  receive(recording: Recording, from: "link" | "file"): void {
    const opening = this.keeper.choose({ link: recording, returning: false });
    this.keeper.receive(recording, from, opening.is === "link" && opening.own);
    this.lab.runs.open(recording, null);
  }

  reopen(found: Found): void {
    this.keeper.goOn(found);
    this.lab.runs.comeBack(found.kept.run, found.kept.branches);
  }

  /** With a course ID, every attempt has the same seed. */
  startOver(): void {
    this.lab.runs.start({ world: WORLD, seed: 7 });
  }

  type(text: string): void {
    this.lab.input({ type: "line", session: 1, text });
    this.lab.catchUp();
    this.keeper.save(); // as it does with the next events
  }
}

const openTab = (browser = { local: inMemory() as Shelf | null, learner: "" }): Tab => new Tab(browser).focus().visit();

test("no sequence of actions loses a line, gives credit for somebody else's, or shows another run after a reload", async () => {
  for (const seed of seeds(PROVE ? 300 : 40, PROVE)) {
    const dice = new Dice(seed);
    const browser = { local: inMemory(), learner: "ada" };
    const tabs = [openTab(browser)];
    const typed = new Map<string, string[]>([
      ["ada", []],
      ["bob", []],
    ]);
    const done: string[] = [];
    for (let step = 0; step < 40; step++) {
      const tab = dice.pick(tabs).focus();
      const type = (text: string): void => {
        tab.type(text);
        typed.get(browser.learner)?.push(text);
        const borrowed = linesOf(tab.recording).some((line) => line.startsWith("theirs"));
        assert.equal(tab.keeper.counts(tab.recording), !borrowed, `credit, seed ${seed}: ${done}`);
      };
      const staysOnReload = (reload: () => void): void => {
        const before = linesOf(tab.recording);
        reload();
        assert.deepEqual(linesOf(tab.recording), before, `the run after a reload, seed ${seed}: ${done}`);
      };
      const actions: Record<string, () => unknown> = {
        type: () => type(`line ${step}`),
        "type more": () => type(`line ${step}`),
        pass: () => type(`pass ${step}`),
        reload: () => staysOnReload(() => tab.reload()),
        crash: () => tab.crash(),
        visit: () => tab.visit(),
        "start over": () => tab.startOver(),
        branch: () => tab.lab.runs.addBranch({ ...tab.recording, inputs: tab.recording.inputs.slice(0, 2) }),
        link: () => tab.visit(attempt(7, `theirs ${step}`)),
        "own link": () => tab.visit(tab.recording),
        file: () => tab.receive(attempt(8, `theirs ${step}`), "file"),
        "second tab": () => tabs.push(openTab(browser)),
        choose: () => {
          tab.keeper.list();
          const found = dice.pick([...tab.keeper.others.value, null]);
          return found && tab.reopen(showing(found, dice.pick([found.kept.run, ...found.kept.branches]).id));
        },
        "course ID": () => {
          browser.learner = browser.learner === "ada" ? "bob" : "ada";
          tabs.forEach((one) => void one.focus().visit());
        },
      };
      const name = dice.pick(Object.keys(actions));
      done.push(`${tabs.indexOf(tab)}:${name}`);
      await actions[name]?.();

      const reachable = dice
        .pick(tabs)
        .focus()
        .listed.flatMap(({ recording }) => linesOf(recording));
      const own = [...new Set(reachable.filter((line) => !line.startsWith("theirs")))];
      assert.deepEqual(own.sort(), typed.get(browser.learner)?.sort(), `the listed runs, seed ${seed}: ${done}`);
    }
  }
});

test("an attempt that has ended stays under Runs with its time and result, beside the next one", () => {
  const tab = openTab();
  tab.type("pass");
  tab.visit().type("again");
  const summary = tab.listed.map(({ recording, result }) => [linesOf(recording), result]);
  assert.deepEqual(summary, [
    [["pass"], "passed"],
    [["again"], undefined],
  ]);
  const [first, second] = tab.reload().listed.map(({ began }) => began ?? 0);
  assert.ok(first && second && first < second, `${first}, ${second}`);
});

test("reloading a run, and opening it in other tabs, lists it once", () => {
  const browser = { local: inMemory(), learner: "" };
  const first = openTab(browser);
  first.type("one");
  first.reload().reload().type("two");
  assert.equal(browser.local.length, 1);
  openTab(browser).type("three");
  first.focus().reload();
  assert.deepEqual(
    openTab(browser).listed.map(({ recording }) => linesOf(recording)),
    [["one", "two", "three"]],
  );
});

test("a browser that stores nothing keeps the earlier attempts while the page is open", () => {
  const tab = openTab({ local: null, learner: "" });
  tab.type("first");
  tab.startOver();
  tab.type("second");
  assert.deepEqual(
    tab.listed.map(({ recording }) => linesOf(recording)),
    [["first"], ["second"]],
  );
});

test("a large file does not take the room of the learner's own runs", () => {
  const local = inMemory();
  const { setItem } = local;
  local.setItem = (name, text) => (text.length > 5000 && local.length > 0 ? assert.fail("full") : setItem(name, text));
  const tab = openTab({ local, learner: "" });
  tab.type("mine");
  tab.receive(attempt(8, "x".repeat(5000)), "file");
  tab.keeper.save();
  assert.deepEqual(linesOf(tab.visit().recording), ["mine"]);
});

function entry(name: string, recording: Recording, more: Partial<KeptRun> = {}): Found {
  return {
    name,
    kept: { saved: 1, run: { id: 1, from: 0, recording }, branches: [], draft: "", over: false, ...more },
  };
}

function chosen(address: Partial<Address>, stored: Found[], visitor = anybody): string {
  const opening = chooseRun({ returning: false, tab: null, ...address }, visitor, stored);
  return opening.is === "stored" ? opening.found.name : opening.is === "link" && opening.own ? "own link" : opening.is;
}

test("a demo runs on every visit, and a reload continues it only once its script has been typed", () => {
  const [cut, whole] = [[entry("cut", attempt(1, "a"))], [entry("whole", attempt(1, "a", "b"))]];
  const [visit, reload] = [{ scriptLines: 2 }, { scriptLines: 2, returning: true }];
  assert.deepEqual(
    [chosen(visit, cut), chosen(visit, whole), chosen(reload, cut), chosen(reload, whole)],
    ["fresh", "fresh", "fresh", "whole"],
  );
});

test("a run that an earlier release stored belongs to the course ID that has its seed", () => {
  const stored = [entry("of bob", attempt(22, "b")), entry("of ada", attempt(11, "a"))];
  const visitor = (learner: string, seed: number): Visitor => ({ ...visitorFor(learner), seed });
  assert.equal(chosen({}, stored, visitor("ada", 11)), "of ada");
  assert.equal(chosen({}, stored, visitor("eve", 33)), "fresh");
  assert.equal(listedRuns(visitorFor(""), stored).length, 2, "without an ID, none is hidden");
});

test("a link is the learner's own if they made its run, or if it is a row of a layout that they tested", () => {
  const stored = [entry("mine", attempt(1, "a", "b"))];
  const { exercise: _, ...trial } = attempt(2, "lab measure");
  assert.equal(chosen({ link: attempt(1, "a") }, stored), "own link");
  assert.equal(chosen({ link: attempt(1, "a", "b", "c") }, stored), "link", "somebody has continued it");
  assert.equal(chosen({ link: trial, measuredHere: true }, []), "own link");
  assert.equal(chosen({ link: trial }, []), "link");
  assert.equal(chosen({ link: attempt(3) }, []), "own link", "it has nobody's work");
  assert.equal(chosen({ link: attempt(2, "a"), measuredHere: true }, []), "link", "no layout has an exercise");
});

test("an attempt that nobody has typed into counts only if the course accepts its seed", () => {
  const withCourseId: Visitor = { ...visitorFor("ada"), seed: 11, isAssigned: true };
  const inWorkshop: Visitor = { ...visitorFor(""), isAssigned: true };
  assert.equal(chosen({ link: attempt(11) }, [], withCourseId), "own link");
  assert.equal(chosen({ link: attempt(22) }, [], withCourseId), "link");
  assert.equal(chosen({ link: attempt(22) }, [], inWorkshop), "link");
});

test("the runs that two tabs have continued from one keep their order, whichever was saved last", () => {
  const run = (...ticks: number[]) => {
    const typed = ticks.map((tick): StampedInput => [tick, { type: "line", session: 1, text: "ls" }]);
    return { id: 1, from: 0, began: 5, recording: { ...attempt(1), inputs: [ENTERED, ...typed] } };
  };
  const [early, late] = [run(10, 20, 90), run(10, 30)];
  assert.deepEqual([early, late].sort(byBeginning), [early, late]);
  assert.deepEqual([late, early].sort(byBeginning), [early, late]);
});
