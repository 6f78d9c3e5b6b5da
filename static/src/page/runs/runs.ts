/**
 * Which run the page has, and how it comes to another one: a fresh world, a
 * recording that is replayed, a run that was left, or one of another lab. Worlds
 * come and go meanwhile; what the Worker says of that is heard here.
 */

import { batch, computed, signal } from "@preact/signals";
import type { Event } from "../../core/event.ts";
import { disclose } from "../../core/explanations.ts";
import type { ExerciseSource, Reply, StartRequest } from "../../core/protocol.ts";
import { type Input, type Recording, TICK_MICROS, TICKS_PER_SECOND, type World } from "../../core/recording.ts";
import type { Labs } from "../labs.ts";
import type { Pace } from "../pace.ts";
import type { Remote } from "../remote.ts";
import { Branches } from "./branches.ts";
import { Preview } from "./preview.ts";
import { type After, Replay } from "./replay.ts";
import type { Branch } from "./store.ts";
import type { View } from "./view.ts";

/** How the lab is, from the learner's point of view. */
export type Health =
  | { readonly is: "loading"; readonly loaded: number; readonly total: number }
  | { readonly is: "booting" }
  | { readonly is: "running" }
  | { readonly is: "failed"; readonly text: string }
  | { readonly is: "crashed"; readonly text: string; readonly recording: Recording };

/** What a fresh world begins with. */
export interface Fresh {
  readonly world: World;
  readonly seed: number;
  readonly exercise?: ExerciseSource;
  /** SHA-256 of the lab that it runs in, if the page has it; absent: today's. */
  readonly made?: string;
}

/** How a replay reaches a step of a lesson. */
type Shortcut = Pick<StartRequest, "blocks" | "image">;

/** If less of a run remains to be simulated, its end is shown sooner than anybody could start to watch. */
const PREVIEW_TICKS = 30 * TICKS_PER_SECOND;

export class Runs {
  readonly health = signal<Health>({ is: "loading", loaded: 0, total: 0 });
  /** A world is on its way, or a recording is being replayed: whoever types now is heard when it is there. */
  readonly arriving = signal(true);
  /** Set while a run is shown that is still being simulated. It is `arriving` until its end. */
  readonly preview = signal<Preview | null>(null);
  /** What is typed now has to wait, because the instant that it is meant for is not shown yet. */
  readonly awaited = computed(() => this.arriving.value && this.preview.value?.destination.value !== null);
  /** The date of the earlier release whose lab runs; null for today's. */
  readonly made = signal<string | null>(null);
  /** The requested run needs a lab that this page does not have. */
  readonly labMissing = signal(false);
  readonly replay = new Replay();
  private readonly branches = new Branches();
  /** The runs that were left, oldest first; the one that is shown is not among them. */
  readonly left = this.branches.left;
  /** The run that is shown. */
  readonly shown = this.branches.shown;
  /** The inputs that every new branch starts with. */
  branchInputs: readonly Input[] = [];
  /** Is called while the run that a fresh world or an archive replaces is still there. */
  onStart: () => void = () => undefined;
  /** The run and its branches are the replay of an exam whose results the viewer may see. */
  private reviewing = false;
  /** What restart begins again. */
  private fresh: Fresh | null = null;
  /** Asks once more for what was asked for last. */
  private again: () => void = () => undefined;

  constructor(
    private readonly remote: Remote,
    private readonly labs: Labs,
    private readonly pace: Pace,
    private readonly view: View,
    /** Takes what was done while a recording was on its way. */
    private readonly enter: (input: Input) => void,
  ) {}

  /** retold says that what is told now has happened before, and is no news. */
  get retold(): boolean {
    return this.replay.running || this.remote.archive.value !== null;
  }

  /** Returns the whole run, even while it is being replayed. */
  async recording(): Promise<Recording> {
    return this.replay.recording ?? this.remote.recording();
  }

  /** Returns the run that is shown, with its result so far. */
  branchOf(recording: Recording): Branch {
    const verdict = this.view.head.exercise?.verdict;
    // While a run is on its way, the view has only a part of it, or still the one before.
    if (!verdict || this.arriving.peek()) {
      return { ...this.shown.value, recording };
    }
    const result = verdict.revealed ? "revealed" : verdict.passed ? "passed" : "failed";
    return { ...this.shown.value, recording, result };
  }

  /** start begins a world, without branches. The keeper has the runs before it. */
  start(what: Fresh): void {
    this.onStart();
    this.branches.forget();
    this.boot(what);
  }

  private boot(what: Fresh): void {
    this.fresh = what;
    this.reviewing = false;
    this.again = () => this.boot(what);
    this.replay.forget();
    this.pace.playing.value = true;
    this.pace.held.value = false;
    const { made, ...fresh } = what;
    this.ask({ type: "start", lab: (made === undefined ? null : this.labs.of(made)) ?? this.labs.today, ...fresh, speed: this.pace.speed.value });
  }

