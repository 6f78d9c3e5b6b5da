import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import test from "node:test";
import { findChromium, findHeadlessShell } from "./find-chromium.mjs";

const { PATH } = process.env;
const json = (file: string) => JSON.parse(readFileSync(file, "utf8"));
const minorOf = (range: string) => Number(/(?:>= ?|\^)20\.(\d+)/.exec(range)?.[1] ?? 0);

test("the minimum Node version is the highest that a locked package needs", () => {
  const ranges = ["static", "server/worker"].flatMap((directory) => {
    const { "": _own, ...packages } = json(`${directory}/package-lock.json`).packages;
    return Object.values<{ engines?: { node?: string } }>(packages).map(({ engines }) => engines?.node ?? "");
  });
  assert.deepEqual(
    ranges.filter((range) => Number(/^>= ?(\d+)/.exec(range)?.[1]) > 20),
    [],
  );
  assert.equal(json("static/package.json").engines.node, `>=20.${Math.max(...ranges.map(minorOf))}`);
});

test("an old Node is refused in one sentence", (t) => {
  const directory = mkdtempSync(join(tmpdir(), "node-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const versions = { "v18.20.8": 1, "v20.9.0": 1, "v20.18.3": 1, "v20.19.0": 0, "v22.1.0": 0, "v100.0.0": 0 };
  for (const [version, expected] of Object.entries(versions)) {
    writeFileSync(join(directory, "node"), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
    const { status, stderr } = spawnSync(".ci/check-node", { env: { PATH: directory + delimiter + PATH } });
    assert.equal(status, expected, version);
    assert.equal(String(stderr).includes(`20.19 or later with npm, but this is ${version}.`), expected === 1, version);
  }
});

test("Chrome is found on Linux and macOS, and a setting overrides the search", () => {
  const env = { PATH: "/opt/bin:/usr/bin", HOME: "/Users/ada" };
  const mac = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
  const shell = "/usr/bin/chromium-headless-shell";
  for (const path of ["/usr/bin/chromium", "/opt/bin/google-chrome", mac, `/Users/ada${mac}`, shell]) {
    assert.equal(
      findChromium(env, (candidate) => candidate === path),
      path,
    );
  }
  assert.equal(
    findChromium(env, () => false),
    undefined,
  );
  const chosen = { ...env, QUORUMLAB_CHROMIUM: "/mine" };
  assert.deepEqual([findChromium(chosen, () => true), findHeadlessShell(chosen, () => true)], ["/mine", undefined]);
});
