// The entry module in Node, with a stand-in for the Go program.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { test } from "node:test";

const source = `export default { fetch: () => new Response("Go has started") };`;
const program = { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
registerHooks({ resolve: (name, _context, next) => (name.endsWith("dist/worker/worker.mjs") ? program : next(name)) });
const { default: worker } = await import("../entry.mjs");

async function answer(method, path, siteStatus = 200) {
  const env = { ASSETS: { fetch: async () => new Response(null, { status: siteStatus }) } };
  const response = await worker.fetch(new Request(`http://127.0.0.1${path}`, { method }), env);
  return `${response.status} ${await response.text()}`;
}

test("health checks do not start Go", async () => {
  assert.equal(await answer("GET", "/healthz?probe=1"), "200 ok\n");
  assert.equal(await answer("HEAD", "/healthz"), "200 ok\n");
  assert.equal(await answer("GET", "/readyz"), "200 ready\n");
  assert.match(await answer("GET", "/healthz", 404), /^503/);
  assert.equal(await answer("POST", "/healthz"), "200 Go has started");
});

test("the docs use the tested wrangler, which accepts the oldest supported Node", () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
  const { version, engines } = JSON.parse(read("../package-lock.json")).packages["node_modules/wrangler"];
  const commands = read("../../../docs/host/static-hosting.md").match(/^\$ .*wrangler.*/gm);
  assert.ok(commands.length > 0);
  for (const command of commands) {
    assert.ok(command.includes(`wrangler@${version} `) || command.includes("server/worker && npm ci"), command);
  }
  const least = (range) => range.replace(">=", "");
  const ours = least(JSON.parse(read("../../../static/package.json")).engines.node);
  assert.ok(
    least(engines.node).localeCompare(ours, "en", { numeric: true }) <= 0,
    `wrangler needs Node ${engines.node}`,
  );
});
