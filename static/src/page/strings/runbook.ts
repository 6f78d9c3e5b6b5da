/** The sentences of runbooks: a script that is tried on many seeds. */

import type { Summary, Why } from "../../core/runbook.ts";
import { count } from "./grammar.ts";

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

export const runbook = {
  runbookScript: "Your script",
  runbookPlaceholder: "# Enter shell commands, one per line.\n# The leader and the delays depend on the random seed,\n# so query the cluster and wait until it is ready.",
  runbookRun: (seeds: number) => `Run it on ${count(seeds, "seed", "seeds")}`,
  runbookSeeds: "Number of random seeds",
  runbookSeedCount: (n: number) => count(n, "seed", "seeds"),
  runbookStop: "Stop",
  runbookWatch: "Watch it once",
  runbookProgress: (done: number, of: number) => `${done} of ${count(of, "seed", "seeds")} tried`,
  runbookHolds: (holds: number, of: number, seed: number) => `Passes on ${holds} of ${of}${seed > 0 ? `: see seed ${seed}` : ""}`,
  runbookPassed: "Passed.",
  runbookMore: (n: number) => `The script must pass with at least ${n} random seeds.`,
  runbookMoreToSubmit: (n: number) => `To submit this version of the script, run it with at least ${n} random seeds.`,
  runbookServerGrades: "The workshop’s server grades this script with its own random seeds.",
  runbookCost: (s: Summary) =>
    `Median impact: ${seconds(s.medianMs)} without a leader and ${count(s.medianFailed, "failed request", "failed requests")}. Worst: ${seconds(s.worstMs)} and ${s.worstFailed}.${s.holds > 0 ? ` Within par on ${s.withinPar} of the ${s.holds} passing runs.` : ""}`,
  runbookSeed: (seed: number) => `Seed ${seed}`,
  runbookSee: "Replay",
  runbookMoreBad: (n: number) => `and ${n} more`,
  runbookFailed: (why: string) => `Your script could not run: ${why}`,
  runbookOnce: "This run used one random seed, and does not count. To test your script with more, use the Run button under it.",
  runbookWhy: (why: Why): string => {
    switch (why.is) {
      case "refused":
        return "the lab could not load the exercise: reload the page";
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
        return `safety: the history of ${why.key} is not linearizable`;
      case "unjudged":
        return `safety: the same value was written to ${why.key} twice, so its history cannot be checked`;
      case "violation":
        return `safety: ${why.text}`;
      case "step":
        return `recovery: ${why.title}${why.seen === "" ? "" : `; observed: ${why.seen}`}`;
    }
  },
} as const;
