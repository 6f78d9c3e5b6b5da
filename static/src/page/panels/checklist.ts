/** The exercise of a page: which one it is, its run, its hints, its verdict. exercise.tsx shows it. */

import { effect, type Signal, signal } from "@preact/signals";
import type { StepView, Verdict } from "../../core/state.ts";
import type { Recording } from "../../core/recording.ts";
import { acceptsCheck, isProgramRun } from "../../core/spec.ts";
import type { ExerciseConfig, LessonLink } from "../config.ts";
import type { Lab } from "../lab.ts";
import type { WorkshopLesson } from "../class/lesson.ts";
import { allowed, isAssigned } from "../class/room.ts";
import { keepAttempt, onProgress, readProgress } from "../storage.ts";
import { strings } from "../strings.ts";
import { showInText, showTab } from "../tabs.ts";
import { ask } from "../course/dialog.ts";
import type { ExerciseProgress } from "../progress.ts";
import { motionReduced } from "../appearance.ts";
import { tableShown } from "./summary.tsx";
import { setNeeded, showControlsFor } from "./visibility.ts";

/** What the checklist asks of the page. */
export interface ExerciseActions {
  /** Resolves when the world of the exercise is being started; rejects if the exercise does not arrive. */
  start(exercise: ExerciseConfig): Promise<void>;
  leave(): void;
  /** The script that solves it. Rejects if it does not arrive. */
  solution(exercise: ExerciseConfig): Promise<string>;
  /** Types a script into the terminal, once the world stands that was just started. */
  play(script: string): void;
}

/** The page's exercises that the learner is led through, and the page that follows. */
export interface Route {
  readonly exercises: readonly string[];
  readonly next: Omit<LessonLink, "id"> | null;
}

/** The id of the section that has the task of an exercise. */
const anchor = (id: string): string => `exercise-${id}`;

export class Checklist {
  /** The list of steps is open. */
  readonly open = signal(false);
  /** A passed exercise has its moment until the learner goes on. */
  readonly moment = signal(false);
  /** Hints opened, by step. */
  readonly hints = signal<Readonly<Record<string, number>>>({});
  readonly begun = signal(false);
  readonly progress = signal(readProgress());
  /** The exercise that is shown, or going on. */
  readonly exercise: Signal<ExerciseConfig>;
  /** What went wrong with the solution. */
  readonly problem = signal("");
  /** The best attempt before the one that was just judged. */
  before: ExerciseProgress | undefined;
  private readonly taskInView = signal(false);
  private finalCheckAt: number | null = null;
  /** The learner has asked for a check in this page, and it has not been answered. */
  private checking = false;

  constructor(
    readonly lab: Lab,
    readonly exercises: readonly [ExerciseConfig, ...ExerciseConfig[]],
    readonly route: Route,
    readonly actions: ExerciseActions,
    private readonly host: HTMLElement,
    /** The learner's id in a course; empty for nobody in particular. */
    readonly who: string,
    readonly workshop: WorkshopLesson | null,
  ) {
    this.exercise = signal(this.firstToDo());
    this.follow();
    effect(() => {
      for (const exercise of exercises) {
        const running = this.begun.value && exercise === this.exercise.value;
        document.getElementById(anchor(exercise.id))?.classList.toggle("is-running", running);
      }
    });
    effect(() => {
      setNeeded("exercise-bar", this.begun.value || this.taskInView.value || this.problem.value !== "");
      if (this.begun.value) {
        showControlsFor(this.exercise.value.id);
      }
    });
    lab.explained.subscribe(() => {
      this.open.value = false;
    });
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
    lab.onNews((event, state) => {
      if (event.type === "violation" || (event.type === "step" && event.state === "failed")) {
        this.open.value = true;
      }
      if (event.type === "check" && event.what === "final") {
        this.finalCheckAt = event.state === "waiting" ? null : event.t;
      }
      if (event.type === "check" && event.what === "requested") {
        if (this.checking && event.state === "waiting") {
          queueMicrotask(() => lab.play()); // a paused simulation would never finish the reboot
        }
        this.checking = false;
      }
      if (event.type === "step" && event.state === "active" && event.t === this.finalCheckAt) {
        this.open.value = true; // to show why the final check reopened it
      }
      if (event.type === "verdict" && state.exercise?.verdict && !isProgramRun(lab.journal.recording())) {
        this.decide(state.exercise.verdict);
      }
    });
  }

  private firstToDo(): ExerciseConfig {
    return this.exercises.find(({ id }) => this.isToDo(id)) ?? this.exercises[0];
  }

  private isToDo(id: string): boolean {
    return this.route.exercises.includes(id) && this.progress.value.exercises[id]?.passed !== true;
  }

  /** follow shows the exercise whose task is being read, so that the button starts that one. One that goes on stays, and so does the choice of who is at the checklist. */
  private follow(): void {
    const read = new Set<string>();
    const observer = new IntersectionObserver((tasks) => {
      for (const { target, isIntersecting } of tasks) {
        if (isIntersecting) {
          read.add(target.id);
        } else {
          read.delete(target.id);
        }
      }
      this.taskInView.value = read.size > 0;
      if (!this.begun.value && !this.host.contains(document.activeElement)) {
        this.exercise.value = this.exercises.findLast(({ id }) => read.has(anchor(id))) ?? this.firstToDo();
      }
    }, { rootMargin: "0px 0px -50%" });
    for (const { id } of this.exercises) {
      const task = document.getElementById(anchor(id));
      if (task !== null) {
        observer.observe(task);
      }
    }
  }

