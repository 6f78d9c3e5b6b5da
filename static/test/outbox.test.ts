import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Recording } from "../src/core/recording.ts";
import type { Status } from "../src/page/class/status.ts";

Object.assign(globalThis, {
  document: { baseURI: "http://lab/", documentElement: { lang: "en", getAttribute: () => null } },
  location: { search: "?class=1&learner=ana" },
});
const { discard, enqueue, flush, retryAll, waiting } = await import("../src/page/class/outbox.ts");
const { reportAnswer } = await import("../src/page/class/answers.ts");
const { status } = await import("../src/page/class/status.ts");
test.mock.timers.enable({ apis: ["setTimeout"] });

type Sent = { path: string; learner: string | null; run: string; from: number; superseded: boolean };
let sent: Sent[] = [];

function serve(respond: (request: Sent) => Response | undefined): void {
  sent = [];
  globalThis.fetch = async (url, { body, headers } = {}) => {
    if (!body) {
      return Response.json({ items: [] });
    }
    const learner = new Headers(headers).get("X-Quorumlab-Learner");
    const request = { ...JSON.parse(String(body)), path: String(url).replace("/api/v1/class/", ""), learner };
    sent.push(request);
    return respond(request) ?? Response.json({});
  };
}

const failure = (status: number, more = {}) =>
  Response.json({ message: "", definite: status < 500, ...more }, { status });
const script = { kind: "scripts", body: { script: "true" } } as const;
const keys = () => waiting.value.map(({ key }) => key);

afterEach(() => waiting.value.map(({ id }) => discard(id)));

for (const [name, response] of Object.entries({
  "a full disk": failure(507),
  "a refusal": failure(422),
  "an expired session": failure(401),
  "a server without workshops": failure(404),
  "a proxy's limit": new Response("<html>", { status: 413 }),
  "a captive portal": new Response("<html>"),
})) {
  test(`after ${name}, the work stays and does not block other work`, async () => {
    serve(({ path }) => (path === "scripts/first" ? response : undefined));
    enqueue("first", script, "first", "ben");
    enqueue("second", script);
    await flush();
    assert.deepEqual(keys(), ["first"]);
    serve(() => undefined);
    await retryAll();
    assert.deepEqual([keys(), sent.map(({ learner }) => learner)], [[], ["ben"]]);
  });
}

test("an exam ends only after its work has arrived", async () => {
  serve(({ path }) => (path === "exam" ? undefined : failure(503)));
  enqueue("task", script);
  enqueue("exam", { kind: "exam", body: { finish: "attempt" } });
  await flush();
  assert.deepEqual(keys(), ["task", "exam"]);
  serve(() => undefined);
  await retryAll();
  assert.deepEqual(
    sent.map(({ path }) => path),
    ["scripts/task", "exam"],
  );
});

const assignElections = () => (status.value = { items: [{ key: "lesson:elections" }] } as unknown as Status);

test("the first answer in an assigned lesson waits for the server, and does not delay the end of an exam", async () => {
  serve(({ path }) => (path === "exam" ? undefined : failure(503)));
  assignElections();
  reportAnswer("elections.q1", false, 2);
  reportAnswer("elections.q1", true, 0);
  reportAnswer("watches.q1", true, 0);
  enqueue("exam", { kind: "exam", body: { finish: "attempt" } });
  await flush();
  assert.deepEqual(keys(), ["lesson:elections"]);
  serve(() => undefined);
  await retryAll();
  assert.deepEqual(sent, [
    { path: "answers/lesson:elections", learner: "ana", question: "q1", choice: 2, right: false },
  ]);
});

test("an answer to a lesson that is no longer assigned is dropped", async () => {
  serve(() => failure(404));
  assignElections();
  reportAnswer("elections.q1", false, 2);
  await flush();
  assert.deepEqual([sent.length, keys()], [1, []]);
});

for (const code of ["device", "diverged", "gap"]) {
  test(`after the conflict "${code}", the whole run is sent again`, async () => {
    const recording = { inputs: [1, 2, 3], ticks: 9 } as unknown as Recording;
    serve(({ from }) => (from > 0 ? failure(409, { code }) : undefined));
    enqueue("task", {
      kind: "work",
      body: { run: "run", have: 2, recording, passed: 0, steps: 1, hints: 0, take: false },
    });
    await flush();
    const { run, from, superseded } = sent[1] ?? {};
    assert.deepEqual([keys(), from, run === "run", superseded], [[], 0, code === "gap", code === "device"]);
  });
}
