/** Messages about tracks and the exercise catalog. */

export const navigation = {
  trackExam: "Take the mock exam",
  trackEnd: "Choose your next track",
  trackOverview: "Review your progress",
  trackStep: (n: number, of: number) => `Step ${n} of ${of}`,
  trackPrevious: "Previous in this track",
  trackNext: "Next in this track",
  trackOptional: "This exercise is not part of your track. Skip to: ",
  catalogCount: (shown: number, of: number) =>
    shown === 0 ? "No exercises match. Change or clear the filters." : `Showing ${shown} of ${of}`,
} as const;
