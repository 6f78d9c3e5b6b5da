/** Messages of the review and the placement quiz. */

import type { Item } from "../review/items.ts";
import { INTERVALS } from "../review/schedule.ts";
import { count, list } from "./grammar.ts";
import { inLocale } from "./locale.ts";
import { kinds, when } from "./progress.ts";

export const text = inLocale({
  position: (n: number, of: number) => `${n} of ${of}`,
  next: "Next",
  finish: "Finish",
  skip: "Skip",
  read: (lesson: string) => `Reread: ${lesson}`,
  forExamTask: (title: string) => `You missed the mock exam task “${title}”. This question is from its lesson.`,
  gone: "This question is no longer in the course.",

  loading: "Loading the questions…",
  failedTitle: "The questions could not load",
  failed: "Check your connection and try again. Your progress is not affected.",
  offline: "You are offline, and this browser has not stored the questions yet. They will load when you reconnect.",
  retry: "Try again",
  volatile: "This browser is not saving your progress, so these answers will be lost when you leave the page.",

  names: {
    question: (lesson: string) => `Question: ${lesson}`,
    exam: (title: string) => `Exam task: ${title}`,
    exercise: (title: string) => `Exercise: ${title}`,
    incident: (number: string) => `Incident like number ${number}`,
  },
  aboutExercise: (minutes: number) =>
    `You failed this exercise or used its solution. Pass it without the solution. It takes about ${count(minutes, "minute")}.`,
  aboutIncident: "You did not resolve that incident. This one has the same cause.",
  startExercise: "Start the exercise",
  startIncident: "Start the incident",

  emptyTitle: "Nothing to review",
  empty:
    "When you miss a question, fail an exercise or leave an incident unresolved, it comes back here. " +
    `The intervals are ${list(INTERVALS.map(String))} days, and another miss starts them over.`,
  dueTitle: "A review is due",
  notDueTitle: "Nothing is due",
  finishedTitle: "Review finished",
  score: (right: number, wrong: number, skipped: number) =>
    `${right} right, ${wrong} missed${skipped > 0 ? `, ${skipped} skipped` : ""}.`,
  stillDue: (due: readonly Item[]) => `Still due: ${kinds(due)}.`,
  nextReview: (time: number, now: number) => `Your next review is ${when(time, now)}.`,
  nothingLeft: "Nothing is left to review.",
  earlyNote:
    "An early review is extra practice: a right answer does not advance the schedule, and a miss starts it over.",
  toCourse: "Continue the course",
  toQuiz: "Take the placement quiz",
  more: "Review more",
  early: "Review early",
  thisReview: "Today’s review",
  states: { skipped: "Skipped.", right: "Right.", wrong: "Missed." },
  schedule: "Also scheduled",
  due: "Due now.",
  retired: "It will not come back.",
  comesBack: (time: number, now: number) => `Comes back ${when(time, now)}.`,

  askGoal: "What is your goal?",
  aboutGoal: "The questions will come from the track that leads there.",
  noGoal: "I’m not sure yet",
  startOver: "Start over",
  dontKnow: "I don’t know",
  back: "Back",
  seeSuggestion: "See the suggestion",
  suggestion: (track: string | undefined) => `Suggested track: ${track ?? "The full course"}`,
  suggestedModule: (module: string) => `Suggested module: ${module}`,
  quizScore: (right: number, of: number) => `You answered ${right} of ${count(of, "question")} correctly.`,
  why: {
    beginner: (lesson: string) => `That is too few to skip ahead, so start at the beginning, with “${lesson}”.`,
    gap: (lesson: string) => `Start with “${lesson}”, the first lesson that your answers do not cover.`,
    expert: (lesson: string) => `Skip the basics, and start with “${lesson}”.`,
  },
  quizNote: "The quiz marks nothing as done and adds nothing to your review. Every lesson stays open.",
  startAt: (lesson: string) => `Start: ${lesson}`,
  allTracks: "See all tracks",
  again: "Take the quiz again",
  missedLessons: "Lessons that teach what you missed",
});
