// Which output and state each code block gets, with a real typist and a simulated shell.

import assert from "node:assert/strict";
import test from "node:test";
import type { Event } from "../src/core/event.ts";
import { type BlockProgress, linesOf, Runner } from "../src/page/course/runner.ts";
import type { Lab } from "../src/page/lab.ts";
import { Typist } from "../src/page/terminal/typist.ts";
import { wrappableParts } from "../src/page/wrapping.ts";

function terminal() {
  const entered: string[] = [];
  const session = { idle: true, editing: null as object | null };
  const runs = { retold: false, replay: { running: false } };
  const listeners = { event: (_: Event) => {}, reset: () => {} };
  const enter = (line: string): void => {
    session.idle = false;
    entered.push(line);
  };
  const typist = new Typist({ ready: () => session.idle, text: "", show() {}, type() {}, enter });
  const lab = {
    runs,
    state: { sessions: new Map([[1, session]]) },
    onEvent: (event: typeof listeners.event) => Object.assign(listeners, { event }),
    onReset: (reset: () => void) => Object.assign(listeners, { reset }),
  };
  const runner = new Runner(lab as unknown as Lab, {
    run(text, done) {
      const lines = linesOf(text).map((line) => ({ text: line, shown: false, ...(done && { done }) }));
      typist.add(...lines);
      typist.next();
      return () => typist.withdraw(lines);
    },
    cancel: () => void entered.push("^C"),
    typeLine: () => Promise.resolve(true),
    stop() {},
    focus() {},
    busy: false,
    onTyped: null,
  });
  /** Delivers one message from the Worker, after the page's pending microtasks. */
  const say = async (...events: object[]): Promise<void> => {
    await Promise.resolve();
    for (const event of events.map((one) => ({ t: 0, session: 1, ...one }) as Event)) {
      if (event.type === "prompt") {
        session.idle = true;
        typist.next();
      }
      listeners.event(event);
    }
  };
  const run = (text: string) => {
    const controller = new AbortController();
    let last: BlockProgress | undefined;
    const changed = (progress: BlockProgress): void => {
      last = progress;
    };
    void runner.run(text, { abort: controller.signal, changed });
    return { abort: () => controller.abort(), shows: () => `${last?.state} ${last?.status} ${last?.output}` };
  };
  return { entered, session, runs, listeners, say, run };
}

const COMMAND = { type: "command" };
const PROMPT = { type: "prompt" };
const prints = (text: string) => ({ type: "output", text });
const completes = (text: string, code = 0) => [COMMAND, prints(text), { type: "exit", code }, PROMPT];

test("each block gets its own output without colors, and that of its background jobs", async () => {
  const { run, say } = terminal();
  const [first, second] = [run("a\nb\n"), run("c &")];
  await say(...completes("\x1b[1;39mA\x1b[0m", 2));
  assert.deepEqual([first.shows(), second.shows()], ["running 2 A", "queued 0 "]);
  await say(...completes("B"));
  await say(...completes("C"), prints("D"), ...completes("typed"));
  assert.deepEqual([first.shows(), second.shows()], ["finished 2 AB", "finished 0 CD"]);
});

test("canceling a queued block leaves the running one alone, and interrupting drops the remaining lines", async () => {
  const { run, say, entered } = terminal();
  const [watch, queued] = [run("watch\nnever"), run("neither")];
  await say(COMMAND, prints("old"), { type: "clear" }, prints("new"));
  queued.abort();
  await say();
  assert.deepEqual([watch.shows(), queued.shows(), entered], ["running 0 new", "stopped 0 ", ["watch"]]);
  watch.abort();
  await say({ type: "exit", code: 130 }, PROMPT);
  assert.deepEqual([watch.shows(), entered], ["stopped 0 new", ["watch", "^C"]]);
});

test("a block says when it needs the terminal", async () => {
  const { run, say, session } = terminal();
  const block = run("read x; vi a");
  await say(COMMAND, { type: "read" });
  assert.equal(block.shows(), "input 0 ");
  session.editing = {};
  await say({ type: "edit" }, PROMPT);
  assert.equal(block.shows(), "editor 0 ");
  session.editing = null;
  await say({ type: "edit" }, { type: "exit" }, PROMPT);
  assert.equal(block.shows(), "finished 0 ");
});

test("a block that starts a branch ignores the replay, and a later rewind stops it", async () => {
  const { run, say, runs, listeners } = terminal();
  const block = run("sleep 9");
  await say();
  runs.retold = runs.replay.running = true;
  listeners.reset();
  await say(...completes("earlier"));
  runs.retold = runs.replay.running = false;
  await say(COMMAND, prints("own"));
  assert.equal(block.shows(), "running 0 own");
  listeners.reset();
  assert.equal(block.shows(), "stopped 0 own");
});

test("code wraps between words, and a long word only after a separator", () => {
  const text = "etcdctl put /registry/deployments/default/web --prev-kv\n  --endpoints=https://10.0.0.11:2379 a/b";
  assert.deepEqual(
    wrappableParts(text).join("|"),
    "etcdctl |put |/registry/|deployments/|default/|web |--prev-kv\n  |--endpoints=|https://|10.0.0.11:2379 |a/b",
  );
  assert.equal(wrappableParts("etcd_disk_wal_fsync_duration_seconds").length, 6);
});
