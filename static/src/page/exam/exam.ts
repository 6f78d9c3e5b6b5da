/** The mock exam: a sitting goes on here, whatever is drawn. Its clock is a real one; its clusters stand still while nobody is at them. */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import type { Spec } from "../../core/spec.ts";
import { impatient } from "../class/api.ts";
import { scoped } from "../class/member.ts";
import { inRoom, runToResume, viewSolution } from "../class/room.ts";
import { refreshStatus, status } from "../class/status.ts";
import { outrun } from "../class/upload.ts";
import { Work } from "../class/work.ts";
import type { ExerciseConfig, LabConfig, LessonLink } from "../config.ts";
import { ask } from "../course/dialog.ts";
import { learner } from "../course/learner.ts";
import { type Own, ownOf } from "../course/variants.ts";
import type { Lab } from "../lab.ts";
import type { Found, Keeper } from "../runs/keeper.ts";
import { loaded } from "../runs/loaded.ts";
import { keepAttempt, keepExam, read, write } from "../storage.ts";
import { duration, strings } from "../strings.ts";
import { showTab } from "../tabs.ts";
import { type Countdown, countdown } from "./countdown.ts";
import type { Sealed } from "./sealed.ts";
import { askContinuation, forgetSealedTasks, sealedTask } from "./sealedtasks.ts";
import { isRunning, settle } from "./settle.ts";
import { end, follow, left, newSitting, percent, readSitting, type Sitting, scoreOfTask, type Task, total, withTask } from "./sitting.ts";
import { isLost, isWithheld, openedAnywhere, prefetchTasks, serverAttempt, startAttempt, submitAttempt, takeLinkedTask } from "./workshop.ts";

/** What the exam asks of the page. */
export interface ExamActions {
  begin(own: Own): void;
  /** Goes on at the end of a run of this sitting. */
  resume(recording: Recording): void;
  /** Shows a finished run with its explanations, at an instant in microseconds or at its end. */
  watch(recording: Recording, at: number | null): void;
  /** Begins a world and types a script into it. */
  play(own: Own, script: string): void;
}

const NAME = "exam";
const TICK_MS = 1_000;

/** Where the runs of a task are kept. */
const placeOf = (id: string): string => scoped(`${NAME}.${id}`);

export class Exam {
  readonly sitting;
  /** As of the last second. */
  readonly clock = signal<Countdown>({ ms: 0, phase: "attempt", percent: 100 });
  /** The text of the task that is worked on; null while it is on its way. */
  readonly own = signal<Own | null>(null);
  readonly problem = signal("");
  /** The task continues without some inputs that this browser had. */
  readonly setAside = signal(false);
  /** Something is being put away or fetched: the next thing waits. */
  readonly busy = signal(false);
  /** The exam is over, and its clusters are settling before the report. */
  readonly ending = signal(false);
  /** Resolves when the task that is being left has settled and is saved. */
  private leaving = Promise.resolve();
  /** Its tasks, and behind them those that it had earlier: a sitting keeps what it was begun with. */
  private readonly known: readonly ExerciseConfig[];
  readonly work: Work | null = null;
  private confirmingEnd = false;
  /** Counts the calls of enter, of which only the latest may take effect. */
  private entries = 0;

  constructor(
    readonly config: LabConfig & Required<Pick<LabConfig, "exam">>,
    readonly lab: Lab,
    private readonly seal: Sealed,
    private readonly keeper: Keeper,
    private readonly actions: ExamActions,
  ) {
    this.known = [...config.exercises, ...(config.exam.earlier ?? [])];
    this.sitting = signal<Sitting | null>(this.kept());
    lab.examTask.value = true;
    this.lock(false);
    setInterval(() => this.tick(), TICK_MS);
    keeper.onSaved = (recording) => this.note(recording);
    if (inRoom()) {
      const atTask = () => this.going && this.sitting.value?.managed && this.own.value !== null;
      this.work = new Work(lab, ({ exercise }) => (atTask() && exercise?.id) || null, () => seal.attempt);
      outrun.subscribe((upload) => {
        if (upload?.id === this.work?.current.peek() && atTask() && !this.busy.peek() && !this.ending.peek()) {
          this.keeper.save();
          this.retry();
        }
      });
    }
  }

