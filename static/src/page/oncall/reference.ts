/** Runs the reference repair in a second simulation, for its transcript and its figures. */

import { signal } from "@preact/signals";
import type { Json } from "../../core/json.ts";
import type { Outcome } from "../../core/runbook.ts";
import { specOf } from "../../core/spec.ts";
import { labModule } from "../../worker/module.ts";
import { Trials } from "../runbook/trials.ts";
import { text } from "../strings/oncall.ts";
import { Unavailable } from "./catalog.ts";
import { Report } from "./report.ts";
import type { Shift } from "./shift.ts";
import { type Step, transcriptOf } from "./transcript.ts";

export class Reference {
  /** Null until the repair has run. */
  readonly report = signal<Report | null>(null);
  readonly transcript = signal<readonly Step[]>([]);
  readonly shown = signal(false);
  readonly problem = signal("");
  private trials: Trials | null = null;

  constructor(private readonly shift: Shift) {
    shift.incident.identity.subscribe(() => {
      this.trials?.stop();
      this.trials = null;
      this.report.value = null;
      this.hide();
    });
  }

  hide(): void {
    this.shown.value = false;
  }

  async show(): Promise<void> {
    this.shown.value = true;
    this.problem.value = "";
    try {
      await this.run();
    } catch (error) {
      this.trials?.stop();
      this.trials = null;
      this.problem.value = error instanceof Unavailable ? error.message : text.referenceFailed;
    }
  }

  private async run(): Promise<void> {
    const { incident, lab, config } = this.shift;
    const identity = incident.identity.value;
    const recording = incident.debrief.value?.recording;
    if (this.trials !== null || identity === null || recording?.exercise === undefined) {
      return;
    }
    const source = lab.labs.of(recording.lab) ?? lab.labs.today;
    const trials = new Trials(config.trials ?? "", () => labModule(source));
    this.trials = trials;
    const script = await this.shift.solution(identity);
    if (script === null) {
      this.trials = null;
      this.hide();
    } else if (this.trials === trials) {
      const exercise = { ...recording.exercise, spec: specOf(recording) as Json };
      const { world, seed } = recording;
      const trial = { lab: source.sha256, world, seed, exercise, script, mayLose: true, keepEvents: true };
      await trials.run([trial], (outcome) => this.finish(outcome, script));
    }
  }

  private finish({ events = [] }: Outcome, script: string): void {
    const report = new Report();
    for (const event of events) {
      report.observe(event);
    }
    this.transcript.value = transcriptOf(script, events);
    this.report.value = report;
  }
}