  /** open replays a recording to its end and shows an instant of it, or its end. `review` shows an exam's explanations. */
  open(recording: Recording, lookAt: number | null, review = false, preview = false): void {
    this.recall({ id: 1, from: 0, recording }, [], { play: false, look: lookAt, preview }, review);
  }

  /** resume replays a recording and goes on where it ends. */
  resume(recording: Recording): void {
    this.recall({ id: 1, from: 0, recording }, [], { play: true, look: null });
  }

  /** comeBack shows a run as it was left, with the runs it came from. Time stands still until somebody goes on. */
  comeBack(run: Branch, branches: readonly Branch[]): void {
    const { inputs, ticks } = run.recording;
    const last = (inputs.at(-1)?.[0] ?? 0) + 1; // a tab may die with a line that has just entered, and that is heard a tick later
    this.recall({ ...run, recording: { ...run.recording, ticks: Math.max(ticks, last) } }, branches, { play: false, look: null });
    this.again = () => this.comeBack(run, branches);
    this.pace.returned.value = true;
  }

  /** restart begins the same world again from its first tick; what did not arrive is asked for again. */
  restart(): void {
    if (this.health.value.is === "failed") {
      this.again();
    } else if (this.fresh !== null) {
      this.start(this.fresh);
    }
  }

  /** The tick at which a branch from the shown instant starts. */
  get branchTick(): number {
    return Math.floor(Math.max(this.view.now, this.view.ready()) / TICK_MICROS);
  }

  /** Lists the current run as a branch that started at an instant, after some earlier ones. */
  nameBranch(from: number, earlier: readonly Branch[]): void {
    this.branches.recall({ id: Math.max(0, ...earlier.map(({ id }) => id)) + 1, from }, earlier);
  }

  /** leave keeps the run so far and begins another at the instant shown, with some first inputs. */
  async leave(inputs: Input[]): Promise<void> {
    this.replay.expect([...this.branchInputs, ...inputs]);
    const tick = this.branchTick;
    const whole = await this.keep();
    this.branches.next(tick * TICK_MICROS);
    this.run({ ...whole, inputs: whole.inputs.filter(([at]) => at <= tick), ticks: tick }, { play: true, look: null });
  }

  /** Replays a recording as a new branch, and keeps the current run. */
  async addBranch(recording: Recording): Promise<void> {
    await this.keep();
    this.branches.next(recording.ticks * TICK_MICROS);
    this.run(recording, { play: false, look: null });
  }

  /** Replays a recording, types the request's blocks after it, and plays. With `keep`, the current run becomes a branch. */
  async restore({ recording, ...more }: { readonly recording: Recording } & Shortcut, keep: boolean): Promise<void> {
    if (keep) {
      await this.keep();
      this.branches.next(recording.ticks * TICK_MICROS);
    }
    this.fresh = { world: recording.world, seed: recording.seed };
    this.replay.forget();
    this.run(recording, { play: true, look: null }, more);
  }

  /** switchTo shows the end of a run that was left; the one that is left now is kept too. */
  async switchTo(id: number, play = false): Promise<void> {
    const branch = this.left.value.find((candidate) => candidate.id === id);
    if (branch === undefined) {
      return;
    }
    await this.keep();
    this.branches.take(branch);
    this.run(branch.recording, { play, look: null });
  }

  /**
   * watch shows a run of another lab as its events tell it: it can be looked at
   * and not gone on with. Events that cannot be understood are an error; then
   * the page's own world begins anew.
   */
  watch(recording: Recording, events: readonly Event[]): void {
    this.onStart();
    this.pace.pause();
    this.replay.forget();
    this.dropPreview();
    this.pace.returned.value = false;
    this.branches.forget();
    this.begin();
    this.remote.archive.value = recording;
    try {
      this.view.playhead.push(events, events.at(-1)?.t ?? 0);
      this.view.leap();
    } catch (error) {
      this.restart();
      throw error;
    }
    this.pace.playing.value = false;
    this.arriving.value = false;
    this.health.value = { is: "running" };
    this.view.look(this.view.ready());
  }

  /** hear takes what the Worker says of the world that it was asked for. */
  hear(reply: Reply): void {
    switch (reply.type) {
      case "progress":
        this.health.value = { is: "loading", loaded: reply.loaded, total: reply.total };
        break;
      case "started":
        this.begin();
        this.made.value = this.labs.made(reply.lab);
        break;
      case "past":
        this.view.fillIn(this.disclosed(reply.events), reply.last);
        break;
      case "events":
        if (reply.outline) {
          this.view.expectPast(reply.events.length);
        }
        this.view.playhead.push(this.disclosed(reply.events), reply.now);
        if (this.replay.running) {
          this.view.leap();
          this.updatePreview(reply.tick);
        }
        break;
      case "ready":
        this.view.leap(); // how the members started is not watched
        batch(() => {
          this.health.value = { is: "running" };
          this.arriving.value = this.replay.running;
        });
        this.updatePreview(reply.tick);
        break;
      case "status":
        this.view.playhead.push([], reply.now); // a tick in which nothing happens has no events, but its time has passed
        if (reply.phase === "paused") {
          this.arrive(reply.tick);
        }
        break;
      case "crash":
        this.replay.stop();
        this.view.leap();
        this.preview.value?.finish();
        this.dropPreview();
        this.arriving.value = false;
        this.health.value = { is: "crashed", text: reply.text, recording: reply.recording };
        break;
      case "failed":
        if (reply.during === "start") {
          this.fail(reply.text);
        } else {
          this.view.happen({ type: "error", t: this.view.end, text: reply.text });
        }
        break;
    }
  }

