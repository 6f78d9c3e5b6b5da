/** Checkpoints in a real browser's storage. */

import assert from "node:assert/strict";
import { replay } from "../../src/core/host.ts";
import { SplitMix64 } from "../../src/core/random.ts";
import { lab, scripts } from "../determinism.ts";
import { releases } from "../releases.ts";
import { assertRelay } from "./relay.ts";
import { storedCheckpoints } from "./stored.ts";
import { liveTest } from "./harness/live.ts";
import { setSpeed, site, Visit } from "./visit.ts";

const { PROVE } = process.env;
const visit = new Visit();

const script = scripts.find(({ name }) => name === "3-kill-the-leader") ?? assert.fail("the script is missing");
const runs = [
  {
    recording: script.recording,
    hash: replay(lab.module, lab.sha256, script.recording).sha256,
  },
  ...releases().map(({ name, runs }) => {
    const { recording, result } = runs.find((run) => run.name === "five-members") ?? assert.fail(name);
    return { recording, hash: result.sha256 };
  }),
];

/** Node's tests restore every released lab, with the same code. `make prove` repeats that in Chromium. */
liveTest("a run that is restored at a random tick has the same events", async () => {
  const page = await visit.open();
  await page.goto(`${site}/licenses/`);
  for (const [seed, { recording, hash }] of runs.slice(0, PROVE ? undefined : 1).entries()) {
    // A run is saved after its first prompt.
    const cuts = [500 + Number(new SplitMix64(seed).next() % BigInt(recording.ticks - 500))];
    await assertRelay(page, `${site}/lab/`, { recording, cuts, sha256: hash });
  }
});

/** Sets `startTick` to the tick from which the page's latest run started. */
function watchStarts(): void {
  const seen = window as { startTick?: number | undefined };
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener("message", ({ data }) => {
        seen.startTick = data.type === "started" ? undefined : (seen.startTick ?? data.tick);
      });
    }
  };
}

const startTick = () => visit.page.evaluate(() => (window as { startTick?: number }).startTick);

const stored = (truncate = false) => storedCheckpoints(visit.page, truncate);

const setHidden = (hidden: boolean) =>
  visit.page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, hidden);

/** Runs the simulation on, and hides the tab for a moment. The Worker then saves a checkpoint, if it may. */
async function playAndHide(): Promise<void> {
  await visit.runFor(2100); // a checkpoint needs two seconds since the last one
  await setHidden(true);
  await visit.pageTimer(1200); // the Worker waits for a second
  await setHidden(false);
}

async function playUntil(what: string, holds: () => Promise<boolean>): Promise<void> {
  await visit.until(what, async () => (await holds()) || playAndHide().then(holds));
}

async function startRun(): Promise<void> {
  const page = await visit.open();
  await visit.context.addInitScript(watchStarts);
  await page.goto(`${site}/lab/?members=1`);
  await visit.prompt();
  await visit.type("etcdctl put name Jane");
  await visit.shows("OK");
  await visit.runFor(2000);
  await setHidden(true); // time stops, so no checkpoint becomes due for another reason
  await visit.until("the hidden tab's checkpoint", async () => (await stored()) > 0);
  await setHidden(false);
}

async function expectValue(marker: string): Promise<void> {
  await visit.showsInput("etcdctl put name Jane");
  await visit.type(`echo ${marker}-$(etcdctl get name --print-value-only)`);
  await visit.shows(`${marker}-Jane`);
}

liveTest(
  "a reload and a branch start from a checkpoint, a truncated one is skipped, and erasing removes them",
  async () => {
    await startRun();
    await setSpeed(visit.page, 10);
    await visit.runFor(30_000);
    await setSpeed(visit.page, 1);
    await playUntil("two checkpoints", async () => (await stored()) >= 2);
    await visit.page.reload();
    await expectValue("reloaded");
    assert.ok(Number(await startTick()) > 3000);

    await visit.runFor(1000); // the two steps back must end after the checkpoint
    await visit.page.getByRole("slider", { name: "Timeline" }).press("ArrowLeft");
    await visit.page.locator("#lab.is-looking-back").waitFor();
    await visit.page.keyboard.press("ArrowLeft");
    await visit.type("echo $((6 * 7))");
    await visit.shows("42");
    await visit.page.getByRole("combobox", { name: "Runs" }).waitFor();
    assert.ok(Number(await startTick()) > 3000);

    await visit.page.goto(`${site}/licenses/`);
    await stored(true);
    await visit.page.goto(`${site}/lab/?members=1`);
    await expectValue("truncated");
    assert.equal(await startTick(), 0);

    await playUntil("a new checkpoint", async () => (await stored()) > 0);
    const home = await visit.context.newPage();
    await home.goto(`${site}/`);
    await home.locator("#progress-forget").click();
    await home.getByRole("button", { name: "Erase", exact: true }).click();
    await visit.until("no checkpoints", async () => (await stored()) === 0);
    await home.close();
    await playAndHide();
    await playAndHide();
    assert.equal(await stored(), 0, "the tab that stayed open has saved a checkpoint");
  },
);

liveTest("when the browser's storage is full, checkpoints go and the run stays", async () => {
  await startRun();
  const cdp = await visit.context.newCDPSession(visit.page);
  await cdp.send("Storage.overrideQuotaForOrigin", { origin: site, quotaSize: 1 });
  await playUntil("no checkpoints", async () => (await stored()) === 0);
  await expectValue("full");
  await visit.page.reload();
  await visit.shows("full-Jane");
  await expectValue("reloaded");
  assert.equal(await startTick(), 0);
});