  get going(): boolean {
    return this.sitting.value !== null && this.sitting.value.ended === null;
  }

  /** Staff have stopped the clock. */
  get paused(): boolean {
    return this.going && this.sitting.value?.paused !== undefined;
  }

  /** A sealed task's cluster is only for the attempt: staff may reopen that. */
  get hidesCluster(): boolean {
    return this.paused || (this.sitting.value?.sealed === true && !this.going);
  }

  /** goOn returns to a sitting that this browser has kept; false if there is none that goes on. */
  goOn(): boolean {
    const { value } = this.sitting;
    if (value === null || !this.going) {
      return false;
    }
    if (value.managed) {
      prefetchTasks(value);
    }
    const over = value.endRequested !== undefined || (!value.managed && left(value, Date.now()) === 0);
    if (over && !value.tasks.some(({ unsettled }) => unsettled)) {
      this.close(value.ends);
      return false;
    }
    this.lock(true);
    if (!over) {
      void this.enter(takeLinkedTask(value) ?? value.at);
    }
    this.tick();
    return true;
  }

  /** beginEarlier is begin with the tasks that the exam had earlier: a second set to practise with. */
  beginEarlier(): void {
    this.sit(this.config.exam.earlier ?? []);
  }

  /** begin lets an earlier sitting go, with its runs. */
  begin(): void {
    if (!inRoom() || (status.value !== null && status.value.exam === undefined)) {
      this.sit(this.config.exercises);
    } else if (!this.busy.value) {
      this.busy.value = true;
      void startAttempt().then((problem) => {
        this.busy.value = false;
        this.problem.value = problem;
      });
    }
  }

  /** Follows the server's attempt, which may have started or ended on another device, or been changed by staff. */
  followServer(): void {
    let breaks: number | undefined;
    status.subscribe(() => {
      const attempt = serverAttempt();
      const { value } = this.sitting;
      if (value !== null && isLost(value)) {
        void this.finish(); // submits the work so far, for staff to review
        return;
      }
      if (attempt === null || this.ending.value) {
        return;
      }
      const ids = (sitting: Sitting): string => sitting.tasks.map(({ id }) => id).join();
      // Staff can change a sealed exam's tasks after their preview.
      const recomposed = value?.sealed && !this.going && attempt.tasks.length > 0 && ids(attempt) !== ids(value);
      if (attempt.name !== value?.name || recomposed) {
        if (attempt.ended === null) {
          prefetchTasks(attempt);
        }
        this.open(attempt);
        return;
      }
      this.change(follow(value, attempt, Date.now()));
      this.lock(this.going);
      this.tick();
      const resumed = value.sealed && value.paused !== undefined && !this.paused && this.own.value === null;
      if (this.going && (value.ended !== null || resumed)) {
        prefetchTasks(attempt);
        void this.enter(takeLinkedTask(value) ?? value.at);
      } else if (value.sealed && breaks !== status.value?.exam?.attempt?.breaks) {
        this.work?.save(); // shows the server that nothing was entered during the break
      }
      breaks = status.value?.exam?.attempt?.breaks;
    });
  }

  private sit(tasks: readonly ExerciseConfig[]): void {
    const mine = learner();
    const chance = newName();
    this.open(newSitting(mine === "" ? chance : `${mine}/${chance}`, tasks, this.config.exam.minutes, Date.now()));
  }

  private open(sitting: Sitting): void {
    for (const { id } of [...this.known, ...sitting.tasks, ...(this.sitting.value?.tasks ?? [])]) {
      this.keeper.clear(placeOf(id)); // those of a sitting before are no part of this one
    }
    this.change(sitting);
    this.lock(this.going);
    if (this.going) {
      this.tick();
      void this.enter(takeLinkedTask(sitting) ?? 0);
    }
  }

