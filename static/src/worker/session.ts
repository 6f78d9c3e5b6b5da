/**
 * One world at a pace: it turns real time into ticks, keeps the recording, and
 * tells the page what happens. It has no timers of its own; whoever owns it
 * calls `slice` when `wait` says, so tests need no Worker and no real time.
 */

import { SESSION } from "../core/attempt.ts";
import type { Checkpoint } from "../core/checkpoint.ts";
import { isConfidential } from "../core/confidential.ts";
import { decodeEvents, type Event } from "../core/event.ts";
import { Crash, Host } from "../core/host.ts";
import type { Phase, Reply } from "../core/protocol.ts";
import { isIt, type Until } from "../core/until.ts";
import {
  FORMAT,
  MAX_BYTES,
  MAX_INPUTS,
  MAX_TICKS,
  TICKS_PER_SECOND,
  type ExerciseName,
  type Input,
  type Recording,
  type StampedInput,
  type World,
} from "../core/recording.ts";
import { type Ending, Typing } from "./typing.ts";

/** A slice of work leaves room for messages between two frames. */
const SLICE_MILLIS = 14;
const FRAME_MILLIS = 1000 / 60;
/** A timer may fire so much early, or a sum of waits be rounded. */
const TIMER_MILLIS = 0.5;
/** More real time than this between two slices is a sleep, not a debt of ticks. */
const JUMP_MILLIS = 250;
const SLEEP_MILLIS = 100;
const STATUS_EVERY_MILLIS = 250;
/** Nobody can follow a replay frame by frame, and fewer batches cost both threads less. */
const REPLAY_FLUSH_MILLIS = 100;
/** "Until something happens" ends here: 10 virtual seconds. */
const STEP_TICKS = 10 * TICKS_PER_SECOND;
/** "Run until" ends here: ten virtual minutes, and the moment in which `lab until` says that it was not within them. */
const UNTIL_TICKS = 601 * TICKS_PER_SECOND;
/** Room in a recording for all but its inputs. */
const RECORDING_MARGIN_BYTES = 4096;

export interface SessionOptions {
  readonly module: WebAssembly.Module;
  readonly lab: string;
  /** Of worlds that name none; today's if absent. */
  readonly epoch?: string | undefined;
  readonly world: World;
  readonly seed: number;
  readonly exercise?: ExerciseName | undefined;
  readonly speed: number;
  /** Keep the event hash. */
  readonly hashed: boolean;
  /** The number of the start request. */
  readonly turn?: number | undefined;
  readonly post: (reply: Reply) => void;
  /** Real milliseconds. */
  readonly clock: () => number;
  /** Gets the lines of all events that the session simulates, and of those in an image. */
  readonly onLines?: (lines: Uint8Array) => void;
}

/** A checkpoint from which a session starts, instead of booting. */
export interface Start extends Checkpoint {
  /** Set if it is a stored checkpoint: the inputs that it contains. */
  readonly inputs?: readonly StampedInput[];
  /** Its events are an outline. */
  readonly outline?: boolean;
}

export class Session {
  readonly #options: SessionOptions;
  readonly #host: Host;
  readonly #inputs: StampedInput[] = [];
  /** How many of them the page was told of. */
  #toldInputs = 0;
  #inputBytes = 0;
  /** Recorded inputs yet to come, and the tick at which the recording ends. */
  #future: readonly StampedInput[] = [];
  #next = 0;
  #end: number | undefined;
  /** While following another run: the last tick before which all its inputs are known. */
  #horizon: number | undefined;
  /** Typed before the prompt or during a replay: given when the world stands ready. */
  #early: Input[] = [];
  #ready = false;
  #saidReady = false;
  /** Until ready time runs whatever the pace, unless a recording was stopped before. */
  #booting = true;
  #hidden = false;
  #over = false;
  #speed: number;
  /** While set, time runs as fast as can be up to this tick. */
  #target: number | undefined;
  /** While set with a target, the first event of this kind ends the run. */
  #until: Until | undefined;
  /** While set, blocks are typed after the recording's end, and the last of them ends the run. */
  #typing: Typing | undefined;
  /** The first terminal waits for a line. */
  #prompting = false;
  /** Ticks owed to real time. */
  #owed = 0;
  #behind = false;
  #last: number;
  #flushed = -Infinity;
  #events: Event[] = [];
  /** The time that the page was last told. */
  #shown = 0;
  #told: { phase: Phase; at: number; now: number } | undefined;
  #actual = 0;
  #crashedInTick = false;
  readonly #runTick = () => this.#host.tick();

