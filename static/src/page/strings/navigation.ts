/** Messages about tracks and the exercise catalog. */

export const navigation = {
  trackFinish: "See what you did",
  trackStep: (n: number, of: number) => `Step ${n} of ${of}`,
  trackModule: (n: number, of: number) => `Module ${n} of ${of}`,
  trackLesson: (minutes: number) => `Lesson · ${minutes} min`,
  trackExercise: (title: string) => `Exercise: ${title}`,
  trackReturn: "Back to your module",
  trackPrevious: "Previous in this track",
  trackNext: "Next in this track",
  nextKinds: { lesson: "Next lesson", exercise: "Next exercise", exam: "Next exam task", module: "Next module" },
  lessonRemaining: "To complete this lesson, run one of its commands or answer one of its questions.",
  trackOptional: (n: number) => `More practice, outside your track (${n})`,
  catalogCount: (shown: number, of: number) =>
    shown === 0 ? "No exercises match. Change or clear the filters." : `Showing ${shown} of ${of}`,
} as const;
