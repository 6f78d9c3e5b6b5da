// Measures the test of five members in three sites, from opening its link until the report is complete:
//
//   node static/test/run.mjs layout [PICTURE]
//
// With PICTURE, it instead saves the screenshot for the README to that file.

import { median, print, withLearner } from "./learner.mjs";

const site = process.env.QUORUMLAB_URL;
const LAYOUT = "/layout/#site=east=2&site=west=2&site=cloud=1&rtt=80ms&rtt=east,west=4ms";
const ROUNDS = 5;
const [picture] = process.argv.slice(2);

/** Returns the milliseconds until every row is shown, and until the advice is. */
async function testLayout(page) {
  await page.goto(`${site}/licenses/`);
  const start = performance.now();
  await page.goto(site + LAYOUT, { waitUntil: "commit" });
  const hasAllRows = () => document.querySelector("tbody") && !document.querySelector("tbody .is-empty");
  await page.waitForFunction(hasAllRows, null, { polling: 50 });
  const rows = performance.now() - start;
  await page.locator('[data-status="finished"]').waitFor();
  return { rows, advice: performance.now() - start };
}

await withLearner(`${site}/lessons/leader-and-followers/`, async (learner) => {
  const { page } = learner;
  if (picture !== undefined) {
    await page.setViewportSize({ width: 1366, height: 960 }); // the whole chart
    await testLayout(page);
    await page.screenshot({ path: picture });
    return;
  }
  await learner.firstPrompt(); // fills the browser's cache
  const rounds = [];
  while (rounds.length < ROUNDS) {
    rounds.push({ prompt: await learner.firstPrompt(), ...(await testLayout(page)) });
  }
  const typical = (name) => median(rounds.map((round) => round[name]));
  print("All rows, five members in three sites", typical("rows"), typical("prompt"), "ms", "first prompt");
  print("All rows and the advice", typical("advice"), typical("prompt"), "ms", "first prompt");
});

/** Returns the tab's peak memory in a browser that reports eight cores. */
async function peakMB(learner, deviceMemory) {
  const report = (device) => {
    for (const [name, value] of Object.entries(device)) {
      Object.defineProperty(navigator, name, { value });
    }
  };
  await learner.context.addInitScript(report, { hardwareConcurrency: 8, deviceMemory });
  await testLayout(learner.page);
  return Math.round((await learner.peakBytes()) / 1e6);
}

for (const gib of picture === undefined ? [8, 4, 2] : []) {
  const peak = await withLearner(site, (learner) => peakMB(learner, gib));
  console.log(`Peak memory of the tab, with eight cores and ${gib} GiB: ${peak} MB`);
}