  /** Boots or restores the world, and says `started`. Throws Refused, RecordingError, Crash, or why `start` does not fit. */
  constructor(options: SessionOptions, start?: Start) {
    this.#options = options;
    this.#speed = options.speed;
    this.#last = options.clock();
    this.#host = new Host(options.module, options.world, options.seed, options.hashed, options.epoch, start);
    const { lab, world, seed, exercise, turn, post } = options;
    post({ type: "started", lab, world, seed, ...(exercise && { exercise }), ...(turn !== undefined && { turn }) });
    for (const stamped of start?.inputs ?? []) {
      this.#inputs.push(stamped);
      this.#inputBytes += recordedBytes(stamped[1]);
    }
    this.#collect(start?.inputs === undefined);
    if (start?.outline) {
      this.#flush(true);
    }
  }

  /** play runs a recording's remaining inputs to a tick and pauses there; the rest is fed as time goes on. */
  play(inputs: readonly StampedInput[], end: number, untilTick: number): void {
    this.#future = inputs;
    this.#next = this.#inputs.length;
    this.#end = end;
    this.#booting = false;
    this.#feed();
    this.forward(untilTick);
  }

  /** Plays a recording to its end, types blocks of lines after it, and pauses when they have run. */
  playAndType(inputs: readonly StampedInput[], end: number, blocks: readonly (readonly string[])[], ending?: Ending): void {
    const typing = new Typing(blocks, ending);
    this.#typing = typing;
    this.play(inputs, end, MAX_TICKS);
    if (this.#end === undefined) {
      this.#type(typing); // a replay would count this tick, so a start from a checkpoint at the end must too
    }
  }

  /** Follows another run up to a tick. Throws if an input belongs to a tick that has passed. */
  extend(inputs: readonly StampedInput[], tick: number, withinMs: number): void {
    let earliest = this.#horizon ?? this.#host.ticks;
    for (const at of [...inputs.map(([stamp]) => stamp), tick]) {
      if (at < earliest) {
        throw new Error(`the followed run went back from tick ${earliest} to ${at}`);
      }
      earliest = at;
    }
    if (this.phase !== "running") {
      this.#last = this.#options.clock();
      this.#owed = 0;
    }
    this.#future = [...this.#future.slice(this.#next), ...inputs];
    this.#next = 0;
    this.#horizon = tick;
    this.#speed = (tick - this.#host.ticks) / TICKS_PER_SECOND / (withinMs / 1000);
    this.#feed();
    this.#report();
  }

  /** Stops following. The inputs that have not entered yet are dropped. */
  release(): void {
    this.#horizon = undefined;
    this.#branch();
    this.pace(0);
  }

  /** exercise enters a run at its very beginning. */
  exercise(input: Input): void {
    this.#give(input);
  }

