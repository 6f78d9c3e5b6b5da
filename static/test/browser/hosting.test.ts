/** Serves the output of `quorumlab site` with nginx. Each browser context is a private window. */

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, type TestContext, test } from "node:test";
import { findProgram, freePort, requires, stop, waitForServer } from "./programs.ts";
import { liveTest } from "./harness/live.ts";
import { Visit } from "./visit.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
const LESSON = "/lessons/leader-and-followers/";
const needsNginx = requires("nginx");
const visit = new Visit();
const directory = mkdtempSync(join(tmpdir(), "quorumlab-"));
const root = join(directory, "public");

before(() => execFileSync(QUORUMLAB_BIN, ["site", "--out", root]));
after(() => rmSync(directory, { recursive: true, force: true }));

/** Starts nginx on loopback with Debian's default settings for content, plus the given server directives. */
async function startNginx(t: TestContext, directives = "") {
  const nginx = findProgram("nginx") ?? "nginx";
  const types = ["/etc/nginx/mime.types", join(dirname(nginx), "../etc/nginx/mime.types")].find(existsSync);
  const prefix = mkdtempSync(join(directory, "nginx-"));
  const port = await freePort();
  writeFileSync(
    join(prefix, "nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; events {}
    http {
      ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path temp;`).join(" ")}
      log_format short '$request_method $uri $status';
      access_log access.log short;
      include "${types}";
      default_type application/octet-stream;
      sendfile on;
      gzip on;
      server {
        listen 127.0.0.1:${port};
        root "${root}";
        location / { try_files $uri $uri/ =404; }
        ${directives}
      }
    }`,
  );
  const server = spawn(nginx, ["-p", prefix, "-c", "nginx.conf", "-e", "stderr"], { stdio: ["ignore", "ignore", 2] });
  t.after(() => stop(server));
  const url = `http://127.0.0.1:${port}`;
  await waitForServer(server, url);
  return {
    url,
    stop: () => stop(server),
    /** Returns the file extension and status of each request for a lab or an image. */
    downloads(kind: "lab" | "image"): string[] {
      const pattern = new RegExp(`(?<=^GET /assets/${kind}-[\\w-]+)\\.wasm.*`, "gm");
      return [...(readFileSync(join(prefix, "access.log"), "utf8").match(pattern) ?? [])];
    },
  };
}

/** Opens a page and proves that its lab runs. A prompt alone appears before the lab has loaded. */
async function runLab(url: string): Promise<void> {
  await visit.page.goto(url);
  await visit.prompt();
  await visit.type("echo $((4200 + 42))");
  await visit.shows("4242");
}

test("no file exceeds Cloudflare's limit of 25 MiB", () => {
  for (const site of [root, "dist/site"]) {
    const files = readdirSync(site, { recursive: true, encoding: "utf8" });
    assert.ok(files.some((file) => file.endsWith(".wasm.gz")));
    const tooLarge = files.filter((file) => statSync(join(site, file)).size > 25 << 20);
    assert.deepEqual(tooLarge, []);
  }
});

liveTest("default nginx: the home page, service worker and lessons share one gzip download", needsNginx, async (t) => {
  const nginx = await startNginx(t);
  const page = await visit.open({ serviceWorkers: "allow" }, nginx.url);
  await page.goto(nginx.url);
  await visit.offlineReady();
  await runLab(nginx.url + LESSON);
  assert.deepEqual(nginx.downloads("lab"), [".wasm.gz 200"]);
  await nginx.stop();
  await runLab(`${nginx.url}/lessons/odd-and-even/`);
});

liveTest("plain HTTP without caching: pages and runbook trials share one download", needsNginx, async (t) => {
  // The rate limit makes the trials start while the lab is still downloading.
  const nginx = await startNginx(t, "add_header Cache-Control no-store; limit_rate 2m;");
  const url = nginx.url.replace("127.0.0.1", "room.test");
  const page = await visit.open({}, url);
  await page.goto(`${url}/exercises/runbook-roll/`);
  assert.equal(await page.evaluate(() => isSecureContext), false);
  await page.getByLabel("Your script").fill("lab stop m1 m2\n");
  const trial = page.waitForEvent("worker", { predicate: (w) => w.url().includes("runbook") });
  await page.getByRole("button", { name: /^Run it on \d+ seeds/ }).click();
  await trial;
  await runLab(url + LESSON);
  assert.deepEqual(nginx.downloads("lab"), [".wasm.gz 200"]);
  assert.deepEqual(new Set(nginx.downloads("image")), new Set([".wasm.gz 200"]));
});

liveTest(
  "an earlier release's lab loads from a host that adds Content-Encoding to .gz files",
  needsNginx,
  async (t) => {
    const nginx = await startNginx(t, "location ~ \\.gz$ { add_header Content-Encoding gzip; }");
    const page = await visit.open({}, nginx.url);
    await page.goto(nginx.url + readFileSync("static/test/released/9c589c7/link.txt", "utf8").trim());
    await visit.showsInput("etcdctl put name Jane");
    assert.deepEqual(new Set(nginx.downloads("lab")), new Set([".wasm.gz 200"]));
  },
);

const [, documented] = /```nginx\n(.*?)```/s.exec(readFileSync("docs/host/static-hosting.md", "utf8")) ?? [];

test("the documented nginx settings let only embedded pages be framed", needsNginx, async (t) => {
  const nginx = await startNginx(t, documented);
  const pages = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".html"));
  assert.ok(pages.some((page) => page.startsWith("embed/")));
  for (const page of [...pages, "no/such/page"]) {
    const { headers } = await fetch(`${nginx.url}/${page.replace("index.html", "")}`, { method: "HEAD" });
    assert.equal(headers.get("X-Frame-Options"), page.startsWith("embed/") ? null : "DENY", page);
  }
});

liveTest("the documented nginx settings send the lab in brotli", needsNginx, async (t) => {
  const nginx = await startNginx(t, documented);
  await visit.open({ serviceWorkers: "allow" }, nginx.url);
  await runLab(nginx.url + LESSON);
  await visit.offlineReady();
  assert.deepEqual(nginx.downloads("lab"), [".wasm.br 200"]);
});

liveTest("a brotli lab that the HTTP cache does not retain is downloaded once", needsNginx, async (t) => {
  const headers = "add_header Content-Encoding br; add_header Cache-Control no-store;";
  const nginx = await startNginx(t, `location ~ \\.br$ { ${headers} }`);
  await visit.open({}, nginx.url);
  await runLab(`${nginx.url}/lab/?members=1`);
  await runLab(`${nginx.url}/lab/?members=2`);
  assert.deepEqual(nginx.downloads("lab"), [".wasm.br 200"]);
});

liveTest("a damaged stored lab is replaced", needsNginx, async (t) => {
  const nginx = await startNginx(t, "add_header Cache-Control no-store;");
  const page = await visit.open({}, nginx.url);
  await runLab(nginx.url + LESSON);
  await page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener("success", () => resolve(request.result)));
    const database = await result(indexedDB.open("quorumlab-downloads"));
    const transaction = database.transaction("labs", "readwrite");
    const cursor = await result(transaction.objectStore("labs").openCursor());
    cursor?.update({ ...cursor.value, chunks: [cursor.value.chunks[0].slice(0, 1000)] });
    await new Promise((resolve) => transaction.addEventListener("complete", resolve));
  });
  await runLab(`${nginx.url}/lab/?members=1`);
  await runLab(`${nginx.url}/lab/?members=2`);
  assert.deepEqual(nginx.downloads("lab"), [".wasm.gz 200", ".wasm.gz 200"]);
});
