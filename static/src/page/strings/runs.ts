/** The sentences about runs that were kept, and about the labs that made them. */

import { count } from "./grammar.ts";

export const runs = {
  madeWith: (version: string) => `Recorded with lab version ${version}`,
  returnedTo: (exercise: string) => (exercise === "" ? "Welcome back. Everything is as you left it." : `Welcome back. You were in the middle of “${exercise}”. The simulation was paused while you were away.`),
  returnedLater: "Your run is saved, but the lab version that it needs could not load. You can try again, or start over with a fresh cluster.",
  goOn: "Continue",
  startOver: "Start over",
  runCommands: (n: number) => count(n, "command"),
  runUnfinished: (commands: string) => `Unfinished, ${commands}`,
  runEnded: "Ended",
  runResults: { passed: "Passed", failed: "Not passed", revealed: "Solution shown" },
  runSources: { link: "From a link", file: "From a file" },
  runNotListed: "Choose a run",
  receivedRun: (from: "link" | "file", exercise: string) => {
    const run = `${from === "link" ? "someone else’s run" : "a run"}${exercise === "" ? "" : ` of “${exercise}”`}`;
    const typing = exercise === "" ? "Typing continues it as your own." : "You can continue it, but it does not count for you.";
    return `You are viewing ${run}${from === "file" ? " from a file" : ""}. ${typing}`;
  },
  runLabMissing: "This run cannot be opened because its lab build is missing from the server.",
  workshopLabMissing:
    "A lab build that this workshop uses is missing from the server, so earlier runs cannot be continued. " +
    "Tell your instructor, or start the exercise again.",
  labMissingDismiss: "Dismiss",
} as const;
