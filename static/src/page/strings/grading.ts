/** Messages about rules, checks and the final check. */

export const grading = {
  rulesTitle: "Also checked when you finish",
  checkWork: "Check my work",
  checkWorkShort: "Check",
  checkSummary: (unmet: number) =>
    unmet === 0
      ? "All requirements are met"
      : `${unmet} ${unmet === 1 ? "requirement is" : "requirements are"} not met`,
  checkRebooting: "Only the reboot remains, so the lab is performing it",
  checkOutdated: "Earlier result. Check again to update it.",
  finalCheckPending: "All steps are done. The final check runs a few seconds after your last command exits.",
  finalCheckPaused: "All steps are done. Resume the simulation to run the final check.",
  stepReopened: "Reopened",
  stepBlocked: "Fix the violation above to complete this step.",
  ruleBroken: "Fix the rule violation to finish",
  violationEarlier: "Earlier:",
  examSettling: "Letting the cluster settle…",
  examKeepOpen: "Keep this page open until your result appears.",
  examGrading: "Grading your exam",
} as const;
