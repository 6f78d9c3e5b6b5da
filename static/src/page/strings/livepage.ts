/** The messages of /live/. They are separate from live.ts, which a lesson can load. */

import { live as shared } from "./live.ts";
import { inLocale } from "./locale.ts";

const own = inLocale({
  reconnecting: (problem: string) => `${problem} Reconnecting…`,
  nothingSelected: "This page shows live presentations in a workshop. Open one from your workshop's page.",

  noteCopy: "This is a copy of your run. You can experiment here, but it does not count toward your grade.",

  live: "Live",
  runOf: (name: string) => `The run of ${name}. Anything that you enter here stays in this tab.`,
  backToReport: "Back to the report",
  concealed: "This is an exam task or an incident. You see results and causes that are hidden from the learner.",
  noRun: "This learner has not run a command in one of the workshop's lessons or exercises yet.",
  idle: (minutes: number) =>
    minutes === 0 ? "The learner's lab is paused or not in view." : `Last active ${minutes} min ago`,
  tryFix: "Try a fix from here",
  backToLearner: "Back to the learner's run",
  privateBranch: "Private branch. The learner does not see it, and it earns no points.",
  privateQuestion: {
    title: "Try a fix in a private branch?",
    text: "You continue on a copy. The learner's run does not change.",
    yes: "Start a private branch",
  },
  note: "Note to the learner",
  sendNote: "Send note",
  sendAndLower: "Send and lower hand",
  sentNotes: "Sent notes",
  sentNote: (from: string, time: string, read: boolean) =>
    `${from}${time && ` at ${time}`} (${read ? "read" : "sent"}):`,
  waiting: (count: number) => `${count} more waiting`,
  toBoard: "Back to the board",

  presentedBy: (name: string) => `Presented by ${name}`,
  following: "Following live",
  notStarted: "Waiting for the presenter's cluster to start.",
  stalled: "The presenter's browser is not responding. The presentation continues when it is back.",
  presenterPaused: "The presenter has paused.",
  presenterRewound: "The presenter is showing an earlier moment.",
  youRewound: "You are looking at an earlier moment.",
  ownCopy: "You are working on your own copy. It is saved in this browser.",
  yourTurn: "Your turn: you are working on your own copy.",
  branch: "Try it yourself",
  stopFollowing: "Stop following",
  rejoin: "Rejoin",
  reopen: "Back to my copy",
  newCopy: "Get a new copy",
  branchQuestion: {
    title: "Continue on your own copy?",
    text: "Only the presenter can change this cluster. You can experiment on a copy and rejoin at any time.",
    yes: "Make a copy",
  },
  openLesson: (title: string) => `Read the lesson in a new tab: ${title}`,
  openTask: "Read the task in a new tab",
  replay: "Replay the presentation",
  replayHelp: "Select Play, or drag the timeline. Type a command to try something else from that moment.",
  recording: "This is a recording.",
  pausedFor: (seconds: number) =>
    `The presenter paused here for ${seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`}.`,
  skipPause: "Skip the pause",
  endOfPart: "This is the end of the part. Select a part to replay it.",
  emptyRecording: "Nothing was recorded in this presentation.",
  part: (number: number, title: string, times: string) => `Part ${number}: ${title} (${times})`,

  answer: "Your answer",
  sendAnswer: "Send answer",
  answered: (answer: string) => `You answered “${answer}”.`,
  anonymous: "Answers appear on the projector without names.",
  questionClosed: "The question is closed.",
} as const);

export const text = { ...shared, ...own };
