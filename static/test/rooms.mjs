// Pictures of a workshop for the manual, in docs/pictures: `make pictures`. An argument names
// another directory. The room is an example:
// server/workshop/store/example_room_test.go fills it.

import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

const { chromium } = createRequire(`${process.cwd()}/static/package.json`)("playwright-core");
const [folder] = process.argv.slice(2);
const out = folder ?? "docs/pictures";
const data = mkdtempSync(join(tmpdir(), "room-"));
const filled = spawnSync("go", ["test", "-count=1", "-run", "TestExampleRoom", "./server/workshop/store"], { stdio: "inherit", env: { ...process.env, QUORUMLAB_ROOM: data } });
if (filled.status !== 0) {
  process.exit(1);
}
const server = spawn(process.env["QUORUMLAB_BIN"] ?? "dist/quorumlab", ["serve", "--addr", "127.0.0.1:0", "--data", data], { stdio: ["ignore", "pipe", "inherit"] });
const base = await new Promise((found) => {
  let text = "";
  server.stdout.on("data", (chunk) => {
    text += chunk;
    const url = /"url":"(http:[^"]+)\/"/.exec(text)?.[1];
    if (url !== undefined) {
      found(url);
    }
  });
});
const browser = await chromium.launch({ executablePath: process.env["QUORUMLAB_CHROMIUM"] ?? "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"] });
mkdirSync(out, { recursive: true });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: "block" });
  await page.goto(`${base}/class/`);
  await page.getByLabel("Name").fill("instructor");
  await page.getByLabel("Password").fill("correct horse");
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("link", { name: "etcd for operators" }).click();
  await page.locator(".board").waitFor();
  // The example data names a placeholder lab, which the server reports as missing.
  await page.locator(".notice.is-bad").evaluate((notice) => notice.remove());
  await page.screenshot({ path: join(out, "class-board.png") });
} finally {
  await browser.close();
  server.kill("SIGTERM");
  rmSync(data, { recursive: true, force: true });
}
