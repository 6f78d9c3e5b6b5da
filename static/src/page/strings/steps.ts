/** The text under a lesson's block about the state that it starts from, and the text of a prediction's result. */

import { inLocale } from "./locale.ts";

export const steps = inLocale({
  left: "The cluster is not in the state that this step assumes.",
  because: {
    exercise: "An exercise is running in it.",
    "other cluster": "The lab shows a different cluster.",
    repeat: "This step has already run.",
    interrupted: "An earlier step did not finish.",
    "unknown effect": "This run is from an earlier release, which does not report what your commands changed.",
    change: "It changed when you saved a file.",
  },
  skipped: (blocks: number) =>
    blocks === 1 ? "One earlier step has not run." : `${blocks} earlier steps have not run.`,
  ran: "It changed when you ran",
  kept: "Restoring keeps your own run.",
  restoreAndRun: "Restore and run",
  runAnyway: "Run anyway",
  cancel: "Cancel",
  loading: "Waiting for the lab to load…",
  stillRunning: "is still running. This step runs when it ends. Ctrl+C in the terminal stops it.",
  stopCommand: "Stop it",
  restoring: (done: number, of: number) =>
    done < of ? `Restoring: running earlier step ${done + 1} of ${of}…` : "Restoring…",
  canceling: "Returning to your run…",
  restored: "The step’s starting state was restored.",
  backToOwn: "Back to my own run",
  failed: "This step could not be restored, because the lab stopped or an earlier step did not finish.",
  differs: "The output differs from what the lesson describes.",
  disturbed: "This step ran from a different state, so its result may differ from the text.",
  restoreAndRepeat: "Restore and run again",
  notMarked: "Your prediction was not graded, because this run is not the case that it asks about.",
  chooseBelow: "Choose below how to run the step.",
  otherChoices: "Explain the other choices",
  chooseFirst: "Select an answer first. A guess is fine.",
} as const);
