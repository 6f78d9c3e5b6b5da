/** The sentences of the course's frame: search, glossary, predictions, exercises, progress, versions. */

import { count } from "./grammar.ts";

const tenth = (n: number): string => String(Math.round(n * 10) / 10);

export const course = {
  close: "Close",
  cancel: "Cancel",
  copy: "Copy",
  copied: "Copied.",
  notCopied: "Your browser blocked the copy. The text is selected: press Ctrl+C, or ⌘C on a Mac.",

  // Search.
  searchTitle: "Search the course",
  searchField: "Search lessons, exercises, commands and terms",
  searchEmpty: "Try “quorum” or “snapshot restore”.",
  searchLoading: "Loading the search…",
  dialogFailedTitle: "The dialog could not load",
  dialogFailed: "Check your connection and try again.",
  searchFailed: "The search could not load. Check your connection and try again.",
  searchNone: (query: string) => `No results for “${query}”. Try fewer or shorter words.`,
  searchCorrected: (query: string) => `Searched for “${query}”.`,
  searchFound: (n: number) => count(n, "result", "results"),
  searchKinds: { lesson: "Lesson", exercise: "Exercise", exam: "Mock exam task", reference: "Reference" },
  searchKeys: "Arrow keys to choose, Enter to open, Escape to close.",

  // The keyboard.
  keysTitle: "Keyboard shortcuts",
  keyGroups: [
    {
      where: "Anywhere",
      keys: [
        ["/", "Search the course"],
        ["Ctrl+`", "Move focus to or from the terminal (the key to the left of 1)"],
        ["Alt+M", "Maximize or restore the terminal or panel"],
        ["Alt+Y", "Open the terminal’s latest Why? explanation"],
        ["?", "Show these shortcuts"],
        ["Esc", "Close a dialog or menu"],
      ],
    },
    {
      where: "In the terminal",
      keys: [
        ["Tab", "Complete a command, a flag, a key or a file"],
        ["↑ ↓", "Previous or next command"],
        ["Ctrl+R", "Search the command history"],
        ["Ctrl+C", "Interrupt"],
        ["Alt+W", "View every column of the last table"],
        ["Alt+L", "Show the latest folded logs in full"],
        ["Shift+← Shift+→", "Scroll wide output sideways"],
        ["Shift+Tab", "Leave the terminal"],
      ],
    },
    {
      where: "In the cluster diagram and its controls",
      keys: [
        ["← →", "Move between members"],
        ["Enter", "Open the menu of a member or a site"],
        ["Ctrl+Z", "Undo the last fault"],
        ["p", "Play or pause"],
        [". n", "Run one tick, or to the next event"],
        ["[ ]", "Slower, faster"],
        [", ;", "Previous or next marker"],
        ["f", "Full screen, for a projector"],
      ],
    },
    {
      where: "On the timeline",
      keys: [
        ["← →", "Move back or forward 0.1 seconds"],
        ["+ - 0", "Zoom in, zoom out, show the whole run"],
        ["Home End", "Start and end of the run"],
      ],
    },
    {
      where: "In Walk me through it",
      keys: [
        ["← →", "Previous or next step"],
        ["Home End", "First or last step"],
        ["Esc", "Return to the present"],
      ],
    },
  ],

  // Predictions.
  predictAnswer: "Your prediction",
  predictPlaceholder: "A few words are enough",
  predictCommitRun: "Submit and run",
  predictCommit: "Submit",
  predictSkip: "Skip the prediction and read on",
  predictMissing: "Write something first. A guess is fine.",
  predictRunning: "Running…",
  predictYours: "You said",
  predictHappened: "What happened",
  predictSilent: "The commands printed no output.",
  predictReadOn: "Read on and compare.",
  predictJudge: "Were you right?",
  predictVerdicts: { yes: "Yes", partly: "Partly", no: "No" },
  predictKept: { yes: "You were right.", partly: "You were partly right.", no: "Not this time. That’s how you learn." },
  predictAgain: "Predict again",
  predictStopped: "The commands were interrupted, so your prediction was not checked.",

  // Exercises.
  parRow: { commands: "Commands", seconds: "Time", unavailable: "Without a leader" },
  secondsText: (seconds: number) => (seconds < 60 ? `${tenth(seconds)} s` : `${Math.floor(seconds / 60)} min ${Math.round(seconds % 60)} s`),
  newBest: "A new personal best.",
  showSolution: "Show the solution",
  revealTitle: "Play the solution?",
  revealText: "The exercise starts over on a fresh cluster, and the solution is typed into the terminal for you. This attempt won’t count.",
  revealPractice: "Your next one will.",
  revealYes: "Play it",
  yours: (who: string, words: boolean) => `For ${who}: your course ID determines the ${words ? "names, values and initial leader" : "initial leader"}`,
  exerciseFailed: "The exercise could not load. Check your connection and try again.",
  solutionClosed: "The solution is not available while a workshop on this server uses this exercise.",
  solutionFailed: "The solution could not load. Check your connection and try again.",

  // Playback of a solution.
  playback: "Solution",
  playbackLine: (n: number, of: number) => `Line ${n} of ${of}`,
  playbackWaits: "The cluster is starting",
  playbackDone: "That’s the whole solution.",
  playbackPause: "Pause typing",
  playbackResume: "Keep typing",
  playbackStop: "Stop",
  playbackSpeed: "Typing speed",
  playbackSpeeds: (speed: number) => (speed === 0.5 ? "½×" : `${speed}×`),
  playbackHint: "Or press any key in the terminal to stop.",

  // Workshops.
  goOnHere: "Continue here",

  // Sandbox.

  // Versions of the site.
  updateReady: "A new version of the course is ready.",
  updateReload: "Reload",
  updateLater: "Later",
  updateNote: "Your run is saved. You’ll continue where you left off.",
  updateFailed: "A new version of the course couldn’t be saved, so you’re still using the previous one.",
  offlineFailed: "The course couldn’t be saved for offline use. It still works online.",
  offlineNetwork: "The download was interrupted.",
  offlineStorage: "Your browser is out of storage space.",
  offlineNonce: "The site’s Content Security Policy doesn’t allow saved pages.",
  offlineStatus: (url: string, status: number) =>
    `The server returned error ${status} for ${url}. If this continues, tell the site’s owner.`,
  offlineAltered: (url: string) =>
    `The server sent a different version of ${url}. If this continues, tell the site’s owner.`,
  offlineOther: (detail: string) => `The error was: ${detail}`,
  offlineStopped: "Your browser stopped the download.",
  offlineSaving: "Saving the course…",
  offlineSaved: "The course now works offline.",
  offlineAvailable: "The course is available offline.",
  offlineDismiss: "Dismiss",
} as const;
