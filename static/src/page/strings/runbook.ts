/** The sentences of runbooks: a script that is tried on many seeds. */

import type { Summary, Why } from "../../core/runbook.ts";

const count = (n: number, one: string, many: string): string => `${n} ${n === 1 ? one : many}`;

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

export const runbook = {
  runbookScript: "Your script",
  runbookPlaceholder: "# Write what you would type at the prompt, line by line.\n# Every seed has another leader and other delays, so ask\n# the cluster, and wait until it is ready.",
  runbookRun: (seeds: number) => `Run it on ${count(seeds, "seed", "seeds")}`,
  runbookSeeds: "How many seeds",
  runbookSeedCount: (n: number) => count(n, "seed", "seeds"),
  runbookStop: "Stop",
  runbookWatch: "Watch it once",
  runbookProgress: (done: number, of: number) => `${done} of ${count(of, "seed", "seeds")} tried`,
  runbookHolds: (holds: number, of: number, seed: number) => `Holds on ${holds} of ${of}${seed > 0 ? `: see seed ${seed}` : ""}`,
  runbookPassed: "Passed.",
  runbookMore: (n: number) => `To pass, it has to hold on ${n} seeds or more.`,
  runbookCost: (s: Summary) =>
    `Median cost: ${seconds(s.medianMs)} without a leader and ${count(s.medianFailed, "unanswered request", "unanswered requests")}. Worst: ${seconds(s.worstMs)} and ${s.worstFailed}.${s.holds > 0 ? ` Within par on ${s.withinPar} of the ${s.holds} that hold.` : ""}`,
  runbookSeed: (seed: number) => `Seed ${seed}`,
  runbookSee: "See it",
  runbookMoreBad: (n: number) => `and ${n} more`,
  runbookFailed: (why: string) => `Your script could not run: ${why}`,
  runbookOnce: (n: number) => `That was one seed. To pass, the script has to hold on ${n}: run it next to the task.`,
  runbookWhy: (why: Why): string => {
    switch (why.is) {
      case "refused":
        return "the lab refused the exercise: reload the page";
      case "late":
        return "the cluster was not ready within a minute";
      case "stuck":
        return `“${why.line}” was still running after ten minutes. Is it waiting for input?`;
      case "incomplete":
        return "the script ends in the middle of a command";
      case "unsettled":
        return "recovery: the cluster did not settle in time for the final check";
      case "crash":
        return `the lab crashed: ${why.text}`;
      case "not-linearizable":
        return `safety: what clients were told about ${why.key} is not linearizable`;
      case "unjudged":
        return `safety: a value was written twice to ${why.key}, so its history cannot be judged`;
      case "violation":
        return `safety: ${why.text}`;
      case "step":
        return `recovery: ${why.title}${why.seen === "" ? "" : `; seen: ${why.seen}`}`;
    }
  },
} as const;
