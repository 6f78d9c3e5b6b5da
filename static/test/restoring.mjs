// Measures a lesson's first prompt, and the wait for one of its steps to be restored:
//
//   node static/test/run.mjs restoring

import { print, repeat, withLearner } from "./learner.mjs";

const site = process.env.QUORUMLAB_URL;
const FIRST_LESSON = "/lessons/leader-and-followers/";
const LESSONS = { "three members": FIRST_LESSON, "three control plane nodes": "/lessons/topologies/" };
const READING_MS = 3000;

/** Returns the milliseconds until a block's starting state is restored. */
async function restore(page, block) {
  await page.waitForTimeout(READING_MS);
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

for (const [name, lesson] of Object.entries(LESSONS)) {
  await withLearner(site + lesson, async (learner) => {
    await learner.firstPrompt(); // fills the browser's cache
    const first = await repeat(() => learner.firstPrompt());
    const { page } = learner;
    await page.evaluate(() => {
      for (const answer of document.querySelectorAll(".answer")) {
        answer.open = true;
      }
    });
    const last = page.locator(".text > .prose [data-run]").last();
    const again = async () => {
      const ms = await restore(page, last);
      await page.waitForTimeout(READING_MS);
      await page.locator(".xterm-helper-textarea").press("Control+C");
      await page.keyboard.insertText("strayed=1"); // leaves the lesson's steps
      await page.keyboard.press("Enter");
      await learner.command();
      return ms;
    };
    print(`Restore an unvisited last step, ${name}`, await again(), first, "ms", "first prompt");
    print(`Restore a visited step, ${name}`, await repeat(again), first, "ms", "first prompt");
  });
}
