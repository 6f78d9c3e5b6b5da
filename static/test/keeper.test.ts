// How a page keeps its run, and finds it again: with a Worker and a browser's storage that are played by hand.

import assert from "node:assert/strict";
import test, { mock } from "node:test";
import type { Reply } from "../src/core/protocol.ts";
import type { StampedInput } from "../src/core/recording.ts";
import { Labs } from "../src/page/labs.ts";

class Shelf {
  readonly texts = new Map<string, string>();
  limit = Infinity;
  get length(): number {
    return this.texts.size;
  }
  key(i: number): string | null {
    return [...this.texts.keys()][i] ?? null;
  }
  getItem(name: string): string | null {
    return this.texts.get(name) ?? null;
  }
  setItem(name: string, text: string): void {
    if (text.length > this.limit) {
      throw new Error("full");
    }
    this.texts.set(name, text);
  }
  removeItem(name: string): void {
    this.texts.delete(name);
  }
}

// What of a page a Lab and its Keeper ask for.
const heard = new Map<string, () => void>();
const addresses: string[] = [];
Object.assign(globalThis, {
  document: { addEventListener: () => undefined, hidden: false },
  requestAnimationFrame: () => 0,
  addEventListener: (type: string, act: () => void) => heard.set(type, act),
  location: { href: "https://lab.example/lab/#run=1.x" },
  history: { state: null, replaceState: (_: unknown, __: string, address: URL) => addresses.push(address.href) },
});
mock.method(performance, "now", () => 0); // or a slow save would delay the next one
const { Lab } = await import("../src/page/lab.ts");
const { Keeper } = await import("../src/page/runs/keeper.ts");
const { editId, eraseDrafts } = await import("../src/page/runs/drafts.ts");

const source = { url: "/lab.wasm", sha256: "ab".repeat(32), bytes: 1 };
const line = (tick: number, text: string): StampedInput => [tick, { type: "line", session: 1, text }];

/** A page of the sandbox in a tab that has kept so much. */
function page(local: Shelf, session: Shelf) {
  Object.assign(globalThis, { localStorage: local, sessionStorage: session });
  let say: (reply: Reply) => void = () => undefined;
  const lab = new Lab({ send: () => undefined, listen: (reply) => (say = reply) }, new Labs(source));
  const keeper = new Keeper(lab, "sandbox");
  const pass = (tick: number, ...inputs: StampedInput[]): void => say({ type: "events", events: [], tick, now: tick * 10_000, ...(inputs.length > 0 && { inputs }) });
  const stand = (tick: number, ...inputs: StampedInput[]): void => {
    say({ type: "started", lab: source.sha256, world: { members: 3 }, seed: 1 });
    pass(tick, ...inputs);
    say({ type: "ready", tick, now: tick * 10_000 });
    say({ type: "status", phase: "paused", tick, now: tick * 10_000, speed: 0, actual: 0, behind: false, ahead: 0, memoryBytes: 0 });
  };
  const begin = (): void => {
    lab.runs.start({ world: { members: 3 }, seed: 1 });
    stand(90);
  };
  return { lab, keeper, pass, stand, begin };
}

const linesOf = (found: ReturnType<InstanceType<typeof Keeper>["latest"]>): string[] | null =>
  found === null ? null : found.kept.run.recording.inputs.map(([, input]) => ("text" in input ? input.text : input.type));

test("what enters is kept at once; a world in which nothing was done is not", () => {
  const [local, session] = [new Shelf(), new Shelf()];
  const first = page(local, session);
  first.begin();
  first.pass(200);
  assert.equal(local.length, 0);
  first.pass(210, line(205, "ls"));
  assert.deepEqual(linesOf(page(local, session).keeper.latest()), ["ls"]);
});

test("an input from before the first prompt is saved without delay, although another run was just saved", () => {
  const { lab, keeper, begin, pass, stand } = page(new Shelf(), new Shelf());
  begin();
  pass(210, line(205, "first"));
  keeper.moveTo("next");
  lab.runs.start({ world: { members: 3 }, seed: 1 });
  stand(90, line(0, "second"));
  pass(91);
  assert.deepEqual(linesOf(keeper.find("next")), ["second"]);
});

test("a run that came back is kept under one entry, and the page that closes keeps its last moment and the line half typed", () => {
  const [local, session] = [new Shelf(), new Shelf()];
  const first = page(local, session);
  first.begin();
  first.pass(210, line(205, "ls"));
  const again = page(local, session);
  const found = again.keeper.latest() ?? assert.fail("nothing is found");
  again.keeper.goOn(found);
  again.lab.runs.comeBack(found.kept.run, found.kept.branches);
  heard.get("pagehide")?.(); // while it is being replayed
  again.stand(found.kept.run.recording.ticks, line(205, "ls"));
  again.keeper.draft = () => "etcdctl pu";
  again.pass(222);
  heard.get("pagehide")?.();
  assert.equal(local.length, 1);
  const { kept } = page(local, session).keeper.latest() ?? assert.fail("nothing is found");
  assert.deepEqual([kept.draft, kept.run.recording.ticks], ["etcdctl pu", 222]);
});

