// What judges runbooks on the page, held to what porcupine says of the same histories (server/verify/prove/histories_test.go).

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { linearizable, type Operation } from "../src/core/linearizable.ts";

const put = (value: string, call: number, end: number, key = "k"): Operation => ({ kind: "put", key, value, call, end });
const get = (value: string, call: number, end: number, key = "k"): Operation => ({ kind: "get", key, value, call, end });

const cases: readonly { name: string; history: readonly Operation[]; is: string }[] = [
  { name: "nothing at all", history: [], is: "linearizable" },
  { name: "a write is read", history: [put("1", 1, 2), get("1", 3, 4)], is: "linearizable" },
  { name: "a read that begins before the write ends may see it or not", history: [put("1", 1, 9), get("", 2, 3), get("1", 4, 5)], is: "linearizable" },
  { name: "once seen, it stays seen", history: [put("1", 1, 9), get("1", 2, 3), get("", 4, 5)], is: "not" },
  { name: "an acknowledged write is lost", history: [put("1", 1, 2), put("2", 3, 4), get("1", 5, 6)], is: "not" },
  { name: "nobody wrote that", history: [get("7", 1, 2)], is: "not" },
  { name: "it was read before it was written", history: [get("1", 1, 2), put("1", 3, 4)], is: "not" },
  { name: "a write of unknown outcome may never have happened", history: [put("1", 1, Infinity), get("", 5, 6)], is: "linearizable" },
  { name: "or much later", history: [put("1", 1, Infinity), put("2", 2, 3), get("2", 4, 5), get("1", 6, 7)], is: "linearizable" },
  { name: "but not twice", history: [put("1", 1, Infinity), get("1", 2, 3), put("2", 4, 5), get("1", 6, 7)], is: "not" },
  { name: "other keys are others' business", history: [put("1", 1, 2, "a"), get("", 3, 4, "b")], is: "linearizable" },
  { name: "a value written twice cannot be told apart", history: [put("1", 1, 2), put("1", 3, 4)], is: "unjudged" },
];

for (const { name, history, is } of cases) {
  test(name, () => assert.equal(linearizable(history).is, is));
}

test("150 histories are judged as porcupine judges them", () => {
  const shared = JSON.parse(readFileSync("server/verify/prove/testdata/histories.json", "utf8")) as { linearizable: boolean; operations: { kind: "put" | "get"; value: string; call: number; end?: number }[] }[];
  const wrong = shared.filter(({ linearizable: expected, operations }) => {
    const history = operations.map((operation) => ({ ...operation, key: "k", end: operation.end ?? Infinity }));
    return (linearizable(history).is === "linearizable") !== expected;
  });
  assert.equal(shared.length, 150);
  assert.deepEqual(wrong, []);
});
