/** The text of a track's finish page. */

import { count } from "./grammar.ts";
import { inLocale } from "./locale.ts";

export const text = inLocale({
  finished: "You have finished this track",
  added: (open: number) => `It now has ${count(open, "optional new step")} that you have not done.`,
  unfinished: (open: number) => `You have reached the end, with ${count(open, "step")} still open`,
  exercise: (title: string) => `Exercise: ${title}`,
  states: {
    done: "Done",
    read: "Read, with nothing run or answered",
    unread: "Not read to the end",
    passed: "Passed",
    open: "Not passed",
  },
  answers: (right: number, missed: number, skipped: number) =>
    `${count(right + missed + skipped, "question")}: ` +
    [right && `${right} right`, missed && `${missed} missed`, skipped && `${skipped} not answered`]
      .filter(Boolean)
      .join(", "),
  review: (missed: number) => `${count(missed, "missed question")} will return in your review, from tomorrow.`,
  toStep: (title: string) => `Go back to: ${title}`,
  toExam: "Take the mock exam",
  toTrack: (title: string) => `Next track: ${title}`,
  toCatalog: "Browse more exercises",
});
