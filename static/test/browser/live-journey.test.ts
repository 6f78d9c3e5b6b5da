/** An instructor helps a learner who has raised a hand. */

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { classroom, clock, inspect, press, prints, sees } from "./classroom.ts";
import { waitUntil } from "./programs.ts";
import { liveTest } from "./harness/live.ts";
import { Visit } from "./visit.ts";
import { ignoreComplaints, KILL_THE_LEADER, savedRun, startExercise, typeLines } from "./workshop.ts";

const visit = new Visit();

async function messagesAreAbove(page: Page, messages: string, content: string): Promise<void> {
  const [above, below] = [await page.locator(messages).boundingBox(), await page.locator(content).boundingBox()];
  assert.ok(above && below && above.y + above.height <= below.y + 1, JSON.stringify([above, below]));
}

liveTest("an instructor watches a learner, tries a fix that earns nothing, and pins a note", async (t) => {
  const { instructor, join } = await classroom(t, visit);
  const learner = await join("Learner 1");
  await startExercise(learner, "kill-the-leader");
  await typeLines(learner, "lab kill follower");
  await press(learner, "Raise hand");
  await learner.getByLabel("What do you need help with?").fill("I ran lab kill <member>, but there is no election.");
  await press(learner, "Raise hand");
  await sees(instructor, "lab kill <member>");
  await inspect(instructor, "queue");
  await instructor.getByRole("link", { name: "Watch Learner 1 live" }).click();
  await sees(learner, /is watching/);
  await sees(instructor, /^Live$/);
  await typeLines(learner, "lab start all; sleep 1; lab status");
  await prints(instructor, "no faults");
  await press(learner, "Pause");
  await sees(instructor, "paused or not in view");
  await inspect(instructor, "watch");

  await instructor.locator("#time-end button").last().press(",");
  await sees(instructor, "You are looking at an earlier moment.");
  const pinned = (await instructor.getByText(/^Pinned to/).innerText()).replace("Pinned to ", "");
  await press(instructor, "Try a fix from here");
  await typeLines(instructor, ...KILL_THE_LEADER);
  await instructor.locator(".live-steps .is-passed").first().waitFor();
  await instructor.getByLabel("Note to the learner").fill("Here, <member> has to be the leader.");
  await press(instructor, "Send and lower hand");
  await press(instructor, "Back to the learner's run");
  await sees(learner, "Here, <member> has to be the leader.");
  await press(learner, `Show ${pinned}`);
  await waitUntil("the pinned instant", async () => (await clock(learner))?.endsWith(pinned));
  await inspect(learner, "note");
  const wide = learner.viewportSize() ?? assert.fail("no viewport");
  await messagesAreAbove(learner, ".reader > .live-messages", "#text");
  await learner.setViewportSize({ width: 390, height: 844 });
  await messagesAreAbove(learner, "body > .live-messages", "#bench");
  await learner.setViewportSize(wide);
  await press(learner, "Dismiss");
  await sees(instructor, "(read)");
  await sees(learner, "Raise hand");
  assert.equal((await savedRun(learner, "kill-the-leader"))?.inputs.length, 3);

  await learner.locator(".workshop-link").click();
  await sees(learner, /0 of \d points/);
  await learner.getByRole("link", { name: "Show the moment" }).click();
  await waitUntil("the pinned instant of the copy", async () => (await clock(learner))?.endsWith(pinned));
  ignoreComplaints(visit, "status of 409");
});
