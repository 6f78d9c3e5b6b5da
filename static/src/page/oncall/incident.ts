/** The incident that the lab is running. It follows the lab, so new, restored and shared runs all behave alike. */

import { batch, effect, signal } from "@preact/signals";
import { type Input, type Recording, TICK_MICROS, TICKS_PER_SECOND } from "../../core/recording.ts";
import { type IncidentSpec, specOf } from "../../core/spec.ts";
import type { Lab } from "../lab.ts";
import { exerciseId, LEVELS, type Level } from "./numbers.ts";
import { Report } from "./report.ts";

/** The ID of the branch that is graded. */
export const ORIGINAL = 1;
const REVEAL: Input = { type: "reveal" };
/** How much is replayed after an instant that the event history no longer holds. */
const EXCERPT_TICKS = 120 * TICKS_PER_SECOND;
/** After the verdict, `lab resolve` has this long to exit before the simulation pauses. */
const WIND_DOWN_MICROS = 500_000;

export interface Identity {
  readonly number: number;
  readonly level: Level;
  readonly sha256: string;
  readonly spec: IncidentSpec;
}

/** The original run, once it has ended. */
export interface Debrief {
  readonly report: Report;
  readonly recording: Recording;
  readonly hints: number;
}

const count = (recording: Recording | null, type: Input["type"]): number =>
  recording?.inputs.filter(([, input]) => input.type === type).length ?? 0;

export class Incident {
  readonly identity = signal<Identity | null>(null);
  readonly debrief = signal<Debrief | null>(null);
  readonly hints = signal(0);
  /** Of the branch that is shown. It changes in place. */
  report = new Report();
  /** Workshop staff see the whole cluster in a run that has not ended. */
  staff = false;
  /** The earliest instant of the original run that fits in the event history. */
  private earliest = 0;
  private pauseAt = Infinity;
  private rewinding = false;

  constructor(
    private readonly lab: Lab,
    ended: (identity: Identity, debrief: Debrief) => void,
  ) {
    lab.concealed.value = true;
    lab.runs.branchInputs = [REVEAL];
    lab.onReset(() => lab.history.count === 0 && this.restart());
    lab.onJournal((entered) => {
      if (entered) {
        this.hints.value = count(lab.journal.recording(), "hint");
      }
    });
    lab.onEvent((event) => {
      if (lab.live.value) {
        this.report.observe(event);
      }
    });
    lab.onNews((event) => {
      if (event.type === "verdict" && this.isOriginal) {
        this.report.observe(event);
        this.update();
        this.pauseAt = event.t + WIND_DOWN_MICROS;
        if (this.identity.value && this.debrief.value) {
          ended(this.identity.value, this.debrief.value);
        }
      }
    });
    lab.arriving.subscribe((arriving) => arriving || this.update());
    this.pauseAtEnd();
  }

  /** Stops a finished run until the next input. Otherwise it would push the incident out of the event history. */
  private pauseAtEnd(): void {
    const { lab } = this;
    lab.live.subscribe((live) => {
      if (live && this.isOriginal && this.debrief.value !== null) {
        this.pauseAt = 0;
      }
    });
    lab.onFrame((now) => {
      if (now >= this.pauseAt) {
        this.pauseAt = Infinity;
        lab.pause();
      }
    });
    lab.pace.held.subscribe((held) => {
      if (held && lab.judged) {
        lab.play();
      }
    });
  }

  get isOriginal(): boolean {
    return this.lab.runs.shown.value.id === ORIGINAL;
  }

  /** Hides the cluster before another incident starts. */
  clear(): void {
    this.pauseAt = Infinity;
    batch(() => {
      this.identity.value = null;
      this.debrief.value = null;
      this.lab.concealed.value = true;
    });
  }

  /** Gives an input to the latest state of the run, even if it is paused or rewound. */
  send(input: Input): void {
    this.lab.toNow();
    this.lab.input(input);
    this.lab.play();
  }

  /** Shows an instant of the original run. The current branch stays in the list of runs. */
  async rewind(micros: number): Promise<void> {
    const { lab } = this;
    const recording = this.debrief.value?.recording;
    if (recording === undefined || lab.arriving.value || this.rewinding) {
      return;
    }
    this.rewinding = true;
    if (this.isOriginal) {
      this.earliest = lab.history.begin;
    }
    if (micros < this.earliest || !(this.isOriginal || lab.runs.left.value.some(({ id }) => id === ORIGINAL))) {
      const ticks = Math.min(recording.ticks, Math.ceil(micros / TICK_MICROS) + EXCERPT_TICKS);
      const inputs = recording.inputs.filter(([tick]) => tick <= ticks);
      await lab.runs.addBranch({ ...recording, ticks, inputs: [...inputs, [ticks, REVEAL]] });
    } else if (!this.isOriginal) {
      await lab.runs.switchTo(ORIGINAL);
    }
    await arrival(lab);
    this.rewinding = false;
    lab.look(micros);
  }

  private restart(): void {
    this.report = new Report();
    this.pauseAt = Infinity;
    if (this.lab.journal.recording()?.seed !== this.identity.value?.number) {
      this.clear();
    }
  }

  private update(): void {
    const { lab, report } = this;
    const recording = lab.archive.value ?? lab.journal.recording();
    const spec = recording && specOf(recording)?.incident;
    const level = LEVELS.find((name) => exerciseId(name) === recording?.exercise?.id);
    if (!recording?.exercise || !spec || !level) {
      this.clear();
      lab.concealed.value = false;
      return;
    }
    const identity = { number: recording.seed, level, sha256: recording.exercise.sha256, spec };
    const known = this.identity.value;
    batch(() => {
      if (known?.number !== identity.number || known.sha256 !== identity.sha256) {
        this.identity.value = identity;
      }
      if (this.isOriginal) {
        void lab.historyComplete().then(() => {
          this.earliest = this.isOriginal ? lab.history.begin : this.earliest;
        });
        this.debrief.value = report.verdict && { report, recording, hints: count(recording, "hint") };
      }
      lab.concealed.value = !this.staff && this.debrief.value === null && count(recording, "reveal") === 0;
    });
  }
}

/** Resolves once the requested run has booted or been replayed. */
export function arrival(lab: Lab): Promise<void> {
  return new Promise((resolve) => {
    const stop = effect(() => {
      if (!lab.arriving.value) {
        queueMicrotask(() => resolve(stop()));
      }
    });
  });
}
