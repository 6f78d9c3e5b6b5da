// The Worker in real workerd, as wrangler runs it: the site's files by the
// platform, the rest by our Go program. `make worker` comes before.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { buffer } from "node:stream/consumers";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync, gunzipSync } from "node:zlib";

const here = fileURLToPath(new URL("..", import.meta.url));
const list = JSON.parse(readFileSync(new URL("../../site/dist/site.json", import.meta.url), "utf8"));
const startMs = 60_000;

let wrangler;
let origin;

before(async () => {
  wrangler = spawn(process.execPath, ["node_modules/wrangler/bin/wrangler.js", "dev", "--ip", "127.0.0.1", "--port", "0", "--inspector-port", "0"], {
    cwd: here,
    env: {
      ...process.env,
      CI: "true",
      NO_COLOR: "1",
      CLOUDFLARE_CF_FETCH_ENABLED: "false",
      WRANGLER_SEND_METRICS: "false",
      WRANGLER_SEND_ERROR_REPORTS: "false",
      WRANGLER_LOG_SANITIZE: "true",
    },
    stdio: ["ignore", "pipe", "pipe"],
  });
  origin = await ready(wrangler);
});

after(async () => {
  if (wrangler?.exitCode === null) {
    const gone = new Promise((resolve) => wrangler.once("exit", resolve));
    wrangler.kill("SIGTERM");
    await gone;
  }
});

/** ready waits until wrangler says where it listens. */
function ready(child) {
  return new Promise((resolve, reject) => {
    let text = "";
    const late = setTimeout(() => reject(new Error(`wrangler was not ready after ${startMs} ms:\n${text}`)), startMs);
    const read = (chunk) => {
      text += chunk;
      const match = /Ready on (http:\/\/127\.0\.0\.1:\d+)/.exec(text);
      if (match) {
        clearTimeout(late);
        resolve(match[1]);
      }
    };
    child.stdout.on("data", read);
    child.stderr.on("data", read);
    child.once("exit", (code) => reject(new Error(`wrangler ended with ${code}:\n${text}`)));
  });
}

/**
 * Downloads a large file on a connection of its own, and decodes it afterwards. fetch stops reading while it decodes,
 * and on a busy machine the server then closes the connection as idle before its last bytes are read.
 */
async function download(url, accepts) {
  const options = { agent: false, headers: { "accept-encoding": accepts } };
  const response = await new Promise((resolve, reject) => get(url, options, resolve).on("error", reject));
  const body = await buffer(response);
  const decode = { br: brotliDecompressSync, gzip: gunzipSync }[response.headers["content-encoding"]];
  return { headers: response.headers, body: decode?.(body) ?? body };
}

function secure(response, what, frame = "DENY") {
  assert.match(response.headers.get("content-security-policy") ?? "", /default-src 'none'.*'wasm-unsafe-eval'/, what);
  assert.equal(response.headers.get("x-content-type-options"), "nosniff", what);
  assert.equal(response.headers.get("referrer-policy"), "same-origin", what);
  assert.equal(response.headers.get("x-frame-options"), frame, what);
}

test("the home page", async () => {
  const response = await fetch(`${origin}/`);
  assert.equal(response.status, 200);
  assert.match(response.headers.get("content-type"), /^text\/html/);
  assert.match(await response.text(), /Quorum Lab/);
  secure(response, "/");
});

test("only embedded pages can be framed", async () => {
  for (const { path } of list.files.filter((file) => file.path.endsWith(".html"))) {
    const response = await fetch(origin + path, { method: "HEAD" });
    secure(response, path, path.startsWith("/embed/") ? null : "DENY");
  }
});

test("a lesson", async () => {
  const lesson = list.files.find((file) => file.path.startsWith("/lessons/"));
  const response = await fetch(origin + lesson.path.replace("index.html", ""));
  assert.equal(response.status, 200);
  const text = await response.text();
  assert.match(text, /data-run/);
  assert.ok(text.includes(list.lab.path));
  secure(response, lesson.path);
});

for (const accepts of ["br", "gzip", "identity"]) {
  test(`lab.wasm is whole and kept for ever, for who reads ${accepts}`, async () => {
    const { headers, body: wasm } = await download(origin + list.lab.path, accepts);
    assert.equal(headers["content-type"], "application/wasm");
    assert.equal(headers["content-encoding"] ?? "identity", accepts);
    assert.match(headers["cache-control"], /max-age=31536000, immutable/);
    assert.equal(createHash("sha256").update(wasm).digest("hex"), list.lab.sha256);
  });
}

test("the lab is available in brotli, and a HEAD request says so", async () => {
  const url = `${origin}${list.lab.path}.br`;
  const headers = { "accept-encoding": "br" }; // wrangler dev re-encodes to the first encoding in this list.
  assert.equal((await fetch(url, { method: "HEAD", headers })).headers.get("content-encoding"), "br");
  const { body: wasm } = await download(url, "br");
  assert.equal(createHash("sha256").update(wasm).digest("hex"), list.lab.sha256);
});

test("the lab and the images are available as .gz files", async () => {
  for (const { path, sha256 } of [list.lab, list.files.find((file) => file.path.startsWith("/assets/image-"))]) {
    const wasm = gunzipSync((await download(`${origin}${path}.gz`, "identity")).body);
    assert.equal(createHash("sha256").update(wasm).digest("hex"), sha256, path);
  }
});

test("the lab's style sheet is served, although its name matches the lab's route", async () => {
  const { path } = list.files.find((file) => /^\/assets\/lab-.*\.css$/.test(file.path));
  const response = await fetch(origin + path);
  assert.equal(response.status, 200);
  assert.match(response.headers.get("content-type"), /^text\/css/);
});

test("an address without a page", async () => {
  const response = await fetch(`${origin}/none/such`);
  assert.equal(response.status, 404);
  assert.match(response.headers.get("content-type"), /^text\/html/);
  secure(response, "/none/such", null); // rules of static hosting name paths, and this is none
});

test("our program answers for its health", async () => {
  const response = await fetch(`${origin}/healthz`);
  assert.equal(response.status, 200);
  assert.equal(await response.text(), "ok\n");
  secure(response, "/healthz");
});

test("a verdict is refused with the reason", async () => {
  const response = await fetch(`${origin}/api/v1/verdicts`, { method: "POST", body: "{}", headers: { "content-type": "application/json" } });
  assert.equal(response.status, 501);
  const { code, message, definite } = await response.json();
  assert.equal(code, "not-here");
  assert.match(message, /quorumlab grade/);
  assert.equal(definite, false);
  secure(response, "/api/v1/verdicts");
});

test("an unknown part of the API", async () => {
  const response = await fetch(`${origin}/api/none`);
  assert.equal(response.status, 404);
  assert.equal((await response.json()).code, "not-found");
});
