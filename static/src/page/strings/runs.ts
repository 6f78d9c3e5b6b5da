/** The sentences about runs that were kept, and about the labs that made them. */

export const runs = {
  madeWith: (version: string) => `Recorded with lab version ${version}`,
  returnedTo: (exercise: string) => (exercise === "" ? "Welcome back. Everything is as you left it." : `Welcome back. You were in the middle of “${exercise}”. The simulation was paused while you were away.`),
  returnedToEnd: (exercise: string) => `This is how “${exercise}” ended.`,
  returnedLater: "Your run is saved, but the lab version that it needs could not load. You can try again, or start over with a fresh cluster.",
  goOn: "Continue",
  startOver: "Start over",
  lastRun: (exercise: string) => (exercise === "" ? "Your last run here is saved." : `Your last run here, “${exercise}”, is saved.`),
  lastRunClose: "Not now",
  runLabMissing: "This run cannot be opened because its lab build is missing from the server.",
  workshopLabMissing:
    "A lab build that this workshop uses is missing from the server, so earlier runs cannot be continued. " +
    "Tell your instructor, or start the exercise again.",
  labMissingDismiss: "Dismiss",
} as const;