  /** kept is the sitting that this browser has, whatever the exam's tasks are by now. */
  private kept(): Sitting | null {
    return readSitting(read(scoped(NAME)), this.known.map(({ id }) => id));
  }

  /** taskOf gives a task by its id, also one that the exam had earlier. */
  taskOf(id: string): ExerciseConfig | undefined {
    return this.known.find((task) => task.id === id);
  }

  /** goTo leaves a task as it is and goes to another. */
  async goTo(at: number): Promise<void> {
    if (this.busy.value || this.ending.value || !this.going || at === this.sitting.value?.at) {
      return;
    }
    this.busy.value = true;
    this.leaving = this.own.value === null ? Promise.resolve() : this.putAway();
    await this.leaving;
    this.busy.value = false;
    if (!this.ending.value) {
      await this.enter(at);
    }
  }

  flag(): void {
    const { value } = this.sitting;
    if (value !== null) {
      this.change(withTask(value, value.at, { flagged: value.tasks[value.at]?.flagged !== true }));
    }
  }

  async askEnd(): Promise<void> {
    const { value } = this.sitting;
    if (value === null) {
      return;
    }
    const unopened = value.tasks.filter(({ id, result }) => result === null && !openedAnywhere(id)).length;
    const seconds = Math.ceil(countdown(value, Date.now()).ms / 1000);
    const text = strings.examEndText(unopened, seconds > 0 ? duration(seconds) : "");
    if (await ask({ title: strings.examEndTitle, text, yes: strings.examEndYes, danger: true })) {
      this.requestEnd();
    }
  }

  private requestEnd(): void {
    if (this.sitting.value !== null && this.going && !this.ending.value) {
      this.change({ ...this.sitting.value, endRequested: Date.now() });
      void this.finish();
    }
  }

  /** retry asks again for a task that did not arrive. */
  retry(): void {
    void this.enter(this.sitting.value?.at ?? 0);
  }

  recordingOf(id: string): Recording | null {
    return this.keeper.find(placeOf(id))?.kept.run.recording ?? null;
  }

  /** seeRun shows how a task went, at an instant of it or at its end. */
  seeRun(id: string, at: number | null): void {
    const recording = this.recordingOf(id);
    if (recording !== null) {
      this.actions.watch(recording, at);
      showTab("lab");
    }
  }

  async seeSolution(id: string): Promise<void> {
    const cost = (this.sitting.value?.managed && status.value?.solutionCost) || 0;
    const question = { title: strings.revealTitle, text: strings.solutionCost(cost), yes: strings.revealYes };
    if (cost > 0 && !(await ask(question))) {
      return;
    }
    const own = await this.ownOf(id);
    const fail = (error: Error): void => void (this.problem.value = error.message || strings.solutionFailed);
    const solution = this.sitting.value?.managed ? await viewSolution(id).catch(fail) : own?.variant?.solution;
    if (own && solution) {
      this.actions.play(own, solution);
      showTab("lab");
    }
  }

  /** ownOf is a task as it is in this sitting; null if it does not arrive, which `problem` then says. */
  async ownOf(id: string): Promise<Own | null> {
    const config = this.taskOf(id);
    const { value } = this.sitting;
    if (value?.sealed) {
      const own = await sealedTask(value.name, id);
      this.problem.value = own === null && !this.paused ? strings.examTaskFailed : "";
      return own;
    }
    if (config === undefined || value === null) {
      return null;
    }
    try {
      const own = await ownOf(config, value.name, () => 1);
      this.problem.value = "";
      return own;
    } catch {
      this.problem.value = strings.examTaskFailed;
      return null;
    }
  }

  lessonOf(id: string): LessonLink | undefined {
    const task = this.taskOf(id);
    const lesson = this.config.lessons.find((one) => one.id === task?.lesson);
    return lesson && { ...lesson, ...task?.section };
  }

