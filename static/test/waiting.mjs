// Measures how long a learner waits in the browser, on three control plane nodes, and the tab's peak memory:
//
//   node static/test/run.mjs waiting
//
// Each wait lasts until a command has answered, and is the median of five. Memory is read from /proc, on Linux.

import { MINUTE_MS, print, repeat, withLearner } from "./learner.mjs";

const SANDBOX = "/lab/?machines=stacked";

/** A ten-minute run, a branch in its middle and a reload. */
async function peakMB(learner) {
  await learner.firstPrompt();
  await learner.playTo(10 * MINUTE_MS);
  await learner.branch(0.5);
  await learner.peakBytes();
  await learner.reload();
  return (await learner.peakBytes()) / 1e6;
}

const site = process.env.QUORUMLAB_URL;
await withLearner(site + SANDBOX, async (learner) => {
  await learner.firstPrompt(); // fills the browser's cache
  const first = await repeat(() => learner.firstPrompt());
  const report = (name, ms) => print(name, ms, first, "ms", "first prompt");
  await learner.playTo(10 * MINUTE_MS);
  report("Reload a 10-minute run", await learner.reloads());
  const branch = async () => {
    await learner.page.waitForTimeout(3000); // the learner looks at the timeline first
    return learner.branch(0.7);
  };
  report("Branch from it", await repeat(branch));
  await learner.playTo(59 * MINUTE_MS, 100);
  await learner.playTo(60 * MINUTE_MS);
  report("Reload a 60-minute run", await learner.reloads());
});
console.log(`Peak memory of the tab: ${Math.round(await withLearner(site + SANDBOX, peakMB))} MB`);
