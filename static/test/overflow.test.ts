// What does not fit into the dock: tabs, and the columns of a table.

import assert from "node:assert/strict";
import test from "node:test";
import { fitting } from "../src/page/dock/overflow.ts";
import { columnsBeyond, lastTable } from "../src/page/terminal/table.ts";

test("tabs that do not fit leave room for a menu, and the selected one always stays", () => {
  const tabs = (selected: string, room: number) =>
    fitting(["aaa", "bb", "cccc", "d"], selected, (tab) => tab.length, room, 2);
  assert.deepEqual(tabs("aaa", 10), ["aaa", "bb", "cccc", "d"]);
  assert.deepEqual(tabs("aaa", 9), ["aaa", "bb"]);
  assert.deepEqual(tabs("cccc", 9), ["aaa", "cccc"]);
  assert.deepEqual(tabs("d", 0), ["d"]);
});

test("a table's column is off screen once its text is cut", () => {
  const line = "+------+-----------+";
  const table = lastTable([line, "|  ID  | IS LEADER |", line, "| abcd |      true |", line].join("\n")) ?? [];
  assert.deepEqual(
    [20, 18, 17, 6, 5].map((width) => columnsBeyond(table, width)),
    [0, 0, 1, 1, 2],
  );
});
