/** The sentences of the timeline, of branches, and of runs that are shared. */

import type { Mark } from "../../core/chronicle.ts";
import type { UNTILS } from "../../core/until.ts";
import { siteFault } from "./sites.ts";

const marks: Readonly<Record<Mark["kind"], (mark: Mark) => string>> = {
  election: ({ text, term }) => `${text} starts an election in term ${term}`,
  leader: ({ text, term }) => `${text} is the leader in term ${term}`,
  fault: ({ text }) => siteFault(text) || `Fault: lab ${text}`,
  repair: ({ text }) => siteFault(text) || `lab ${text}`,
  command: ({ text }) => `$ ${text}`,
  passed: ({ text }) => `Goal met: ${text}`,
  failed: ({ text }) => `Goal failed: ${text}`,
  violation: ({ text }) => text,
  verdict: ({ text }) => (text === "passed" ? "Exercise passed" : "Exercise not passed"),
  crash: () => "The lab crashed",
};

const untils: Readonly<Record<(typeof UNTILS)[number], string>> = {
  election: "an election begins",
  leader: "a leader is elected",
  "no-leader": "a member loses its leader",
  "failed-request": "a request fails",
  command: "the command finishes",
  step: "a goal is met or fails",
  fault: "a fault happens",
};

const numerals: readonly string[] = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten"];

function shareStory(leaders: number, terms: number, without: string): string {
  if (leaders === 0) {
    return "No leader has been elected yet.";
  }
  const who = `${numerals[leaders] ?? leaders} ${leaders === 1 ? "leader" : "leaders"}`;
  const when = terms > leaders ? ` in ${numerals[terms]?.toLowerCase() ?? terms} terms` : "";
  return `${who}${when}, ${without === "" ? "no interruption" : `${without} without a leader`}.`;
}

export const time = {
  timeline: "Timeline",
  timelineHelp: "Drag to rewind. The left and right arrow keys move 0.1 seconds, or one tick with Shift. The up and down arrow keys move between markers. Home and End go to the start and end of the run. Plus and minus zoom, and zero shows the whole run.",
  timelineAt: (at: string, mark: string) => (mark === "" ? at : `${at}, after: ${mark}`),
  mark: (mark: Mark) => marks[mark.kind](mark),
  lanesShow: "Show a lane for each member",
  lanesHide: "Hide the members’ lanes",
  zoomIn: "Zoom in (key +)",
  zoomOut: "Zoom out (key -)",
  markBefore: "Previous marker",
  markAfter: "Next marker",
  lookingBack: "Rewound",
  toNow: "Back to now",
  branchHere: "Continue from here",
  branchHereTitle: "Starts a new run from this moment. The old one is kept.",
  runUntil: "Run until…",
  runUntilLabel: "Run at full speed until",
  untils,
  untilCondition: "a condition is true…",
  untilTitle: "Run until a condition is true",
  untilText: "Enter a condition on the cluster state. The simulation runs at full speed until the condition is true, for up to ten simulated minutes.",
  untilLabel: "Condition",
  untilRun: "Run",
  untilExamples: "For example",
  untilWords: "All conditions",
  untilEmpty: "Write a condition, such as leader == m2.",
  runs: "Runs",
  runName: (id: number, from: string) => (from === "" ? `Run ${id}` : `Run ${id}, from ${from}`),

  share: "Share this run",
  shareShort: "Share",
  rewind: "Rewind",
  rewindTitle: "Go back to the previous marker on the timeline",
  shareTitle: "Share this run",
  shareText: "Anyone who opens the link sees this run at this moment, and can rewind it or play on.",
  shareKeysOnly: "This copy has the snapshot's key names, leases, user names and roles, but no values or commands.",
  shareStory,
  shareLink: "Link",
  shareCopy: "Copy the link",
  shareInstant: (at: string) => `It opens at ${at}, the moment you are looking at.`,
  shareTooLong: (kilobytes: number) => `The link would be ${kilobytes} kB long, and many apps truncate long links. Save the run as a file instead.`,
  shareSave: "Save as a file",
  shareExercise: "To make an exercise, break the cluster, run “lab mark”, repair it and save the file. Then run: ",
  shareArchive: "Save with every event",
  shareArchiving: "Saving…",
  shareArchiveFailed: "Saving failed. Use “Save as a file”.",
  shareArchiveTitle: "A larger file that later versions of the lab can still show",
  shareArchiveLong: "This run has too many events. Use “Save as a file” instead.",
  embed: "Embed in a web page",
  embedText: "Copy one of these lines into your own page. It works wherever an <iframe> does.",
  embedLab: "The lab",
  embedLesson: "This lesson’s lab",
  embedExercise: "This exercise",
  embedRun: "This run",
  shareOpen: "Open a file…",
  shareDrop: "You can also drop a file anywhere on this page.",
  report: "Report a problem",
  reportText: "Copy this text into your report. It contains the recording, the version and your browser’s name, nothing else.",
  reportCopy: "Copy the text",
  openedTitle: "This run cannot be shown here",
  openedOther: (theirs: string, ours: string) =>
    `It was recorded by another version of the lab (${theirs}); this one is ${ours}. Elections could turn out differently here, so it isn’t replayed. You can save the file and open it on a site that runs that version.`,
  openedWithEvents: (why: string) => `${why} The file has every event, so you can watch the run here, but not continue it.`,
  openedLook: "Watch it",
  archiveTitle: (lab: string) => `Recorded by another version of the lab (${lab}): you can watch it, but not continue it`,
  archiveLeave: "Start your own run",
  openedBroken: (why: string) => `This isn’t a recording from the lab: ${why}`,
  openedUnknown: (why: string) => `This file is neither a recording from the lab nor an etcd snapshot: ${why}`,
  openedTooLong: "This file is not an etcd snapshot, and exceeds the 4 MB limit for recordings.",
  showMe: "Show me",
  spotlightClose: "Close",
} as const;