  private async enter(at: number): Promise<void> {
    const { value } = this.sitting;
    const task = value?.tasks[at];
    if (value === null || task === undefined) {
      return;
    }
    this.change({ ...value, at });
    this.own.value = null;
    const found = task.result === null ? null : this.keeper.find(placeOf(task.id));
    if (value.sealed) {
      return this.enterSealed(at, task, found);
    }
    const resumable = value.managed ? runToResume(task.id, found?.kept.run.recording) : null;
    const [own, saved] = await Promise.all([this.ownOf(task.id), resumable]);
    if (own === null || this.sitting.value?.at !== at || !this.going || this.ending.value) {
      return;
    }
    if (saved === "unknown" && found === null && openedAnywhere(task.id)) {
      this.problem.value = strings.examTaskFailed;
      return;
    }
    this.own.value = own;
    this.keeper.moveTo(placeOf(task.id));
    if (saved !== null && saved !== "unknown") {
      this.work?.adopt(task.id, saved);
      this.actions.resume(saved.recording);
    } else if (found === null) {
      this.change(withTask(this.sitting.value, at, { result: { steps: [], violations: [] } }));
      this.actions.begin({ ...own, exercise: { ...own.exercise, exam: true } });
    } else {
      this.keeper.goOn(found);
      this.actions.resume(found.kept.run.recording);
    }
  }

  /** Continues a task where the server says, after offering it this browser's run. Offline, that run continues. */
  private async enterSealed(at: number, { id, result }: Task, found: Found | null): Promise<void> {
    const entry = ++this.entries;
    const local = found?.kept.run.recording;
    const steps = result?.steps ?? [];
    const upload = (run: Recording): void =>
      this.work?.upload(id, run, steps.filter(({ state }) => state === "passed").length, steps.length);
    this.setAside.value = false;
    if (local !== undefined) {
      upload(local);
    }
    const [own, continuation] = await Promise.all([this.ownOf(id), askContinuation(id, local)]);
    const { value } = this.sitting;
    if (own === null || value === null || entry !== this.entries || !this.going || this.paused || this.ending.value) {
      return;
    }
    if (continuation === null && found === null && openedAnywhere(id)) {
      this.problem.value = strings.examTaskFailed;
      return;
    }
    const run = continuation?.run ?? "local";
    this.setAside.value = continuation?.setAside === true;
    this.own.value = own;
    this.lab.examTask.value = (own.variant?.spec as Spec | undefined)?.incident === undefined;
    this.change(withTask(value, at, { result: result ?? { steps: [], violations: [] } }));
    this.keeper.moveTo(placeOf(id));
    if (run === "local" && found !== null) {
      this.keeper.goOn(found);
      this.actions.resume(found.kept.run.recording);
    } else if (typeof run === "string") {
      this.actions.begin(own);
    } else {
      upload(run); // before anything is typed ahead, which would then be in doubt after a pause
      this.actions.resume(run);
    }
  }

  /** Lets the current task settle and saves its run. A run that is still loading settles when the exam ends. */
  private async putAway(): Promise<void> {
    if (!this.going || !isRunning(this.lab)) {
      return;
    }
    await settle(this.lab, this.seal);
    this.keeper.save();
    const { value } = this.sitting;
    if (value !== null && this.going) {
      this.change(withTask(value, value.at, { unsettled: false }));
    }
  }

  /**
   * Replays and settles a task that a reload interrupted. If its lab does not load, the saved result stands. The server
   * settles sealed tasks.
   */
  private async settleSaved(at: number): Promise<void> {
    const { value } = this.sitting;
    const task = value?.tasks[at];
    if (value === null || value.sealed || task?.unsettled !== true || !this.going || this.lab.health.value.is === "failed") {
      return;
    }
    const found = this.keeper.find(placeOf(task.id));
    if (found !== null) {
      this.change({ ...value, at });
      this.keeper.moveTo(placeOf(task.id));
      this.keeper.goOn(found);
      this.actions.resume(found.kept.run.recording);
      await loaded(this.lab);
      await this.putAway();
    }
  }

