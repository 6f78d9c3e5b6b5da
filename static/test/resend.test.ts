import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import type { Recording } from "../src/core/recording.ts";
import type { Payload } from "../src/page/class/upload.ts";

const items = new Map<string, string>();
const used = () => [...items.values()].reduce((sum, text) => sum + text.length, 0);
let quota = Infinity;

Object.assign(globalThis, {
  document: { baseURI: "http://lab/", documentElement: { lang: "en", getAttribute: () => null } },
  location: { search: "?class=1&learner=ana" },
  localStorage: {
    get length() {
      return items.size;
    },
    key: (i: number) => [...items.keys()][i] ?? null,
    getItem: (name: string) => items.get(name) ?? null,
    removeItem: (name: string) => items.delete(name),
    setItem(name: string, text: string) {
      assert.ok(used() - (items.get(name)?.length ?? 0) + text.length <= quota, "the storage is full");
      items.set(name, text);
    },
  },
});
const { copies, MAX_CHARACTERS, MAX_COPIES } = await import("../src/page/class/copies.ts");
const { enqueue, flush, hasVolatileWork, retryAll, waiting } = await import("../src/page/class/outbox.ts");
const { resendLostWork } = await import("../src/page/class/resend.ts");
const { unknownMember } = await import("../src/page/class/status.ts");
test.mock.timers.enable({ apis: ["setTimeout"] });

type Sent = { path: string; from?: number; inputs?: unknown[]; text?: string };
const server = { sent: [] as Sent[], has: new Set<string>(), erased: false, exists: true, full: false };
let issued = 0;

globalThis.fetch = async (url, { body } = {}) => {
  const { receipts, ...request } = JSON.parse(String(body ?? "{}"));
  if (!body) {
    return Response.json({ items: [] });
  }
  if (receipts) {
    const missing = receipts.filter((receipt: string) => !server.has.has(receipt));
    return server.exists
      ? Response.json({ lost: server.erased ? [] : missing, obsolete: server.erased ? missing : [] })
      : Response.json({ code: "unknown-learner", definite: true }, { status: 410 });
  }
  if (server.full) {
    return Response.json({ definite: false }, { status: 507 });
  }
  server.sent.push({ ...request, path: String(url).replace("/api/v1/class/", "") });
  server.has.add(`r${++issued}`);
  return Response.json({}, { headers: { "X-Quorumlab-Receipt": `r${issued}` } });
};

beforeEach(() => {
  items.clear();
  [quota, issued] = [Infinity, 0];
  Object.assign(server, { sent: [], has: new Set(), erased: false, exists: true, full: false });
});

const recordingOf = (...inputs: unknown[]) => ({ inputs, ticks: 9 }) as unknown as Recording;
const script = (length = 1): Payload => ({ kind: "scripts", body: { script: "x".repeat(length) } });
const draft = (text: string): Payload => ({ kind: "drafts", body: { text, edited: 1 } });
const work = (run: string, have: number, ...inputs: unknown[]): Payload => ({
  kind: "work",
  body: { run, have, recording: recordingOf(...inputs), passed: 0, steps: 1, hints: 0, take: false },
});

async function upload(key: string, payload: Payload, id?: string): Promise<void> {
  enqueue(key, payload, id);
  await flush();
}

/** Returns what the browser sends after one check. */
async function check(): Promise<Sent[]> {
  server.sent = [];
  await resendLostWork();
  await retryAll();
  return server.sent;
}

test("after a restore, the latest version of each lost upload is sent again, in order and once", async () => {
  await upload("kept", script());
  const backup = new Set(server.has);
  for (const [key, payload, id] of [
    ["task", work("run", 0, 1), "run.tab"],
    ["task", work("run", 1, 1, 2), "run.reloaded"],
    ["task", { kind: "runs", body: recordingOf(1, 2) }],
    ["book", draft("first"), "book"],
    ["book", draft("second"), "book"],
    ["book", script()],
    ["exam", { kind: "exam", body: { finish: "attempt" } }],
  ] as const) {
    enqueue(key, payload, id);
  }
  await flush();
  assert.deepEqual(await check(), []);
  server.has = backup;
  const sent = await check();
  assert.deepEqual(
    sent.map(({ path }) => path),
    ["work/task", "runs/task", "drafts/book", "scripts/book", "exam"],
  );
  assert.deepEqual([sent[0]?.from, sent[0]?.inputs, sent[2]?.text], [0, [1, 2], "second"]);
  assert.deepEqual(await check(), []);
  server.has.clear();
  assert.deepEqual(
    (await check()).map(({ path }) => path.split("/")[0]),
    ["scripts", "work", "runs", "drafts", "scripts"],
    "after a second restore, everything is sent again except the end of the exam",
  );
});

test("a lost draft does not replace a newer one that is waiting", async () => {
  await upload("book", draft("old"), "book");
  server.full = true;
  await upload("book", draft("new"), "book");
  server.full = false;
  server.has.clear();
  assert.deepEqual(
    (await check()).map(({ text }) => text),
    ["new"],
  );
});

test("the copies of erased work are deleted and not sent", async () => {
  await upload("task", work("run", 0, 1));
  Object.assign(server, { has: new Set(), erased: true });
  assert.deepEqual([await check(), copies()], [[], []]);
});

test("the copies of an unknown learner are sent once a later backup is restored", async () => {
  await upload("task", work("run", 0, 1));
  Object.assign(server, { has: new Set(), exists: false });
  assert.deepEqual([await check(), unknownMember.value], [[], true]);
  server.exists = true;
  assert.deepEqual([(await check()).length, unknownMember.value], [1, false]);
});

test("copies are bounded, and saved inputs go before submissions", async () => {
  await upload("first", script(MAX_CHARACTERS * 0.4));
  await upload("inputs", work("run", 0, "x".repeat(MAX_CHARACTERS * 0.4)));
  await upload("second", script(MAX_CHARACTERS * 0.4));
  assert.deepEqual(
    copies().map(({ key }) => key),
    ["first", "second"],
  );
  for (let i = 0; i < MAX_COPIES; i++) {
    await upload("small", script());
  }
  assert.equal(copies().length, MAX_COPIES);
});

test("in a full storage, copies give way to unsent work and displace nothing", async () => {
  items.set("quorumlab.run.lab.1", "x".repeat(3000));
  quota = 10_000;
  await upload("sent", script(4000));
  assert.equal(copies().length, 1);
  server.full = true;
  await upload("unsent", script(4000));
  assert.deepEqual([copies(), waiting.value.length, hasVolatileWork()], [[], 1, false]);
  assert.ok(items.has("quorumlab.run.lab.1"));
});
