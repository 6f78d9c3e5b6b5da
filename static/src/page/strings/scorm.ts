/** The text of a SCORM package's launch page. */

import { inLocale } from "./locale.ts";

export const scorm = inLocale({
  progress: (done: number, of: number) => (done === of ? "Complete" : `${done} of ${of} steps complete`),
  next: (step: { readonly title: string; readonly exercise?: string }) =>
    `${step.exercise === undefined ? "Complete the lesson" : "Pass the exercise"}: ${step.title}`,
  unsaved:
    "Your learning platform has not saved your latest progress. Check your connection. If this message stays, " +
    "open the course again from the platform, in this browser.",
  passed: "You have passed this course. Further work is saved in this browser, and does not change your result.",
  review: "Your learning platform opened this course for review or preview, so nothing that you do now is recorded.",
  disconnected:
    "This course is not connected to a learning platform, so your progress is not recorded. To record it, " +
    "open the course again from the platform.",
});