  /** How long the owner may sleep before the next slice, in milliseconds; undefined: until something changes. */
  wait(): number | undefined {
    const phase = this.phase;
    if (phase === "paused" || phase === "waiting" || phase === "hidden" || phase === "over") {
      return undefined;
    }
    if (phase !== "running" || this.#speed === Infinity || this.#behind) {
      return 0;
    }
    const untilNextTick = ((1 - this.#owed) * 1000) / (this.#speed * TICKS_PER_SECOND);
    return Math.min(Math.max(untilNextTick, FRAME_MILLIS), SLEEP_MILLIS);
  }

  get phase(): Phase {
    if (this.#over) {
      return "over";
    }
    if (this.#target !== undefined) {
      return "replaying";
    }
    if (this.#host.ticks === this.#horizon) {
      return "waiting";
    }
    if (!this.#ready && (this.#booting || this.#speed > 0)) {
      return "booting";
    }
    if (this.#speed === 0) {
      return "paused";
    }
    return this.#hidden ? "hidden" : "running";
  }

  /** slice lets as much time pass as is due and possible, and tells of it. */
  slice(): void {
    const begin = this.#options.clock();
    const elapsed = Math.min(begin - this.#last, JUMP_MILLIS);
    this.#last = begin;
    const phase = this.phase;
    this.#behind = false;
    if (phase === "running" && this.#speed !== Infinity) {
      this.#owed += (elapsed / 1000) * this.#speed * TICKS_PER_SECOND;
      this.#runOwed(begin + SLICE_MILLIS);
    } else if (phase === "running" || phase === "booting" || phase === "replaying") {
      this.#runFast(begin + SLICE_MILLIS);
    }
    this.#report();
  }

  input(input: Input): void {
    if (this.#horizon !== undefined) {
      return;
    }
    this.#stopWaiting();
    if (!this.#ready || this.#target !== undefined) {
      this.#early.push(input);
      return;
    }
    if (this.#end !== undefined) {
      this.#branch();
    }
    // An exercise needs its last input for `finish`, which the server adds to a sealed task.
    const reserved = this.#inputs[0]?.[1].type === "exercise" && input.type !== "finish" ? 1 : 0;
    this.#give(input, MAX_INPUTS - reserved);
    this.#report(true);
  }

  pace(speed: number): void {
    if (this.#horizon !== undefined) {
      return;
    }
    this.#stopWaiting();
    this.#speed = speed > 0 ? speed : 0;
    this.#owed = 0;
    this.#last = this.#options.clock();
    this.#report(true);
  }

  visibility(hidden: boolean): void {
    this.#hidden = hidden;
    this.#last = this.#options.clock();
    this.#report(true);
  }

  step(by: "tick" | "event"): void {
    this.pace(0);
    const most = by === "tick" ? 1 : STEP_TICKS;
    for (let i = 0; i < most && this.#horizon === undefined && this.#tick(); i++) {
      if (by === "event" && this.#host.pendingBytes > 0) {
        break;
      }
    }
    this.#report(true);
  }

  /** runUntil pauses after the tick in which an event of a kind happens. */
  runUntil(until: Until): void {
    if (this.#ready && !this.#over && this.#horizon === undefined) {
      this.pace(0);
      this.#until = until;
      this.forward(this.#host.ticks + UNTIL_TICKS);
    }
  }

  /** What is typed while time runs fast is not kept for later: it enters here. */
  #stopWaiting(): void {
    if (this.#until !== undefined) {
      this.#until = undefined;
      this.#target = undefined;
    }
  }

  /** forward pauses at a later tick. */
  forward(tick: number): void {
    this.#speed = 0;
    this.#target = Math.min(tick, MAX_TICKS);
    this.#arrive();
    this.#report(true);
  }

  get ticks(): number {
    return this.#host.ticks;
  }

  get memoryBytes(): number {
    return this.#host.memoryBytes;
  }

  get isPrompting(): boolean {
    return this.#prompting;
  }

  /** A checkpoint before the first prompt would soon be outdated, and there is none after a crash. */
  get canSave(): boolean {
    return this.#ready && !this.#over;
  }

  /** Returns the state of a checkpoint. By then, `onLines` has had all of its events. */
  state(): Uint8Array<ArrayBuffer> {
    this.#collect();
    return this.#host.state();
  }

  /** recording leads to this very moment; to the crash, if there was one. */
  recording(): Recording {
    const { lab, world, seed, exercise } = this.#options;
    const ticks = this.#host.ticks + (this.#crashedInTick ? 1 : 0);
    return { format: FORMAT, lab, world, ...(exercise && { exercise }), seed, inputs: [...this.#inputs], ticks };
  }

  export(): void {
    const { events } = this.#host;
    this.#options.post({ type: "recording", recording: this.recording(), events, sha256: this.#host.sha256() });
  }

  #runOwed(deadline: number): void {
    while (this.#owed >= 1 && this.phase === "running") {
      if (this.#options.clock() >= deadline) {
        this.#behind = true;
        this.#owed = 0;
        return;
      }
      this.#owed--;
      this.#tick();
    }
  }

  #runFast(deadline: number): void {
    const phase = this.phase;
    while (this.phase === phase && this.#options.clock() < deadline && this.#tick()) {
      if (phase === "booting") {
        this.#collect();
      } else if (this.#until !== undefined) {
        this.#watch(this.#until);
      }
    }
  }

  /** tick is false when no more time can pass. */
  #tick(): boolean {
    if (this.#over || this.#host.ticks === this.#horizon) {
      return false;
    }
    if (this.#host.ticks >= MAX_TICKS) {
      this.#stop(`a run ends after ${MAX_TICKS / TICKS_PER_SECOND / 3600} hours of virtual time: save the recording and start a new run`);
      return false;
    }
    this.#crashedInTick = true;
    const going = this.#survives(this.#runTick);
    this.#crashedInTick = !going;
    if (going) {
      this.#feed();
      this.#arrive();
    }
    if (going && this.#typing !== undefined && this.#end === undefined) {
      this.#type(this.#typing);
    }
    return going && !this.#over;
  }

  #type(typing: Typing): void {
    this.#collect();
    const text = typing.next(this.#ready && this.#prompting);
    if (text !== null) {
      this.#prompting = false;
      this.#give({ type: "line", session: SESSION, text });
    } else if (typing.done) {
      this.#typing = undefined;
      this.#target = undefined;
    }
  }

  /** feed gives the recorded inputs of the tick that the world is at. */
  #feed(): void {
    const { ticks } = this.#host;
    for (let next = this.#future[this.#next]; next !== undefined && next[0] <= ticks; next = this.#future[this.#next]) {
      this.#next++;
      this.#give(next[1]);
    }
  }

  /** arrive pauses at the tick asked for, and where a recording ends. */
  #arrive(): void {
    if (this.#target !== undefined && this.#host.ticks >= this.#target) {
      this.#target = undefined;
      this.#until = undefined;
    }
    if (this.#end !== undefined && this.#host.ticks >= this.#end) {
      this.#end = undefined;
      this.#speed = 0;
    }
  }

