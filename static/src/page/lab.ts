/**
 * The page's side of a world, as everything on the page uses it: where what
 * the learner does enters, and what is shown. One Lab lives as long as the page;
 * worlds come and go in it by its runs.
 *
 * What is shown is the head of the run (live), or an earlier instant of it:
 * look goes there, toNow comes back. The world stands still meanwhile. What is
 * typed or clicked while looking back branches the run: a world is begun with
 * the inputs up to that instant, and the run that was left is kept.
 *
 * Whoever draws sixty times a second asks onFrame; panels read the signals,
 * which change ten times a second at most while time runs.
 */

import { computed, signal } from "@preact/signals";
import type { Chronicle } from "../core/chronicle.ts";
import type { Reply, Request } from "../core/protocol.ts";
import type { Input, Recording } from "../core/recording.ts";
import type { State } from "../core/state.ts";
import { isIt, type Until } from "../core/until.ts";
import { Beat } from "./beat.ts";
import type { CheckerConfig } from "./config.ts";
import type { Labs } from "./labs.ts";
import { Listeners } from "./listeners.ts";
import { Pace } from "./pace.ts";
import { Remote } from "./remote.ts";
import { Runs } from "./runs/runs.ts";
import { View } from "./runs/view.ts";
import type { Transport } from "./transport.ts";
import { when } from "./when.ts";

/** Between two frames while the lab needs the processor more. */
const SPARING_FRAME_MS = 60;
/** Between two frames while only the progress of a run's simulation changes. */
const PROGRESS_FRAME_MS = 250;

/** How a viewer leaves a run that they are following. */
export interface Following {
  branch(): void;
  /** Asks first, and then applies the input in the new branch. */
  confirm(input?: Input): void;
  /** The viewer controls the run: confirm sends the input to its source, without asking or branching. */
  readonly controls: boolean;
}

/** What the terminal and the timeline need of why/explainer.ts. */
export interface Explaining {
  open(id: number): Promise<void>;
  /** Returns null if a command line may run without a question. */
  permit(line: string): Promise<boolean> | null;
}

/** What snapshots/ needs of a page that can open a snapshot. */
export interface Importer {
  readonly checker: CheckerConfig;
  open(recording: Recording): void;
  /** Types commands into the first terminal. */
  run(script: string): void;
}

export class Lab extends Listeners {
  readonly runs: Runs;
  readonly pace = new Pace((request) => this.remote.tell(request));
  private readonly remote: Remote;
  private readonly view = new View(
    this.pace,
    {
      happened: (event, head) => this.runs.retold || this.tellNews(event, head),
      shown: (event, state) => this.tellEvent(event, state),
      reset: () => this.tellReset(),
    },
    () => this.concealed.peek(),
  );
  private readonly beat = new Beat();
  /** Nobody begins another run from an earlier instant: what is typed while looking back goes to the head. */
  readonly oneWay = signal(false);
  /** An exam is in progress, or its results are withheld. */
  readonly sealed = signal(false);
  /** No run or file enters or leaves the page, because the run is an attempt at a workshop's exam. */
  readonly confined = signal(false);
  /** The faults of an incident or an exam task are still hidden: the page shows only what an operator could see. */
  readonly concealed = signal(false);
  /** The run is an exam task other than an incident. */
  readonly examTask = signal(false);
  /** An incident is concealed: monitoring has the diagram's place, and the page does not rewind. */
  readonly onCall = computed(() => this.concealed.value && !this.examTask.value);
  /** Set while the page follows somebody else's run. */
  readonly following = signal<Following | null>(null);
  /** Set while the terminal types a lesson's block. Rewinding would drop the lines that remain. */
  typingBlock = false;
  explainer: Explaining | null = null;
  importer: Importer | null = null;
  /** Frames are few for now: the lab is being compiled. */
  sparing: () => boolean = () => false;

  // What many on the page ask for; the part that has it says what it is.
  readonly health: Runs["health"];
  readonly arriving: Runs["arriving"];
  readonly archive: Remote["archive"];
  readonly relayed: Remote["relayed"];
  readonly journal: Remote["journal"];
  readonly live = this.pace.live;
  readonly playing = this.pace.playing;
  readonly history = this.view.history;
  readonly chronicle = this.view.chronicle;
  readonly playhead = this.view.playhead;
  readonly spotlight = this.view.spotlight;
  readonly inHiddenSetup = this.view.inHiddenSetup;
  readonly version = this.view.readings.version;
  readonly clock = this.view.readings.clock;
  readonly end = this.view.readings.end;

