import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import test from "node:test";
import { findChromium, findHeadlessShell } from "./find-chromium.mjs";

const { PATH } = process.env;
const json = (file: string) => JSON.parse(readFileSync(file, "utf8"));

test("both packages require Node 26, and no locked package needs a later version", () => {
  for (const directory of ["static", "server/worker"]) {
    const { "": own, ...packages } = json(`${directory}/package-lock.json`).packages;
    assert.deepEqual([json(`${directory}/package.json`).engines.node, own.engines.node], [">=26", ">=26"], directory);
    for (const [name, { engines }] of Object.entries<{ engines?: { node?: string } }>(packages)) {
      // Only the last alternative of a range, such as "^22.13 || >=24", is open-ended.
      const least = />= ?v?(\d+(\.\d+)?)[^|]*$/.exec(engines?.node ?? "")?.[1] ?? 0;
      assert.ok(Number(least) <= 26, `${name} needs Node ${engines?.node}`);
    }
  }
});

test("an old Node is refused in one sentence", (t) => {
  const directory = mkdtempSync(join(tmpdir(), "node-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const versions = { "v8.17.0": 1, "v20.19.0": 1, "v25.9.0": 1, "v26.0.0": 0, "v27.1.0": 0, "v100.0.0": 0 };
  for (const [version, expected] of Object.entries(versions)) {
    writeFileSync(join(directory, "node"), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
    const { status, stderr } = spawnSync(".ci/check-node", { env: { PATH: directory + delimiter + PATH } });
    assert.equal(status, expected, version);
    assert.equal(String(stderr).includes(`26 or later with npm, but this is ${version}.`), expected === 1, version);
  }
});

test("an old Go is refused in one sentence", (t) => {
  const directory = mkdtempSync(join(tmpdir(), "go-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const go = join(directory, "go");
  for (const [version, expected] of Object.entries({ "go1.9": 1, "go1.26.8": 1, "go1.27.0": 0, "go1.28rc1": 0 })) {
    writeFileSync(go, `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
    const { status, stderr } = spawnSync(".ci/check-go", [go]);
    assert.equal(status, expected, version);
    assert.equal(String(stderr).includes(`Go 1.27 or later, but this is ${version}.`), expected === 1, version);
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
