/** Messages about rules, checks and the final check. */

import { count } from "./grammar.ts";

export const grading = {
  rulesTitle: "Also checked when you finish",
  checkWork: "Check my work",
  checkWorkShort: "Check",
  checkSummary: (unmet: number) => `The check found ${unmet === 0 ? "no problems" : count(unmet, "problem")}`,
  checkRebooting: "The lab is verifying that your work survives a restart",
  goalsMet: "All goals are met",
  finalCheckPending: "The final check runs a few seconds after your last command exits.",
  finalCheckPaused: "Resume the simulation to run the final check.",
  currentMessage: "Current message",
  exerciseStarting: "Starting the exercise…",
  loadingRun: "Loading the run…",
  sharedResult: "This run came from a link or a file. It does not count for you.",
  beforeExercise: "You are looking at a moment before the exercise began",
  notAnAttempt: "This cluster is not graded. Start over to begin the exercise.",
  gradedAsYouGo: "Type commands in the terminal. The lab grades your work as you go.",
  notMetYet: "Not met yet.",
  goalHolding: "This is true now. Keep it that way a little longer.",
  goalReopened: "This goal was met, but no longer is.",
  goalFailed: (n: number) => `Goal ${n} has failed`,
  startOverToPass: "Start over to pass the exercise.",
  undoOrStartOver: "If you cannot undo this, start over.",
  verdictDeducted: (points: string) => `${points}, because a rule was broken`,
  ruleBroken: "Fix this first",
  earlierMessages: (n: number) => `Earlier messages (${n})`,
  simulatingTo: (instant: string) =>
    `Simulating this run to ${instant || "its end"}, where anything that you type will run. Press play to watch it meanwhile.`,
  simulatingRest: "The rest of this run is still being simulated.",
  simulated: "Simulated so far",
  sharedLeave: "Leave this run",
  violationEarlier: "Earlier:",
  examSettling: "Letting the cluster settle…",
  examKeepOpen: "Keep this page open until your result appears.",
  examGrading: "Grading your exam",
} as const;
