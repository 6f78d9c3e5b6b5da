// Measures a lesson's first prompt, and the wait for its last step to be restored:
//
//   node static/test/run.mjs restoring
//
// It fails if a prepared step is another run than an unprepared one. Memory is read from /proc, on Linux.

import assert from "node:assert/strict";
import { MINUTE_MS, print, repeat, withLearner } from "./learner.mjs";

const site = process.env.QUORUMLAB_URL;
/** Long enough for the page to settle, and too short to prepare a step. */
const GLANCE_MS = 1500;

/** Returns the milliseconds until the last block's starting state is restored. */
async function restore({ page }, readingMs) {
  await page.evaluate(() => {
    for (const answer of document.querySelectorAll(".answer")) {
      answer.open = true;
    }
  });
  await page.waitForTimeout(readingMs);
  const block = page.locator(".text > .prose [data-run]").last();
  await block.locator(".run-button").dispatchEvent("click");
  const button = block.getByRole("button", { name: "Restore and run", exact: true });
  return button.evaluate(async (element) => {
    const [figure, start] = [element.closest("figure"), performance.now()];
    element.click();
    while (figure.querySelector(".is-restored") === null) {
      if (figure.querySelector(".step-notice.is-failed") !== null) {
        throw new Error("the step was not restored");
      }
      await new Promise(requestAnimationFrame);
    }
    return performance.now() - start;
  });
}

/** Leaves the lesson's steps, so that the last one has to be restored again. */
async function stray(learner) {
  const { page } = learner;
  await page.waitForTimeout(GLANCE_MS);
  await page.locator(".xterm-helper-textarea").press("Control+C");
  await page.keyboard.insertText("strayed=1");
  await page.keyboard.press("Enter");
  await learner.command();
}

/** Runs in the page. Sets `restored` to the inputs of the latest run and its last tick, when its replay ends. */
function watchRestores() {
  window.Worker = class extends Worker {
    constructor(url, options) {
      super(url, options);
      let inputs = null;
      this.addEventListener("message", ({ data }) => {
        inputs = data.type === "started" ? [] : inputs;
        inputs?.push(...(data.inputs ?? []));
        if (inputs !== null && data.phase === "paused") {
          window.restored = { inputs, ticks: data.tick };
          inputs = null;
        }
      });
    }
  };
}

/** Prints the waits of a learner who does not read. Returns the restored run, and a function that prints further waits. */
async function measure(learner, cluster) {
  await learner.context.addInitScript(watchRestores);
  await learner.firstPrompt(); // fills the browser's cache
  const first = await repeat(() => learner.firstPrompt());
  const report = (name, ms) => print(`${cluster}: ${name}`, ms, first, "ms", "first prompt");
  report("unvisited step", await restore(learner, GLANCE_MS));
  const run = await learner.page.evaluate("restored");
  const again = async () => {
    await stray(learner);
    return restore(learner, GLANCE_MS);
  };
  report("visited step", await repeat(again));
  return { report, run };
}

await withLearner(`${site}/lessons/leader-and-followers/`, (learner) => measure(learner, "Three members"));

const KUBEADM = `${site}/lessons/kubeadm-ha/`;
const unprepared = await withLearner(KUBEADM, (learner) => measure(learner, "kubeadm-ha"));
await withLearner(KUBEADM, async (learner) => {
  await learner.context.addInitScript(watchRestores);
  await learner.firstPrompt();
  unprepared.report("unvisited step, after a minute", await restore(learner, MINUTE_MS));
  assert.deepEqual(await learner.page.evaluate("restored"), unprepared.run);
  console.log(`Peak memory of the tab, with prepared steps: ${Math.round((await learner.peakBytes()) / 1e6)} MB`);
});
