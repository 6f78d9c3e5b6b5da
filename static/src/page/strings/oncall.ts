/** Messages about incidents, which the exam also uses. Those of the on-call page alone are in oncallpage.ts. */

import { inLocale } from "./locale.ts";

export const text = inLocale({
  levels: { easy: "Easy", medium: "Medium", hard: "Hard" },
  badNumber: (most: number, from: number, to: number) =>
    `An incident number is a whole number from 1 to ${most}, or from ${from} to ${to}.`,
  noMatch: "This site has no incident that matches the link. Choose a difficulty instead.",
  loadFailed: "The incident could not load. Check your connection and try again.",
  notAssigned: "Your workshop’s incident is not available. Check that the item is open and the server is reachable.",

  incident: (number: number) => `Incident ${number}`,
  assigned: "Workshop incident",
  copyLink: "Copy link",
  monitoring: "Monitoring",
  workload: "Workload",
  workloadStates: { ok: "Requests succeed", slow: "Requests are slow", failing: "Requests fail" },
  workloadCounts: (failed: number, all: number) => `${failed} of ${all} failed`,
  workloadLost: (writes: number) => `Acknowledged writes missing: ${writes}`,

  results: { resolved: "Resolved", misdiagnosed: "Repaired, but misdiagnosed", unresolved: "Not resolved" },
  points: (points: number, of: number) => `${points} of ${of} points`,
  resolvedUnsafely: "Resolved, but not safely",
  score: { repair: "Repair", diagnosis: "Diagnosis", safety: "Safety" },
  partOf: (points: number, of: number) => `${points} of ${of}`,
  penalty: (points: number) => (points === 0 ? "No deduction" : `−${points}`),
  figures: {
    recovery: "Time to recovery",
    failed: "Failed requests",
    lost: "Acknowledged writes lost",
    outages: "Outages that you caused",
    commands: "Commands",
  },
  notRecovered: "Unresolved",
  againTitle: "Start a new incident?",
  againText: "You have seen the cause of this one, so you get another. Your best result counts.",
  againYes: "Page me",
  debriefUnsent: "A new incident can start once the server has your last one. Check your connection and try again.",

  referenceFailed: "The reference repair could not run. Check your connection and try again.",
  referenceClosed: "The reference repair is not available while a workshop withholds solutions.",
  referenceAsk: "Show the reference repair?",
  referenceYes: "Show it",
  columns: { measure: "Measure", yours: "Your repair", branch: "This branch" },
});
