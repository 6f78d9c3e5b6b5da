import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { StampedInput } from "../src/core/recording.ts";
import { Journal } from "../src/page/runs/journal.ts";

const updates: { run: string; from: number; inputs: StampedInput[]; tick: number; end: boolean }[] = [];
let streams = 0;
Object.assign(globalThis, {
  document: { baseURI: "http://lab/", documentElement: { lang: "en", getAttribute: () => null } },
  location: { href: "http://lab/", search: "" },
  history: { replaceState: () => undefined },
  addEventListener: () => undefined,
  removeEventListener: () => undefined,
  EventSource: class {},
  fetch: async (_url: string, { body }: RequestInit) => {
    if (body) {
      updates.push(JSON.parse(String(body)));
      return Response.json({});
    }
    return streams++ === 0 ? Response.json({ cursor: { run: "" }, state: { scene: {} } }) : Response.error();
  },
});
const { Presenter } = await import("../src/page/live/presenter.ts");

test("followers get nothing of a run with a snapshot, and stay at the end of the run before it", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval", "setTimeout"] });
  const journal = new Journal();
  const begin = (tick: number, ...inputs: StampedInput[]): void => {
    journal.hear({ type: "started", lab: "lab", world: { members: 3 }, seed: 1 });
    journal.hear({ type: "events", events: [], tick, now: 0, inputs });
  };
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 20; turn++) {
      t.mock.timers.tick(50);
      await setImmediate();
    }
  };
  const is = <T>(value: T) => ({ value });
  const nothing = (): void => undefined;
  const lab = {
    ...{ journal, state: {}, pace: { speed: is(1) }, live: is(true), playing: is(true), spotlight: is(null) },
    ...{ arriving: is(false), archive: is(null) },
    ...{ runWhileHidden: nothing, onJournal: nothing, pause: nothing, recording: nothing },
  };
  const shown: StampedInput = [5, { type: "line", session: 1, text: "lab status" }];
  begin(10, shown);
  const presenter = new Presenter(lab as never, { shown: is(1) } as never, "/live", { id: "", title: "" });
  await settle();
  const [first] = updates;
  assert.deepEqual(first?.inputs, [shown]);

  updates.length = 0;
  begin(99, [0, { type: "import", size: 6, data: btoa("secret") }], [50, { type: "line", session: 1, text: "secret" }]);
  await settle();
  assert.equal(updates.length, 0);

  await presenter.end();
  await settle();
  assert.deepEqual(
    updates.map(({ run, from, inputs, tick, end }) => ({ run, from, inputs, tick, end })),
    [{ run: first.run, from: 1, inputs: [], tick: 10, end: true }],
  );
  assert.equal(presenter.phase.value, "ended");
});
