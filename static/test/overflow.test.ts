// Which tabs of the dock move into its menu.

import assert from "node:assert/strict";
import test from "node:test";
import { fitting } from "../src/page/dock/overflow.ts";

test("tabs that do not fit leave room for a menu, and the selected one always stays", () => {
  const tabs = (selected: string, room: number) =>
    fitting(["aaa", "bb", "cccc", "d"], selected, (tab) => tab.length, room, 2);
  assert.deepEqual(tabs("aaa", 10), ["aaa", "bb", "cccc", "d"]);
  assert.deepEqual(tabs("aaa", 9), ["aaa", "bb"]);
  assert.deepEqual(tabs("cccc", 9), ["aaa", "cccc"]);
  assert.deepEqual(tabs("d", 0), ["d"]);
});