  /** fail says that no world comes. */
  fail(text: string): void {
    this.replay.stop();
    this.dropPreview();
    this.health.value = { is: "failed", text };
  }

  private updatePreview(tick: number): void {
    const { view, replay } = this;
    const { after, ticks } = replay;
    const isDue = after?.preview && this.preview.value === null && ticks - tick >= PREVIEW_TICKS;
    // The first prompt can come one tick after `ready`.
    if (isDue && this.health.value.is === "running" && view.end > view.ready()) {
      this.preview.value = new Preview(ticks * TICK_MICROS, after.look, view, replay, this.enter);
    }
    this.preview.value?.advance();
  }

  private dropPreview(): void {
    this.view.growing = false;
    this.preview.value = null;
  }

  private disclosed(events: readonly Event[]): readonly Event[] {
    return this.reviewing ? events.map(disclose) : events;
  }

  private recall(run: Branch, branches: readonly Branch[], after: After, review = false): void {
    this.reviewing = review;
    const { world, seed } = run.recording;
    this.fresh = { world, seed, ...exerciseOf(run.recording) };
    this.replay.forget();
    this.branches.recall(run, branches);
    this.run(run.recording, after);
  }

  private async keep(): Promise<Recording> {
    const recording = await this.recording();
    this.branches.keep(this.branchOf(recording));
    return recording;
  }

  /** run replays a recording in the lab that made it, and fails if this page does not have that lab. */
  private run(recording: Recording, after: After, more: Shortcut = {}): void {
    const lab = this.labs.of(recording.lab);
    this.again = () => this.run(recording, after, more);
    if (lab === null) {
      this.pace.pause();
      this.arriving.value = true; // the previous run must not be saved in place of this one
      this.labMissing.value = true;
      this.fail(`lab ${recording.lab} is missing`);
      return;
    }
    this.replay.begin(recording.ticks, after, more.blocks === undefined ? recording : null);
    this.pace.playing.value = false;
    this.ask({ type: "start", lab, recording, untilTick: recording.ticks, ...more });
  }

  /** ask asks for another world. */
  private ask(request: StartRequest): void {
    batch(() => {
      this.arriving.value = true;
      this.dropPreview();
      this.labMissing.value = false;
      this.pace.returned.value = false;
      this.health.value = this.health.value.is === "loading" ? this.health.value : { is: "booting" };
    });
    this.remote.start(request);
  }

  /** begin forgets what was shown: another world begins. */
  private begin(): void {
    this.view.clear();
    batch(() => {
      this.pace.live.value = true;
      this.remote.archive.value = null;
      this.made.value = null;
      this.view.spotlight.value = null;
      this.health.value = { is: "booting" };
    });
    this.view.redraw();
  }

  /** arrive goes on if a recording has been replayed to its end: with what was done meanwhile, where it belongs. */
  private arrive(tick: number): void {
    const after = this.replay.endsAt(tick);
    if (after === null) {
      return;
    }
    this.view.leap();
    this.replay.stop();
    if (this.health.value.is === "booting") {
      this.health.value = { is: "running" }; // of a recording that ends before the members were ready
    }
    if (this.preview.value !== null) {
      const wasAwaited = this.awaited.value;
      this.preview.value.finish();
      this.dropPreview();
      this.pace.pausedToLook ||= wasAwaited; // a command that has waited for this instant must not wait again
    } else if (after.look !== null) {
      this.pace.pause();
      this.view.turn(after.look);
    } else if (!after.play) {
      this.pace.pausedAtEnd = true;
    }
    this.replay.release().forEach((input) => this.enter(input));
    if (after.play) {
      this.pace.play();
    }
    this.arriving.value = false;
  }
}

/** exerciseOf is the exercise of a recording, with the text that entered with it. */
function exerciseOf({ exercise, inputs }: Recording): { exercise?: ExerciseSource } {
  const entered = inputs.find(([, input]) => input.type === "exercise")?.[1];
  if (exercise === undefined || entered?.type !== "exercise") {
    return {};
  }
  return { exercise: { ...exercise, spec: entered.spec, ...(entered.exam === true && { exam: true }) } };
}
