/** The attempt on an exercise's page: starting it, its hints, its checks and its result. exercise.tsx shows it. */

import { effect, signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import { acceptsCheck, isProgramRun } from "../../core/spec.ts";
import type { ExerciseView, StepView, Verdict } from "../../core/state.ts";
import { regradedSpecs } from "../class/corrected.ts";
import type { WorkshopLesson } from "../class/lesson.ts";
import { steadyStatus } from "../class/outbox.ts";
import { allowed, isAssigned } from "../class/room.ts";
import type { ExerciseConfig, LabConfig } from "../config.ts";
import { ask } from "../course/dialog.ts";
import { solutionProblem } from "../course/variants.ts";
import type { Lab } from "../lab.ts";
import type { ExerciseProgress } from "../progress.ts";
import type { Keeper } from "../runs/keeper.ts";
import { keepAttempt, onProgress, readProgress } from "../storage.ts";
import { strings } from "../strings.ts";
import { showTab } from "../tabs.ts";
import { tableShown } from "./summary.tsx";

/** What the checklist asks of the page. */
export interface ExerciseActions {
  /** Resolves when the exercise's cluster is being started; rejects if the exercise does not arrive. */
  start(): Promise<void>;
  /** The script that solves it. Rejects if it does not arrive. */
  solution(): Promise<string>;
  /** Types a script into the terminal, once the cluster that was just started is ready. */
  play(script: string): void;
}

export class Checklist {
  /** Hints opened, by step. */
  readonly hints = signal<Readonly<Record<string, number>>>({});
  readonly progress = signal(readProgress());
  /** Why the exercise or its solution could not be started. */
  readonly problem = signal("");
  /** The best attempt before the one that was just judged. */
  before: ExerciseProgress | undefined;
  /** The learner has asked for a check in this page, and it has not been answered. */
  private checking = false;

  constructor(
    readonly lab: Lab,
    readonly exercise: ExerciseConfig,
    readonly config: LabConfig,
    private readonly actions: ExerciseActions,
    readonly workshop: WorkshopLesson | null,
    readonly keeper: Keeper,
  ) {
    onProgress(() => this.refresh());
    lab.onReset(() => {
      if (lab.history.count === 0) {
        this.hints.value = {};
      }
    });
    effect(() => {
      if (!lab.arriving.value) {
        this.hints.value = hintsIn(lab.journal.recording()); // of a run that was replayed
      }
    });
    lab.onNews((event, { exercise: run }) => {
      if (event.type === "check" && event.what === "requested") {
        if (this.checking && event.state !== undefined) {
          queueMicrotask(() => lab.play()); // a paused simulation would never finish the reboot or the audit
        }
        this.checking = false;
      }
      if (event.type === "verdict" && run?.id === exercise.id && run.verdict !== null) {
        this.record(run.verdict);
      }
    });
  }

  /** The attempt at the instant that is shown. Null while it starts, and if the page shows another run. */
  get run(): ExerciseView | null {
    const { exercise } = this.lab.watched();
    return exercise?.id === this.exercise.id ? exercise : null;
  }

  /** The result on the workshop's server, after an explanation if a correction can make it differ from the page's. */
  get serverResult(): string {
    const spec = this.run === null ? undefined : this.lab.journal.recording()?.exercise?.sha256;
    const status = steadyStatus(this.exercise.id);
    return regradedSpecs.value.has(spec ?? "") ? `${strings.checksPredateCorrection} ${status}` : status;
  }

  /** Starts a fresh attempt. Returns false if it did not, in which case `problem` may say why. */
  async start(): Promise<boolean> {
    const { id, kind } = this.exercise;
    this.problem.value = "";
    tableShown.value = false;
    if (this.workshop !== null && kind !== "runbook" && !(await this.workshop.mayStart(id))) {
      return false;
    }
    try {
      await this.actions.start();
    } catch {
      this.problem.value = strings.exerciseFailed;
      return false;
    }
    return true;
  }

  /** Plays the solution in a fresh cluster, once the learner is sure. */
  async reveal(): Promise<void> {
    const { id } = this.exercise;
    const cost = isAssigned(id) ? strings.solutionCost(allowed(id).solutionCost) : strings.revealPractice;
    const text = `${strings.revealText} ${cost}`;
    const sure = await ask({ title: strings.revealTitle, text, yes: strings.revealYes });
    if (!sure) {
      return;
    }
    const script = await this.actions.solution().catch((error: unknown) => {
      this.problem.value = solutionProblem(error);
      return null;
    });
    if (script !== null && (await this.start())) {
      this.lab.input({ type: "reveal" });
      this.actions.play(script);
    }
  }

  get canCheck(): boolean {
    const { lab } = this;
    const recording = lab.journal.recording();
    const running = lab.health.value.is === "running" && !lab.arriving.value && lab.archive.value === null;
    return running && !lab.judged && recording !== null && acceptsCheck(recording, lab.labs.today.sha256);
  }

  /** Checks the latest state of the run. An input at a rewound position would branch off and leave later work behind. */
  check(): void {
    const { lab } = this;
    lab.toNow();
    this.checking = true;
    lab.input({ type: "check" });
    if (!lab.playing.value || lab.pace.rushing) {
      lab.step("tick"); // the grader responds at the end of a tick
    }
  }

  /** Opens a step's next hint, if it has one, and shows the latest. */
  async openHint(step: StepView): Promise<void> {
    const opened = this.hints.value[step.id] ?? 0;
    if (opened < step.hints.length && !(await this.takeHint(step.id, opened + 1))) {
      return;
    }
    showTab("text");
    const hint = `[data-step="${CSS.escape(step.id)}"] .hint:last-of-type`;
    requestAnimationFrame(() => document.querySelector(hint)?.scrollIntoView({ block: "nearest" }));
  }

  private async takeHint(step: string, number: number): Promise<boolean> {
    const { hintCost } = allowed(this.exercise.id);
    if (
      hintCost > 0 &&
      !(await ask({ title: strings.hintTitle, text: strings.hintCost(hintCost), yes: strings.hintYes }))
    ) {
      return false;
    }
    this.hints.value = { ...this.hints.value, [step]: number };
    this.lab.input({ type: "hint", step });
    if (this.workshop !== null && !this.lab.playing.value) {
      this.lab.step("tick"); // a paused simulation would not record it
    }
    return true;
  }

  /** refresh reads progress that somebody else has changed. */
  refresh(): void {
    this.progress.value = readProgress();
  }

  /** A runbook and a program are graded by their own panels. */
  private record(verdict: Verdict): void {
    const { id, kind } = this.exercise;
    const recording = this.lab.journal.recording();
    if (kind !== "runbook" && recording !== null && !isProgramRun(recording) && this.keeper.counts(recording)) {
      this.before = readProgress().exercises[id];
      keepAttempt(id, verdict);
      this.refresh();
    }
  }
}

/** hintsIn counts the hints that were opened in a run, by step. */
function hintsIn(recording: Recording | null): Record<string, number> {
  const open: Record<string, number> = {};
  for (const [, input] of recording?.inputs ?? []) {
    if (input.type === "hint") {
      open[input.step] = (open[input.step] ?? 0) + 1;
    }
  }
  return open;
}
