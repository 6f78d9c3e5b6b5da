/** The text of live teaching in a lesson. That of /live/ alone is in livepage.ts. */

import { count } from "./grammar.ts";
import { inLocale } from "./locale.ts";

export const live = inLocale({
  connecting: "Connecting…",
  catchingUp: "Catching up…",
  unreachable: "The server is not responding.",
  notFound: "This does not exist, or you do not have access to it.",
  signedOut: "You are not signed in to this workshop.",
  dismiss: "Dismiss",
  corrections: (inEffect: number, withdrawn: number) =>
    inEffect === 0
      ? `${count(withdrawn, "correction")} withdrawn by staff`
      : `${count(inEffect, "correction")} by staff${withdrawn === 0 ? "" : `, ${withdrawn} withdrawn`}`,
  correctionOf: (task: string) => `Correction: ${task}`,
  correctionReason: (reason: string) => `Reason: ${reason}`,
  corrected: {
    text: "Staff have corrected the text.",
    version: "Staff have corrected this task. An earlier run still shows the old checks, but is regraded.",
    credit: "You get full credit for this task.",
    omit: "This task is left out of your total.",
  },
  withdrawalOf: (task: string) => `Correction withdrawn: ${task}`,
  withdrawn: {
    text: () => "Staff have withdrawn a correction of the text. Read the task again.",
    version: () => "Staff have withdrawn a correction of this task, and its regrade.",
    credit: (part: string) => `Staff have withdrawn the full credit for ${part}.`,
    omit: (part: string) => `Staff no longer leave out ${part}.`,
  },
  pointsChanged: "This changed your points.",
  thisTask: "this task",
  oneStep: "one step",
  namedStep: (title: string) => `the step “${title}”`,
  stepCredited: (step: string) => `You get full credit for ${step}.`,
  stepLeftOut: (step: string) => `Staff have left out ${step}. The other steps are scaled to the task's points.`,
  stepOptional: (step: string) => `You get your result with or without ${step}, whichever is higher.`,
  drawLeftOut:
    "Your work on this task does not count. For it, you get the percentage that you earn in the rest of the exam.",
  drawOptional:
    "For this task, you get your own result or the percentage that you earn in the rest of the exam, whichever is higher.",
  earlierMessages: (count: number) => `Earlier messages: ${count}. Dismiss one to see the next.`,
  stepStates: {
    waiting: "not reached",
    active: "in progress",
    holding: "being verified",
    passed: "done",
    failed: "failed",
  },

  raiseHand: "Raise hand",
  lowerHand: "Lower hand",
  handRaised: (place: number) => `Hand raised (#${place})`,
  askForHelp: "Ask for help",
  handHelp: "Staff see your place in the queue, and can watch your work on this workshop's lessons and exercises.",
  handMessage: "What do you need help with? (optional)",
  updateMessage: "Update message",
  watching: (names: readonly string[]) => `${names.join(", ")} ${names.length === 1 ? "is" : "are"} watching`,
  noteFrom: (name: string) => `Note from ${name}`,
  showMoment: (time: string) => `Show ${time}`,
  nowPresenting: (title: string) => `Live now: ${title}`,
  follow: "Follow",
  notNow: "Not now",

  handUpFor: (minutes: number) => (minutes === 0 ? "Hand raised just now" : `Hand raised ${minutes} min ago`),
  pinnedTo: (time: string) => `Pinned to ${time}`,

  highlighted: (names: string) => `Highlighted: ${names}`,

  sandbox: "Sandbox",
  presenting: "Presenting",
  theirTurn: "Learners are working on their own copies.",
  elsewhere: "The presentation continues in another tab or browser.",
  ended: "The presentation has ended.",
  notSent: (problem: string) => `Followers are not receiving updates. ${problem} Retrying…`,
  followers: (count: number) => `${count} following`,
  handCount: (count: number) => `${count || "No"} raised ${count === 1 ? "hand" : "hands"}`,
  raisedHands: "Raised hands",
  lowerHandOf: (name: string) => `Lower hand of ${name}`,
  closeHands: "Close",
  highlight: "Highlight",
  noMember: "No member",
  startTurn: "Your turn",
  endTurn: "Bring everyone back",
  endQuestion: {
    title: "End the presentation?",
    text: "It becomes a recording that the workshop's learners can replay.",
    yes: "End presentation",
  },
  toWorkshop: "Workshop",

  askRoom: "Ask the room",
  fromLesson: "Use a prediction from this lesson",
  newQuestion: "No, write my own",
  question: "Question",
  questionDetails: "Choices and commands",
  choices: "Choices, one per line. Start the correct one with “* ”. Leave empty for written answers.",
  command: "Commands to run afterwards (optional)",
  pauseAndAsk: "Pause and ask",
  invalidQuestion: (question: number, command: number) =>
    `Enter a question of up to ${question} characters, and at most ${command} characters of commands.`,
  invalidChoices: (count: number, length: number) =>
    `Enter no choices, or 2 to ${count} different ones of up to ${length} characters each.`,
  answers: (count: number) => `${count} ${count === 1 ? "answer" : "answers"}`,
  correct: "(correct)",
  oneCorrect: "Mark at most one choice with “* ”.",
  closeEditor: "Close the editor first",
  reveal: "Show what happens",
  hideAnswers: "Hide answers",
  showAnswers: "Show answers",
} as const);
