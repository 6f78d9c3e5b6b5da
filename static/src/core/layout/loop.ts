/** Runs the trials that layout.wasm asks for, until its report is complete. `quorumlab layout` has the same loop. */

import type { Leg, Run } from "./modules.ts";
import type { Answer, Layout, Progress, Question, Trial } from "./types.ts";

export interface Modules {
  ask<Q extends Question>(question: Q): Promise<Answer<Q>>;
  /** Must start legs in the order of its calls, and may run several concurrently. */
  simulate(leg: Leg): Promise<Run>;
}

export interface Outcome extends Omit<Progress, "trials"> {
  /** The finished trials, by ID. */
  readonly runs: readonly Run[];
}

/** Calls `show` after each trial. Rejects if the layout is invalid, or if a call of `modules` does. */
export async function testLayout(layout: Layout, modules: Modules, show: (outcome: Outcome) => void): Promise<Outcome> {
  const starts = new Starts(modules);
  const runs: Run[] = [];
  const ask = async (): Promise<Progress> => {
    const answer = await modules.ask({ type: "test", layout, results: runs.map((run) => run.measures) });
    if (answer.type === "error") {
      throw new Error(answer.text);
    }
    return answer;
  };

  for (;;) {
    let { trials, done, total, report } = await ask();
    if (trials.length === 0) {
      return { done, total, report, runs };
    }
    show({ done, total, report, runs });
    // Once every checkpoint exists, the trials can run row by row, so that the first rows appear early.
    await Promise.all(trials.map((trial) => starts.of(trial)));
    const runTrial = async (trial: Trial): Promise<void> => {
      const { id, world, seed, lines } = trial;
      runs[id] = await modules.simulate({
        world,
        seed,
        from: await starts.of(trial),
        lines: lines.slice(1),
        save: false,
      });
      show({ done: ++done, total, report, runs });
    };
    const runRow = async (failure: string): Promise<void> => {
      await Promise.all(trials.filter((trial) => trial.failure === failure).map(runTrial));
      ({ report } = await ask());
      show({ done, total, report, runs });
    };
    const failures = new Set([...report.failures, ...trials.map((trial) => trial.failure)]);
    await Promise.all([...failures].filter((name) => trials.some((trial) => trial.failure === name)).map(runRow));
  }
}

/** Checkpoints that trials share: one for each cluster and seed, and one after each first line. */
class Starts {
  private readonly saved = new Map<string, Promise<Run>>();

  constructor(private readonly modules: Modules) {}

  /** Returns the checkpoint after a trial's first line. */
  of({ world, seed, lines }: Trial): Promise<Run> {
    const booted = this.once([world, seed], () => this.modules.simulate({ world, seed, lines: [], save: true }));
    return this.once([world, seed, lines[0]], async () =>
      this.modules.simulate({ world, seed, from: await booted, lines: lines.slice(0, 1), save: true }),
    );
  }

  private once(name: unknown, make: () => Promise<Run>): Promise<Run> {
    const key = JSON.stringify(name);
    const run = this.saved.get(key) ?? make();
    this.saved.set(key, run);
    return run;
  }
}
