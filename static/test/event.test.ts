/**
 * What the lab emits (lab/event/event.go) and what the page reads
 * (static/src/core/event.ts) are one list: of types, of fields and of their
 * kinds. Both sources are read as text, and some scripts of
 * wasm/testdata/recordings are run to see which fields an event really has.
 */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { decodeEvents } from "../src/core/event.ts";
import { Host, Player } from "../src/core/host.ts";
import { realLab } from "./labs.ts";
import { readScripts } from "./scripts.ts";

type Kind = "string" | "number" | "boolean" | "object";

const go = readFileSync("lab/event/event.go", "utf8");
const ts = readFileSync("static/src/core/event.ts", "utf8");

/** goTypes are the values of the constants of type Type. */
const goTypes = [...go.matchAll(/^\t\w+ +Type = "([\w-]+)"/gm)].map((match) => match[1] ?? "");

/** goFields has the kind of each field of Event, by its name in JSON. */
const goFields = new Map(
  [...structure("Event").matchAll(/^\t\w+ +([\w[\].]+) +`json:"(\w+)/gm)].map((match) => [match[2] ?? "", goKind(match[1] ?? "")]),
);

function structure(name: string): string {
  return go.slice(go.indexOf(`type ${name} struct {`)).split("\n}\n", 1)[0] ?? "";
}

function goKind(type: string): Kind {
  if (type === "bool") {
    return "boolean";
  }
  if (/^(string|Type)$/.test(type)) {
    return "string";
  }
  return /^u?int/.test(type) ? "number" : "object";
}

/** tsEvents has, of each type of event, the type of each field as it is written. */
const tsEvents = new Map(
  [...ts.matchAll(/^export interface \w+ extends Base<"([\w-]+)">(?:, .+ \{\}| \{\n([\s\S]*?)^\})/gm)].map(([, type, body]) => [
    type ?? "",
    new Map([...(body ?? "").matchAll(/^ {2}readonly (\w+)\??: (.+);$/gm)].map((match) => [match[1] ?? "", match[2] ?? ""])),
  ]),
);

/** Names that stand for texts. */
const texts = new Set([...ts.matchAll(/^(?:export )?type (\w+) =\s*\|?\s*[`"]/gm), ...ts.matchAll(/^export type (MessageKind) =/gm)].map((match) => match[1] ?? ""));

function tsKind(type: string): Kind {
  const first = type.split("|")[0]?.trim() ?? "";
  if (/^["`]/.test(first) || first === "string" || texts.has(first)) {
    return "string";
  }
  return first === "number" || first === "boolean" ? first : "object";
}

test("every type of event is known on both sides", () => {
  assert.deepEqual([...tsEvents.keys()].sort(), [...goTypes].sort());
  const union = /^export type Event =\n([\s\S]*?);$/m.exec(ts)?.[1] ?? "";
  for (const [, name, type] of ts.matchAll(/^export interface (\w+) extends Base<"([\w-]+)">/gm)) {
    assert.match(union, new RegExp(`\\b${name}\\b`), `${type}: ${name} is missing in the union Event`);
  }
});

test("every field that the page reads is one that the lab has, of the same kind", () => {
  for (const [type, fields] of tsEvents) {
    for (const [field, written] of fields) {
      assert.equal(tsKind(written), goFields.get(field), `${type}.${field}: ${written}`);
    }
  }
});

/** Short runs that have faults, a restored member, requests over HTTP, and several terminals. */
const telling = new Set(["1-disk", "3-kill-the-leader", "3-restore", "3-services", "3-typed", "5-partition"]);

test("every field that the lab sends is known to the page", () => {
  const lab = realLab();
  const seen = new Set<string>();
  for (const { recording } of readScripts(lab.sha256).filter(({ name }) => telling.has(name))) {
    const host = new Host(lab.module, recording.world, recording.seed, false);
    new Player(host, recording).run(recording.ticks, () => {
      if (host.pendingBytes > 1 << 18) {
        look(host);
      }
    });
    look(host);
  }
  function look(host: Host): void {
    for (const event of decodeEvents(host.drain())) {
      for (const field of Object.keys(event)) {
        seen.add(`${event.type}.${field}`);
      }
    }
  }
  const unknown = [...seen].filter((name) => {
    const [type = "", field = ""] = name.split(".");
    return field !== "t" && field !== "type" && !tsEvents.get(type)?.has(field);
  });
  assert.deepEqual(unknown.sort(), []);
  assert.ok(seen.size > 150, `only ${seen.size} fields were seen`);
});