  constructor(
    transport: Transport,
    readonly labs: Labs,
  ) {
    super();
    this.remote = new Remote(
      transport,
      (reply) => this.hear(reply),
      (text) => this.runs.fail(text),
    );
    this.runs = new Runs(this.remote, labs, this.pace, this.view, (input) => this.input(input));
    this.health = this.runs.health;
    this.arriving = this.runs.arriving;
    this.archive = this.remote.archive;
    this.relayed = this.remote.relayed;
    this.journal = this.remote.journal;
    this.requestFrame();
  }

  /** The State at the instant that is shown; changed in place, so read it and do not keep parts. */
  get state(): State {
    return this.view.state;
  }

  /** watched is the State for a component: it is drawn again whenever panels change. Every component that reads State asks here. */
  watched(): State {
    this.version.value;
    return this.state;
  }

  /** now is the instant that is shown, in microseconds. */
  get now(): number {
    return this.view.now;
  }

  /** The first instant that can be shown. While faults are concealed, that is the end of the setup. */
  get begin(): number {
    return this.view.begin;
  }

  /** What the timeline may show. */
  get timelineChronicle(): Chronicle {
    return this.concealed.value ? this.view.commands : this.chronicle;
  }

  /** aim is the instant that was asked for last, which the next frame shows: keys that follow each other fast count from there. */
  get aim(): number {
    return this.view.aim;
  }

  /** leaping says that the events that are told now are not watched: only where they lead is shown. */
  get leaping(): boolean {
    return this.view.leaping;
  }

  /** Whether the simulation has finished starting, whichever instant is shown. */
  get ready(): boolean {
    return this.view.head.ready;
  }

  /** judged says that the exercise of the run has come to its verdict. */
  get judged(): boolean {
    const { exercise } = this.view.head;
    return exercise !== null && exercise.verdict !== null;
  }

  /** Whether explanations may be shown: not while an exam is sealed or an incident is open. */
  get explains(): boolean {
    return !this.concealed.value && !this.sealed.value;
  }

  /** Returns the run so far, with the part that is still being replayed. */
  recording(): Promise<Recording> {
    return this.runs.recording();
  }

  /** Resolves when the history has every event, after a replay or after a run has been restored from a checkpoint. */
  async historyComplete(): Promise<void> {
    await when(() => !this.arriving.value || this.health.value.is === "failed");
    await this.view.complete();
  }

  /** input gives something to the world; while time stands still it waits, and the page says so. While looking back it branches the run, except from evidence. */
  input(input: Input): void {
    this.view.settle();
    this.leaveEvidence();
    if (this.following.value !== null) {
      this.following.value.confirm(input);
      return;
    }
    if (this.archive.value !== null || this.runs.replay.hold(input)) {
      return;
    }
    if (!this.live.value && this.oneWay.value) {
      this.toNow();
      this.play();
    }
    if (!this.live.value) {
      if (input.type !== "complete") {
        void this.runs.leave([input]);
      }
      return;
    }
    this.remote.tell({ type: "input", input });
    const endsPause = this.pace.returned.value || this.pace.pausedToLook || (this.pace.pausedAtEnd && input.type === "line");
    if (endsPause && input.type !== "complete") {
      this.play();
    }
    if (!this.playing.value && this.health.value.is === "running") {
      if (input.type === "complete") {
        this.step("tick");
      } else {
        this.pace.held.value = true;
      }
    }
  }

  /** Adds a hint to the end of the run, whichever instant is shown. Unlike input, it never starts a branch. */
  record(input: Extract<Input, { type: "hint" }>): void {
    this.remote.tell({ type: "input", input });
    if (!(this.live.value && this.playing.value) && !this.pace.rushing) {
      this.remote.tell({ type: "step", by: "tick" }); // a paused simulation would not record it
    }
  }

  /** Extends or leaves the run that the page follows, or asks for checkpoints. */
  tell(request: Extract<Request, { type: "extend" | "release" | "checkpoint" | "prepare" }>): void {
    this.remote.tell(request);
  }

  /** Shows a run that is simulated elsewhere; see {@link Remote.relay}. */
  relay(reply: Reply): void {
    this.remote.relay(reply);
  }

  runWhileHidden(on: boolean): void {
    this.remote.runWhileHidden(on);
  }

  /** act does what a click asks for: the `lab …` line without "lab ". */
  act(text: string): void {
    this.input({ type: "lab", text });
  }