  /** watch reads what the last tick has emitted, and ends the run when it is there. */
  #watch(until: Until): void {
    const known = this.#events.length;
    this.#collect();
    if (this.#events.slice(known).some((event) => isIt(until, event))) {
      this.#stopWaiting();
    }
  }

  #branch(): void {
    this.#future = [];
    this.#next = 0;
    this.#end = undefined;
    this.#options.post({ type: "branched", tick: this.#host.ticks });
  }

  #give(input: Input, most = MAX_INPUTS): void {
    if (this.#over) {
      return;
    }
    this.#inputBytes += recordedBytes(input);
    if (this.#inputs.length >= most || this.#inputBytes > MAX_BYTES - RECORDING_MARGIN_BYTES) {
      this.#stop("the recording has reached its input limit: save it and start a new run");
      return;
    }
    this.#inputs.push([this.#host.ticks, input]);
    this.#survives(() => this.#hand(input));
  }

  /** hand takes back what could not be given at all (too large): the world has not seen it. */
  #hand(input: Input): void {
    try {
      this.#host.input(input);
    } catch (error) {
      if (!(error instanceof Crash)) {
        this.#inputs.pop();
      }
      throw error;
    }
  }

  #survives(run: () => void): boolean {
    try {
      run();
      return true;
    } catch (error) {
      if (!(error instanceof Crash)) {
        throw error;
      }
      this.#over = true;
      this.#flush();
      this.#options.post({ type: "crash", text: error.text, recording: this.recording() });
      return false;
    }
  }

  #stop(text: string): void {
    this.#speed = 0;
    this.#target = undefined;
    this.#typing = undefined;
    this.#options.post({ type: "failed", during: "input", text });
  }

  /** report flushes events at most once a frame, and says how things stand. */
  #report(changed = false): void {
    const now = this.#options.clock();
    const interval = this.#end !== undefined && this.phase === "replaying" ? REPLAY_FLUSH_MILLIS : FRAME_MILLIS;
    if (changed || now - this.#flushed >= interval - TIMER_MILLIS || this.wait() === undefined) {
      this.#flush();
    }
    const phase = this.phase;
    const since = this.#told === undefined ? Infinity : now - this.#told.at;
    if (changed || phase !== this.#told?.phase || since >= STATUS_EVERY_MILLIS) {
      this.#status(phase, now);
    }
    this.#settle();
  }

  #status(phase: Phase, at: number): void {
    const now = this.#host.nowMicros;
    if (this.#told !== undefined && at > this.#told.at) {
      this.#actual = (now - this.#told.now) / 1000 / (at - this.#told.at);
    }
    this.#told = { phase, at, now };
    this.#options.post({
      type: "status",
      phase,
      tick: this.#host.ticks,
      now,
      speed: this.#speed,
      actual: this.#actual,
      behind: this.#behind,
      ahead: this.#future.length - this.#next,
      memoryBytes: this.#host.memoryBytes,
    });
  }

  /** collect reads what the world has emitted; one parse serves many ticks. */
  #collect(isNew = true): void {
    if (this.#host.pendingBytes === 0) {
      return;
    }
    const lines = this.#host.drain();
    if (isNew) {
      this.#options.onLines?.(lines);
    }
    const events = decodeEvents(lines);
    this.#events = this.#events.length === 0 ? events : this.#events.concat(events);
    const turn = events.findLast(isTurnOfShell);
    this.#prompting = turn === undefined ? this.#prompting : turn.type === "prompt";
    if (!this.#ready && events.some(isReady)) {
      this.#ready = true;
      this.#booting = false;
      this.#last = this.#options.clock();
    }
  }

  /** flush tells what has happened and what has entered; once the world is ready also that time has passed without. */
  #flush(outline = false): void {
    this.#flushed = this.#options.clock();
    this.#collect();
    const now = this.#host.nowMicros;
    const inputs = this.#inputs.slice(this.#toldInputs);
    if (this.#events.length > 0 || inputs.length > 0 || (this.#ready && now !== this.#shown)) {
      const events = this.#events;
      this.#events = [];
      this.#shown = now;
      this.#toldInputs += inputs.length;
      this.#options.post({ type: "events", events, tick: this.#host.ticks, now, ...(inputs.length > 0 && { inputs }), ...(outline && { outline }) });
    }
  }

  /** settle says once that the prompt is there, and gives what was typed before. */
  #settle(): void {
    if (this.#ready && !this.#saidReady) {
      this.#saidReady = true;
      this.#flush();
      this.#options.post({ type: "ready", tick: this.#host.ticks, now: this.#host.nowMicros });
    }
    if (this.#ready && this.#target === undefined && this.#early.length > 0) {
      const early = this.#early;
      this.#early = [];
      early.forEach((input) => this.input(input));
    }
  }
}

/** What an input's brackets, tick and comma take in a recording, at most. */
const RECORD_PAIR_BYTES = 16;

function recordedBytes(input: Input): number {
  // A snapshot has its own limit. The page checks that a run with one fits before it saves that.
  return isConfidential([[0, input]]) ? 0 : JSON.stringify(input).length + RECORD_PAIR_BYTES;
}

function isTurnOfShell(event: Event): boolean {
  return (event.type === "prompt" || event.type === "command") && event.session === SESSION;
}

function isReady(event: Event): boolean {
  return event.type === "ready";
}
