// What lives before the lab is there: the cluster of the home page, and the first seconds of a lesson.

import assert from "node:assert/strict";
import test, { after, before } from "node:test";
import { liveTest } from "./harness/live.ts";
import { withholdLab } from "./harness/stepped-worker.ts";
import { Host, holdTimer, Visit } from "./visit.ts";

const visit = new Visit();
const host = new Host("dist/site");
before(() => host.start());
after(() => host.stop());

liveTest("a press on the home page's leader makes an election, and one goes on from that very run", async () => {
  const page = await visit.open({ reducedMotion: "no-preference" }, host.url);
  await page.goto(`${host.url}/`);
  const words = page.locator("[data-words]");
  const leader = page.locator('.stage-svg .member[data-role="leader"][data-state="up"]');
  const first = await leader.getAttribute("data-member");
  assert.deepEqual(await visit.violations(), []);
  const history = page.getByText("Leaders so far");
  assert.equal(await history.isVisible(), false, "one leader is no history");
  await leader.focus();
  await page.keyboard.press("Enter");
  await words.getByText("There was no leader for").waitFor();
  const second = await leader.getAttribute("data-member");
  assert.notEqual(second, first);
  assert.deepEqual(await history.locator("i:visible").allTextContents(), [first, "", second]);
  await page.getByRole("link", { name: "Continue with this cluster" }).click();
  await page.waitForURL(`${host.url}/lab/?members=5`);
  await visit.prompt();
  await visit.showsInput(`lab kill ${first}`);
  await visit.type(`lab start ${first}; echo and on`);
  await visit.shows("and on");
});

test("a lesson's cluster lives while the lab is on its way, and says so to whoever asks for something", async () => {
  const page = await visit.open({}, host.url);
  await withholdLab(page);
  await page.goto(`${host.url}/lessons/elections/`);
  await visit.prompt();
  await page.locator('.stage-svg .member[data-role="leader"]').waitFor();
  await visit.type("echo $((40 + 2))");
  await page.getByText("This action will run once the lab has loaded.").waitFor();
});

test("with reduced motion, a progress bar without a value stands still", async () => {
  const page = await visit.open({}, host.url);
  await withholdLab(page);
  await page.goto(`${host.url}/on-call/?incident=1`);
  const bar = page.locator("progress:not([value])").first();
  assert.equal(await bar.evaluate((bar) => getComputedStyle(bar).animationIterationCount), "1");
});

/** In the page: begun is the tick that the Worker's world first tells of. */
function noteBeginning(): void {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener("message", ({ data }) => {
        if (data.type === "events") {
          document.documentElement.dataset["begun"] ??= String(data.tick);
        }
      });
    }
  };
}

/** However busy the machine is, the lab seems to arrive in no time, and the Worker waits for the image. */
const FAST_NETWORK = `${holdTimer(300)} {
  const { compileStreaming } = WebAssembly;
  performance.now = () => 0;
  WebAssembly.compileStreaming = (source) => compileStreaming(source).finally(() => delete performance.now);
}`;

liveTest("a lesson's world starts from its image, and boots where that does not come", async () => {
  const begun = async (): Promise<number> => {
    const page = await visit.open({}, host.url);
    await page.addInitScript(noteBeginning);
    await page.goto(`${host.url}/lessons/elections/`);
    await visit.prompt();
    await visit.type("echo $((40 + 2))");
    await visit.shows("42");
    return Number(await page.locator("html").getAttribute("data-begun"));
  };
  const unpatch = host.patchWorker(FAST_NETWORK);
  const restoredAt = await begun();
  unpatch();
  const [image = ""] = /\/assets\/image-5-[^"]+\.wasm/.exec((host.read("/lessons/elections/index.html") ?? "").toString()) ?? [];
  host.stalled.add(`${image}.gz`);
  const bootedFrom = await begun();
  assert.ok(bootedFrom < restoredAt / 2, `the first events came at tick ${restoredAt} with the image, and ${bootedFrom} without`);
  host.stalled.delete(`${image}.gz`);
});