  /** choose shows another exercise; one that goes on is left. Resolves to false if the learner declines. */
  async choose(id: string): Promise<boolean> {
    const found = this.exercises.find((exercise) => exercise.id === id);
    if (found !== undefined && found !== this.exercise.value) {
      if (this.begun.value && !(await this.leave())) {
        return false;
      }
      this.exercise.value = found;
    }
    return true;
  }

  /** adopt shows the checklist of a run that was not begun here; null is a run without an exercise of this page. */
  adopt(id: string | null): void {
    const found = this.exercises.find((exercise) => exercise.id === id);
    this.exercise.value = found ?? this.exercise.value;
    this.begun.value = found !== undefined;
    this.moment.value = false;
  }

  /** start begins it; false if it did not arrive, which `problem` then says, or if it is not done in the page. */
  async start(exercise = this.exercise.value): Promise<boolean> {
    if (exercise.kind === "program") {
      await this.showProgram(exercise);
      return false;
    }
    this.problem.value = "";
    this.open.value = false;
    this.moment.value = false;
    tableShown.value = false;
    if (this.workshop !== null && exercise.kind !== "runbook" && !(await this.workshop.mayStart(exercise.id))) {
      return false;
    }
    try {
      await this.actions.start(exercise);
    } catch {
      this.problem.value = strings.exerciseFailed;
      return false;
    }
    this.exercise.value = exercise; // whatever was read meanwhile
    this.begun.value = true;
    this.showTask(motionReduced() ? "auto" : "smooth");
    return true;
  }

  /** Leads to the panel of a programming exercise, or first to its task if the learner comes from another exercise. */
  async showProgram(exercise: ExerciseConfig): Promise<void> {
    const task = document.getElementById(anchor(exercise.id));
    const panel = task?.querySelector<HTMLElement>("[data-program]") ?? null;
    const first = exercise === this.exercise.value ? panel : task;
    if (await this.choose(exercise.id)) {
      this.open.value = false;
      showTab("text");
      showInText(first, "auto");
      panel?.focus({ preventScroll: true });
    }
  }

  showTask(behavior: ScrollBehavior): void {
    showInText(document.getElementById(anchor(this.exercise.value.id)), behavior);
  }

  /** next is the exercise of this page to go on with, in the order of the page; null if all are passed. */
  get next(): ExerciseConfig | null {
    const at = this.exercises.indexOf(this.exercise.value);
    const after = [...this.exercises.slice(at + 1), ...this.exercises.slice(0, at)];
    return after.find(({ id }) => this.isToDo(id)) ?? null;
  }

  /** Ends the attempt, after a confirmation if that discards unfinished work. Resolves to false if declined. */
  async leave(): Promise<boolean> {
    const { id, title, kind } = this.exercise.value;
    const inputs = new Set(this.lab.journal.recording()?.inputs.map(([, { type }]) => type));
    const unfinished = kind !== "runbook" && !this.lab.judged && inputs.has("line") && !inputs.has("reveal");
    const question = { title: strings.abandonTitle, text: strings.abandonText(title ?? id), yes: strings.abandonYes };
    if (unfinished && !(await ask({ ...question, danger: true }))) {
      return false;
    }
    this.begun.value = false;
    this.open.value = false;
    this.moment.value = false;
    this.actions.leave();
    return true;
  }

  /** reveal plays the solution in a world of its own, once the learner is sure. */
  async reveal(): Promise<void> {
    const exercise = this.exercise.value;
    if (exercise.kind === "program") {
      return this.showProgram(exercise);
    }
    const cost = isAssigned(exercise.id) ? ` ${strings.solutionCost(allowed(exercise.id).solutionCost)}` : "";
    const sure = await ask({ title: strings.revealTitle, text: strings.revealText + cost, yes: strings.revealYes });
    if (!sure) {
      return;
    }
    const script = await this.actions.solution(exercise).catch(() => null);
    if (script === null) {
      this.problem.value = strings.solutionFailed;
    } else if (await this.start(exercise)) {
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
    this.open.value = true;
  }

  async openHint(step: StepView): Promise<void> {
    const { hintCost } = allowed(this.exercise.value.id);
    if (hintCost > 0 && !(await ask({ title: strings.hintTitle, text: strings.hintCost(hintCost), yes: strings.hintYes }))) {
      return;
    }
    const open = (this.hints.value[step.id] ?? 0) + 1;
    this.hints.value = { ...this.hints.value, [step.id]: open };
    this.lab.input({ type: "hint", step: step.id });
    const hint = `[data-step="${CSS.escape(step.id)}"] .hint:last-of-type`;
    requestAnimationFrame(() => this.host.querySelector(hint)?.scrollIntoView({ block: "nearest" }));
    if (this.workshop !== null && !this.lab.playing.value) {
      this.lab.step("tick"); // a paused simulation would not record it
    }
  }

  /** refresh reads progress that somebody else has changed. */
  refresh(): void {
    this.progress.value = readProgress();
  }

  private decide(verdict: Verdict): void {
    const { id, kind } = this.exercise.value;
    this.before = readProgress().exercises[id];
    if (kind !== "runbook") {
      keepAttempt(id, verdict);
    }
    this.refresh();
    this.moment.value = verdict.passed && !verdict.revealed && kind !== "runbook";
    this.open.value = !this.moment.value;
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
