/** Texts for learners in a workshop, and for the scripts of its staff pages. */

const signedOut = "You are signed out of the workshop. Open your personal link to sign in and send your work.";

const minutes = (n: number): string => (n < 1 ? "less than a minute" : `${n} ${n === 1 ? "minute" : "minutes"}`);
const earns = (percent: number): string => (percent === 0 ? "no points" : `only ${percent}% of its points`);

export const workshop = {
  workshopList: "Workshop",
  workshopLeave: "Continue without the workshop",
  workshopTurns: { prev: "Previous", next: "Next" },
  backToList: "Back to the workshop",
  signedInAs: (name: string) => `You are ${name}.`,
  workStates: {
    saved: "Saved",
    confidential: "Not saved",
    saving: "Saving…",
    waiting: "Waiting to send",
    refused: "Not sent",
    verifying: "Verifying…",
    verified: "Verified",
    review: "Needs approval",
    signedOut: "Signed out",
    unknown: "Not in the workshop",
  },
  queueNoWait: "You can continue, or close this tab.",
  workStateTexts: {
    saved: "The server has all your workshop work from this browser.",
    confidential: "A run with your snapshot stays in this tab. The server has your earlier work.",
    saving: "Your work is being sent.",
    waiting: "Some work has not reached the server yet.",
    refused: "The server did not accept some work.",
    verifying: "The server has your work and is replaying it to verify the result.",
    verified: "The server has saved and verified your work.",
    review: "Some work missed a deadline. It is saved, and counts if staff accept it.",
    signedOut,
    unknown:
      "The server has no record of you or your work. Your data was erased, or the server was restored from a backup " +
      "made before you joined. Tell your instructor, and join again.",
  },
  checksPredateCorrection: "The checks above do not include the correction by staff, but your grade does.",
  workClose: "Close",
  workRetry: "Sync now",
  storageFull: "This browser cannot store your work. Keep this tab open until it has been sent.",
  uploadOffline: "Saved in this browser. It will be sent when the server is reachable.",
  uploadSignedOut: signedOut,
  uploadNoSpace: (why: string) => `${why} Your work stays in this browser until there is room. Tell your instructor.`,
  uploadRefused: (why: string) => `Not accepted: ${why}`,
  uploadTooLarge:
    "A run exceeds the upload limit of the server’s proxy. The run is saved only in this browser. Tell your instructor.",
  signOutUnsent:
    "Some of your work has not reached the server. If you sign out now, it is not graded until you open your " +
    "personal link in this browser. Wait until this warning disappears, or tell your instructor.",
  draftReplaced: "You also edited this script on another device.",
  draftSwap: "Switch to the other version",
  examBestAttempt:
    "Each task’s points are from your best verified attempt. The steps listed are from your latest attempt on this device.",
  examWorkshopScore: (percent: number, points: number, of: number) => `${percent}%: ${points} of ${of} points.`,
  examWorkshopTitle: "Exam",
  examSignedOut:
    "You are not signed in to the workshop, so this page shows the public mock exam. " +
    "To take your own exam, open your personal link in this browser.",
  examWorkshopResult: "Your result",
  uploadDownload: "Download a copy",
  uploadRemove: "Download and remove",
  movedAway: "You continued this on another device.",
  restoring: "Checking for saved work…",
  uncheckedTitle: "Start without your saved work?",
  uncheckedText: "The server is unreachable. Any run that you saved earlier stays there, and your best run counts.",
  uncheckedYes: "Start a new run",
  practiceOnly: "Not part of your workshop",
  hintTitle: "Open a hint?",
  hintCost: (percent: number) => `Each new hint costs ${percent}% of the points that you earn in this exercise.`,
  hintYes: "Open the hint",
  solutionCost: (percent: number) =>
    percent === 100
      ? "You keep the points that you have, but cannot earn any more in this exercise."
      : percent > 0
        ? `It costs ${percent}% of the points that you earn in this exercise from now on.`
        : "Workshop staff can see that you viewed it.",
  pastDue: (percent: number) => `Late: the due date has passed, so new work earns ${earns(percent)}.`,
  solutionAfterPass: "The solution is available once you pass.",
  solutionAfterDue: (time: string) => `The solution is available once you pass, or after ${time}.`,
  examAttemptsLeft: (attempts: number) => `You have ${attempts} ${attempts === 1 ? "attempt" : "attempts"} left.`,
  examCutShort: (left: number, full: number) =>
    `The exam closes soon: you have only ${minutes(left)} instead of ${full}. The timer starts immediately.`,
  examLate: (percent: number) => `The due date has passed, so this attempt earns ${earns(percent)}.`,
  examLateAfter: (left: number, full: number, percent: number) =>
    `The exam is due soon: you have only ${minutes(left)} instead of ${full}. Work after that earns ${earns(percent)}. ` +
    "The timer starts immediately, and counts down to the due date.",
  examClosesIn: (left: number) => `The exam closes in ${minutes(left)}.`,
  examUntilDue: (percent: number) => `The timer runs to the due date. Work after that earns ${earns(percent)}.`,
  examLateMark: "Late",
  examPastDue: (percent: number) =>
    `The due date has passed. Work from now on earns ${earns(percent)}. Your earlier work keeps its points.`,
  examLateResult: "Late: your result is reduced",
  examOverLimit: "This attempt is beyond your allowed attempts. It counts only if staff accept it. Tell them now.",
  examLost: "The server has lost this attempt",
  examLostText:
    "The server was probably restored from a backup, or staff have undone a merge. This browser sends your work, " +
    "which counts if staff accept it. Tell your instructor before you begin again.",
  examPaused: "The exam is paused",
  examPausedText: "Your clock is stopped and your work is saved. This page continues when staff resume the exam.",
  examPausedBeforeDue:
    "Your work is saved. A pause does not move the due date, but staff can. This page continues when they resume the exam.",
  examConfinedTitle: "Not available in an exam",
  examConfined: "You cannot save or open runs and files here.",
  examPausedShort: "Paused",
  examEndedBy: { time: "Time ran out.", staff: "Staff ended this attempt.", closing: "The exam closed." },
  examSubmitted: "Your exam is submitted",
  examWithheld: "Your scores and checks appear here when staff release the results.",
  announcementFrom: (name: string) => `Announcement from ${name}`,
  examStartTitle: "Start the exam?",
  examUnreachable: "The exam cannot start because the server is unreachable. Check your connection and try again.",
  examVerifying: "Verifying your work",
  examUnsent: "Your work is waiting to be sent",
  examNeedsApproval: "Some work needs approval",
  rowsShown: (count: number) => `${count} ${count === 1 ? "row" : "rows"} shown`,
  refreshFailed: (time: string) => `Connection to the server lost. This page was last updated at ${time}. Retrying…`,
  refreshDenied: "This page has stopped updating because you are signed out or no longer have access. Reload it.",
  launchOpened: "The activity is open in another window. To open it again, first reload the course page.",
  catalogSelection: (shown: number, selected: number) => `${shown} shown, ${selected} selected`,
} as const;