  /** note keeps how the task stands with its run. */
  private note(recording: Recording): void {
    const { value } = this.sitting;
    const { attempt } = this.seal;
    if (value === null || !this.going || attempt === null || recording.exercise?.id !== value.tasks[value.at]?.id) {
      return;
    }
    // Another tab may have gone on with the same sitting, or ended it.
    const kept = this.kept();
    const now = kept?.name === value.name ? { ...kept, at: value.at } : value;
    if (now.ended !== null) {
      this.sitting.value = now;
      this.lock(false);
      return;
    }
    const { steps, violations } = attempt;
    const result = structuredClone({ steps, violations });
    this.change(withTask(now, value.at, { result, unsettled: recording.inputs.length > 1 }));
  }

  private tick(): void {
    const { value } = this.sitting;
    if (value === null || value.ended !== null) {
      return;
    }
    this.clock.value = countdown(value, Date.now());
    if (value.endRequested !== undefined) {
      void this.finish();
    } else if (left(value, Date.now()) === 0) {
      void (value.managed ? this.confirmEnd() : this.finish());
    }
  }

  /** The learner may have been given extra time, or the computer's clock may have jumped. */
  private async confirmEnd(): Promise<void> {
    if (this.confirmingEnd || this.ending.value) {
      return;
    }
    this.confirmingEnd = true;
    await impatient<unknown>(refreshStatus(), null);
    this.confirmingEnd = false;
    if (this.going && !this.paused && (this.sitting.value?.ends ?? 0) <= Date.now()) {
      await this.finish();
    }
  }

  private async finish(): Promise<void> {
    if (this.ending.value || !this.going) {
      return;
    }
    const now = Date.now();
    this.ending.value = true;
    showTab("text");
    await this.leaving;
    if (this.own.value !== null) {
      await loaded(this.lab);
      await this.putAway();
    }
    for (const at of this.sitting.value?.tasks.keys() ?? []) {
      await this.settleSaved(at);
    }
    this.close(now);
    this.ending.value = false;
  }

  private close(now: number): void {
    if (this.sitting.value === null || !this.going) {
      return;
    }
    const ended = { ...end(this.sitting.value, now), finished: this.sitting.value.endRequested !== undefined };
    this.change(ended);
    this.lock(false);
    this.lab.pause();
    this.keeper.moveTo(NAME);
    this.keeper.look(this.lab.journal.length);
    const score = total(ended);
    if (!ended.managed) {
      keepExam(new Date(ended.began).toISOString(), { ...score, seconds: Math.round(((ended.ended ?? 0) - ended.began) / 1000), passed: percent(score) >= this.config.exam.pass });
      // The catalog shows these results, and the review schedules the misses. An unopened task was not missed.
      for (const task of ended.tasks.filter(({ result }) => result !== null)) {
        const passed = scoreOfTask(task).points >= task.points;
        keepAttempt(task.id, { passed, revealed: false, seconds: 0, commands: 0 });
      }
    }
    forgetSealedTasks();
    submitAttempt(ended, (id) => this.recordingOf(id));
    showTab("text");
  }

  /** While a sitting goes on the grader is not heard, and what is done is done: nobody goes back in time to do it better. */
  private lock(on: boolean): void {
    const { managed = false, sealed = false } = this.sitting.peek() ?? {};
    this.seal.open = !on && !sealed && !(managed && isWithheld());
    this.lab.confined.value = sealed || (on && managed);
    this.lab.sealed.value = !this.seal.open;
    this.lab.oneWay.value = on;
    // The last task's cluster stays on the page after the exam, so it stays concealed while results are withheld.
    this.lab.concealed.value = on || (this.lab.concealed.peek() && !this.seal.open);
  }

  private change(sitting: Sitting): void {
    this.sitting.value = sitting;
    write(scoped(NAME), JSON.stringify(sitting));
  }
}

/** newName tells one sitting from another: 12 hex digits. */
function newName(): string {
  return [...crypto.getRandomValues(new Uint8Array(6))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