  /** branch goes on from the instant shown, in a run of its own, and plays it. Resolves once that run is requested. */
  async branch(): Promise<void> {
    this.view.settle();
    if (this.following.value !== null) {
      this.following.value.branch();
    } else if (!this.live.value && !this.runs.replay.holds && this.archive.value === null && !this.oneWay.value) {
      await this.runs.leave([]);
    }
  }

  /** look shows an instant of the run; its end is live again. Many in one frame cost one. */
  look(micros: number): void {
    const preview = this.runs.preview.value;
    if (preview !== null) {
      this.pace.pauseToLook();
      preview.seek(micros);
    } else if (this.canRewind) {
      this.pace.pauseToLook();
      this.view.look(micros);
    }
  }

  /** Like look, but without waiting for the next frame. Returns false if the run cannot be rewound now. */
  turnTo(micros: number, upTo?: number): boolean {
    if (!this.canRewind) {
      return false;
    }
    this.pace.pauseToLook();
    this.view.turn(micros, upTo);
    return true;
  }

  private get canRewind(): boolean {
    return this.history.count > 0 && !this.runs.replay.holds && !this.onCall.value;
  }

  /** toNow shows the head of the run again, where time stands still until somebody plays. */
  toNow(): void {
    if (this.runs.preview.value === null) {
      this.view.toHead();
    } else {
      this.look(Infinity);
    }
  }

  /** Returns to the present if evidence is shown. Time continues if only the look at evidence had paused it. */
  leaveEvidence(): void {
    const spotlight = this.spotlight.peek();
    if (spotlight?.evidence === undefined || this.runs.replay.holds) {
      return; // in the second case, the learner has just chosen to branch from it
    }
    this.toNow();
    this.spotlight.value = null;
    if (spotlight.resume === true && this.following.value === null) {
      this.play();
    }
  }

  /** Delivers all received events now, instead of over the next frames. */
  catchUp(): void {
    this.view.leap();
  }

  play(): void {
    if (this.live.value && this.archive.value !== null) {
      this.look(this.view.ready()); // it has ended: from its beginning again
    }
    this.pace.play();
    this.runs.preview.value?.play();
  }

  pause(): void {
    this.pace.pause();
  }

  toggle(): void {
    if (this.playing.value) {
      this.pause();
    } else {
      this.play();
    }
  }

  /** step goes on by one tick or to the next event, and pauses there. */
  step(by: "tick" | "event"): void {
    this.view.settle();
    this.pace.step(by);
    if (!this.live.value) {
      this.view.step(by);
    }
    this.runs.preview.value?.stay();
  }

  /** runUntil runs as fast as can be until something happens, and pauses there. Looking back, it looks ahead in what has happened first. */
  runUntil(until: Until): void {
    this.view.settle();
    if (this.live.value) {
      this.pace.runUntil(until);
      return;
    }
    const event = this.view.find((candidate) => isIt(until, candidate));
    if (event === null) {
      this.toNow();
    } else {
      this.look(event.t);
    }
  }

  /** runUntilTrue lets time run, from the head of the run on, until a condition of the exercises' vocabulary holds: it is a `lab until` line. */
  runUntilTrue(condition: string): void {
    this.toNow();
    this.input({ type: "lab", text: `until '${condition.replaceAll("'", `'\\''`)}' --timeout 10m` });
    this.runUntil("answer");
  }

  private hear(reply: Reply): void {
    this.pace.hear(reply);
    this.runs.hear(reply);
    if (reply.type === "events") {
      this.tellJournal(reply.inputs !== undefined);
    }
  }

  /** Even a frame that draws nothing takes processor time from the simulation, so none is requested for a still picture. */
  private requestFrame(): void {
    const request = (): number => requestAnimationFrame((at) => this.frame(at));
    const isStill = (): boolean => this.runs.preview.value !== null && this.runs.awaited.value && !this.playing.value;
    if (!isStill()) {
      request();
      return;
    }
    const due = signal(false);
    setTimeout(() => (due.value = true), PROGRESS_FRAME_MS);
    void when(() => due.value || !isStill()).then(request);
  }

  private frame(at: number): void {
    this.requestFrame();
    const elapsed = this.beat.next(at, this.sparing() ? SPARING_FRAME_MS : 0);
    if (elapsed === null) {
      return;
    }
    if (this.view.advance(elapsed) && this.archive.value === null) {
      this.pace.play();
    }
    this.tellFrame(this.now, elapsed);
    this.view.readings.frame(at);
  }
}
