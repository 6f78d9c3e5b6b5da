/** The text of programming exercises. */

import { inLocale } from "./locale.ts";

export const program = inLocale({
  intro:
    "You write this client on your own machine, in any language. You need the `quorumlab` command, from the same release as this site.",
  starterStep: "Download the starter into an empty directory, and fix it.",
  assignmentStep: "Download the assignment file into the same directory.",
  ownAssignmentStep:
    "Download your assignment file into the same directory. It has your own random seed, and a run with another seed does not count.",
  downloadAssignment: "Download the assignment",
  download: (name: string) => `Download ${name}`,
  runStep: "Run your program against the simulated cluster. This prints the result and saves a recording.",
  otherLanguage: "For another language, put your own command after `--`. It finds the cluster in `ETCDCTL_ENDPOINTS`.",
  openStep: "Open the recording here to replay it and save your result.",
  submitStep: "Open the recording here to replay it and submit it to your workshop.",
  open: "Open a recording…",
  replaying: "Replaying the recording…",
  result: (passed: boolean, points: number, of: number) =>
    `This recording ${passed ? "passes" : "does not pass"}, with ${points} of ${of} points.`,
  inWorkshop: (status: string) => (status === "" ? "" : `In your workshop: ${status}`),

  solutionTitle: "Show the solution?",
  solutionText: "You will see the source code of a program that passes.",
  solutionYes: "Show it",
  solution: "Solution",

  downloadFailed: "The file could not load. Check your connection and try again.",
  noServer: "The workshop server is not responding, so your assignment is not available. Try again later.",
  snapshot: "This file is an etcd snapshot. Open the recording that `quorumlab up` saved.",
  noExercise: "This recording is not a run of an exercise. Run your program with `--exercise`, as shown above.",
  otherExercise: (id: string) => `This recording is of another exercise, \`${id}\`.`,
  notRun:
    "This is an assignment file, not a run. Pass it to `quorumlab up`, and open the recording that the command saves.",
  otherLab:
    "This site does not have the lab build that made this recording. Use the same release of `quorumlab` as this site, and run your program again.",
  otherVersion:
    "This recording is of another version of the exercise. Use the same release of `quorumlab` as this site, and run your program again.",
  otherAssignedVersion:
    "This recording is of another version of the exercise. Run your program again with your assignment file.",
  otherSeed: "This recording does not have your random seed. Run your program again with your assignment file.",
  noResult:
    "The recording ends before the exercise has a result. Run your program again, and let `quorumlab up` finish.",
  replayFailed: "The recording could not be replayed here. The lab shows the reason.",
});
