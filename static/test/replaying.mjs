// Measures the waits for a ten-minute run on three control plane nodes that is opened from a link:
//
//   node static/test/run.mjs replaying
//
// Each round starts without checkpoints. The bare simulation runs the same recording in a Worker without a page.

import { deflateRawSync } from "node:zlib";
import { MINUTE_MS, median, print, withLearner } from "./learner.mjs";

const SANDBOX = `${process.env.QUORUMLAB_URL}/lab/?machines=stacked`;
const [bareWorker] = process.argv.slice(2);
const ROUNDS = 3;
const MINUTES = 10;
const TICK_MS = 10;

/** Returns a run with one command in each minute. */
function recordingFor(lab) {
  const ticks = (minutes) => (minutes * MINUTE_MS) / TICK_MS;
  const line = { type: "line", session: 1, text: "kubectl get nodes" };
  const inputs = Array.from({ length: MINUTES }, (_, minute) => [ticks(minute + 0.5), line]);
  return { format: 1, lab: lab.sha256, world: { topology: "stacked" }, seed: 1, inputs, ticks: ticks(MINUTES) };
}

/** Returns the milliseconds until an attribute of the timeline has reached an instant. */
async function untilTimeline(page, start, attribute, instantMs) {
  const reached = ([name, ms]) => Number(document.querySelector("#timeline [role=slider]")?.getAttribute(name)) >= ms;
  await page.waitForFunction(reached, [attribute, instantMs], { polling: 50 });
  return performance.now() - start;
}

/** With `watch`, it presses play as soon as it can, and returns the time until the picture has moved. */
async function open(learner, recording, watch) {
  const { page } = learner;
  await learner.leave();
  const start = performance.now();
  const data = deflateRawSync(JSON.stringify(recording)).toString("base64url");
  await page.goto(`${SANDBOX}#run=1.${data}`, { waitUntil: "commit" });
  if (!watch) {
    return untilTimeline(page, start, "aria-valuenow", MINUTES * MINUTE_MS);
  }
  // One call in the page, because locators poll too slowly for this wait.
  const play = () => {
    const button = document.querySelector(".is-looking-back:has(.shared-run progress) .is-play:enabled");
    const shownMs = button && Number(document.querySelector("#timeline [role=slider]").getAttribute("aria-valuenow"));
    if (shownMs) {
      button.click();
    }
    return shownMs;
  };
  const shown = await page.waitForFunction(play, null, { polling: 20 });
  return untilTimeline(page, start, "aria-valuenow", (await shown.jsonValue()) + 1);
}

async function simulate(learner, lab, recording) {
  await learner.leave();
  const start = performance.now();
  const run = (job) =>
    new Promise((resolve, reject) => {
      const worker = new Worker("/bare.js", { type: "module" });
      worker.onmessage = resolve;
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.postMessage(job);
    });
  await learner.page.evaluate(run, { lab, recording });
  return performance.now() - start;
}

await withLearner(SANDBOX, async (learner) => {
  const { page } = learner;
  await learner.context.route("**/bare.js", (route) => route.fulfill({ path: bareWorker }));
  await learner.firstPrompt(); // fills the browser's cache
  const config = JSON.parse(await page.locator("#lab-config").textContent());
  const lab = { ...config.lab, url: new URL(config.lab.url, SANDBOX).href };
  const recording = recordingFor(lab);
  const rounds = [];
  while (rounds.length < ROUNDS) {
    rounds.push({
      prompt: await learner.firstPrompt(),
      watched: await open(learner, recording, true),
      ended: await open(learner, recording, false),
      bare: await simulate(learner, lab, recording),
    });
  }
  const typical = (name) => median(rounds.map((round) => round[name]));
  const report = (title, name) => print(title, typical(name), typical("prompt"), "ms", "first prompt");
  report("Open a 10-minute run, until it plays", "watched");
  report("The same, until its last instant", "ended");
  report("The bare simulation of that run", "bare");
});
