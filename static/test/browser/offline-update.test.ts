/** Updates browsers that have the offline copy of release e017a490, whose service worker knew no packs. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { liveTest } from "./harness/live.ts";
import { RewritingHost } from "./rewriting-host.ts";
import { Visit } from "./visit.ts";

const { PROVE } = process.env;
/** That release's service worker and two of its pages, with their assets. Its manifest lists only these files. */
const RELEASED = "static/test/released/e017a490/site.tar.gz";
const visit = new Visit();

/** Visits the released site. Its service worker installs only if the host does not rewrite pages yet. */
async function visitRelease(host: RewritingHost, url: string): Promise<void> {
  const page = await visit.open({ serviceWorkers: "allow" }, url);
  await page.goto(`${url}/reference/`);
  if (host.rewrites) {
    const registered = () => page.evaluate(async () => (await navigator.serviceWorker.getRegistration()) !== undefined);
    await visit.until("the installation", async () => host.sent.some(({ path }) => path === "/404.html"));
    await visit.until("its failure", async () => !(await registered()));
  } else {
    await visit.offlineReady();
  }
}

/** Requests each file of the current manifest with its hash. */
async function expectEveryFile(): Promise<void> {
  const [first = ""] = readFileSync("dist/site/sw.js", "utf8").split(";\n");
  const { files } = JSON.parse(first.replace("self.manifest=", "")) as { files: { url: string; integrity: string }[] };
  const missing = await visit.page.evaluate(async (files) => {
    const failed: string[] = [];
    for (const { url, integrity } of files) {
      await fetch(url, { integrity }).catch(() => failed.push(url));
    }
    return failed;
  }, files);
  assert.deepEqual(missing, []);
}

liveTest(
  "browsers that have visited e017a490 update, and then work offline",
  { skip: !PROVE && "`make prove ONLY=offline-update` runs it" },
  async (t) => {
    const released = mkdtempDisposableSync(join(tmpdir(), "quorumlab-"));
    t.after(() => released.remove());
    execFileSync("tar", ["-xzf", RELEASED, "-C", released.path]);
    for (const installed of [true, false]) {
      const host = new RewritingHost(released.path);
      t.after(() => host.stop());
      const url = await host.start();
      host.rewrites = !installed;
      await visitRelease(host, url);

      host.directory = "dist/site";
      host.rewrites = true;
      const { page } = visit;
      await page.reload();
      if (installed) {
        await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
        await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload" }).click()]);
      }
      await visit.offlineReady();

      host.stop();
      const lesson = await page.goto(`${url}/lessons/leader-and-followers/`);
      assert.equal(await lesson?.text(), readFileSync("dist/site/lessons/leader-and-followers/index.html", "utf8"));
      await visit.prompt();
      await visit.type("etcdctl put name offline");
      await visit.shows("OK");
      await expectEveryFile();
    }
    visit.complaints = visit.complaints.filter((text) => !/integrity|Failed to fetch|net::ERR/.test(text));
  },
);