test("who starts over does not find the run before; another tab keeps its own", () => {
  const [local, mine, theirs] = [new Shelf(), new Shelf(), new Shelf()];
  const other = page(local, theirs);
  other.begin();
  other.pass(210, line(205, "theirs"));
  const own = page(local, mine);
  own.begin();
  own.pass(210, line(205, "mine"));
  assert.deepEqual(linesOf(page(local, theirs).keeper.latest()), ["theirs"]);
  Object.assign(globalThis, { sessionStorage: mine });
  own.begin();
  own.keeper.save();
  assert.equal(page(local, mine).keeper.choose({ returning: true }).is, "fresh");
  assert.deepEqual(linesOf(page(local, theirs).keeper.latest()), ["theirs"]);
});

test("somebody else's run is kept once one has gone on with it, and then the address is not that of theirs", () => {
  const [local, session] = [new Shelf(), new Shelf()];
  const reader = page(local, session);
  const recording = { format: 1, lab: source.sha256, world: { members: 3 }, seed: 1, inputs: [line(100, "theirs")], ticks: 150 };
  reader.keeper.look(1);
  reader.lab.runs.open(recording, null);
  reader.stand(150, line(100, "theirs"));
  reader.pass(160);
  heard.get("pagehide")?.();
  assert.deepEqual([local.length, addresses.length], [0, 0]);
  reader.pass(170, line(165, "mine"));
  assert.deepEqual(linesOf(page(local, session).keeper.latest()), ["theirs", "mine"]);
  assert.deepEqual(addresses, ["https://lab.example/lab/"]);
});

/** A page whose editor has unsaved text. */
function editing(local: Shelf, session: Shelf, text: string) {
  const opened = page(local, session);
  opened.begin();
  opened.pass(210, line(205, "vi a"));
  opened.keeper.setEditorDraft("a", text);
  opened.keeper.save();
  return opened;
}

function reloaded(local: Shelf, session: Shelf) {
  const opened = page(local, session);
  const { run, branches } = opened.keeper.latest()?.kept ?? assert.fail("nothing is found");
  opened.lab.runs.comeBack(run, branches);
  opened.stand(run.recording.ticks, ...run.recording.inputs);
  return opened;
}

test("an editor's draft survives a reload in its own tab, and is not part of the recording", () => {
  const [local, mine, theirs] = [new Shelf(), new Shelf(), new Shelf()];
  editing(local, mine, "my text");
  editing(local, theirs, "their text");
  const { keeper, lab } = reloaded(local, mine);
  assert.equal(keeper.editorDraft("a"), "my text");
  assert.doesNotMatch(JSON.stringify(lab.journal.recording()), /my text/);
  keeper.setEditorDraft("a", null);
  keeper.save();
  assert.equal(reloaded(local, mine).keeper.editorDraft("a"), undefined);
  assert.equal(reloaded(local, theirs).keeper.editorDraft("a"), "their text");
});

test("a draft does not appear in another branch, in a followed or shared run, or after starting over", () => {
  const { keeper, lab, begin } = editing(new Shelf(), new Shelf(), "text");
  const first = lab.runs.shown.value;
  lab.runs.shown.value = { id: 2, from: 1 };
  assert.equal(keeper.editorDraft("a"), undefined);
  lab.runs.shown.value = first;
  lab.following.value = { branch: () => undefined, confirm: () => undefined, controls: false };
  keeper.setEditorDraft("a", "typed into the presenter's editor");
  assert.equal(keeper.editorDraft("a"), undefined);
  lab.following.value = null;
  assert.equal(keeper.editorDraft("a"), "text");
  keeper.look(1);
  assert.equal(keeper.editorDraft("a"), undefined);
  keeper.moveTo("sandbox");
  keeper.save();
  begin();
  assert.equal(keeper.editorDraft("a"), undefined);
});

test("an edit's ID depends on the run before it, the terminal and the file, but not on later input", () => {
  const run = { format: 1, lab: source.sha256, world: { members: 3 }, seed: 1, inputs: [line(100, "vi a")], ticks: 150 };
  const file = { since: 1_020_000, name: "vi", path: "/a", text: "", error: "" };
  const id = editId(run, 1, file);
  assert.equal(editId({ ...run, inputs: [...run.inputs, line(200, "ls")], ticks: 300 }, 1, { ...file, text: "saved" }), id);
  const others = [editId({ ...run, seed: 2 }, 1, file), editId({ ...run, inputs: [line(100, "vim a")] }, 1, file)];
  assert.equal(new Set([id, ...others, editId(run, 2, file), editId(run, 1, { ...file, path: "/b" })]).size, 5);
});

test("a draft that does not fit is reported, and does not cost the run", () => {
  const [local, session] = [new Shelf(), new Shelf()];
  local.limit = 1000;
  const { keeper, pass } = editing(local, session, "x".repeat(1000));
  pass(220, line(215, "ls"));
  assert.deepEqual([keeper.save(), keeper.editorDraft("a")?.length], [false, 1000]);
  assert.deepEqual(linesOf(page(local, session).keeper.latest()), ["vi a", "ls"]);
});

test("erased drafts are gone, also from a page that is still open, and their runs stay", () => {
  const [local, session] = [new Shelf(), new Shelf()];
  const { keeper } = editing(local, session, "secret");
  eraseDrafts();
  assert.doesNotMatch([...local.texts.values()].join(), /secret/);
  keeper.save();
  assert.doesNotMatch([...local.texts.values()].join(), /secret/);
  assert.deepEqual(linesOf(page(local, session).keeper.latest()), ["vi a"]);
});
