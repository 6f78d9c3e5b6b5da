/** Queues each input of the page's run for the workshop server, so that another device can continue it. */

import { computed, effect, signal } from "@preact/signals";
import { type Recording, TICK_MICROS } from "../../core/recording.ts";
import type { ExerciseView } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { read, write } from "../storage.ts";
import { showTab } from "../tabs.ts";
import { randomId } from "./api.ts";
import { scoped } from "./member.ts";
import { observed } from "./observed.ts";
import { enqueue, waiting } from "./outbox.ts";
import type { Elsewhere } from "./room.ts";
import { status } from "./status.ts";
import { continues, readTold, type Told, toldOf } from "./told.ts";
import { stored, takenOver } from "./upload.ts";

/** Without an input, the server hears this often that the learner is still there. */
const ALIVE_MS = 30_000;
const WATCHED_MS = 400;

const toldName = (key: string): string => scoped(`class.told.${key}`);

export class Work {
  /** The ID of the latest upload. */
  readonly current = signal<string | null>(null);
  /** The learner has continued this run on another device. */
  readonly moved = computed(() => takenOver.value === this.current.value);
  private readonly told = new Map<string, Told | null>();
  /** Keeps this tab's uploads apart from those of another tab with the same run. */
  private tab = randomId();
  /** A run from another device, which the first new input takes over. */
  private adopted: Told | null = null;
  private last = { at: 0, passed: 0 };

  constructor(
    private readonly lab: Lab,
    /** Returns the workshop item that a run belongs to, or null if it is not the learner's work. */
    private readonly keyOf: (recording: Recording) => string | null,
    private readonly exercise: () => ExerciseView | null = () => lab.state.exercise,
  ) {
    lab.onJournal((entered) => {
      const interval = observed.watched.value ? WATCHED_MS : ALIVE_MS;
      if (entered || performance.now() - this.last.at > interval || this.passed() !== this.last.passed) {
        this.save();
      }
    });
    lab.arriving.subscribe(() => queueMicrotask(() => this.save()));
    // A pause can fall between two uploads.
    effect(() => {
      if (observed.watched.value && !lab.playing.value) {
        setTimeout(() => this.save(), WATCHED_MS);
      }
    });
    observed.show = (run, tick) => {
      const recording = lab.journal.recording();
      const key = recording && keyOf(recording);
      const here = key !== null && this.previous(key)?.run === run;
      if (here) {
        lab.look(tick * TICK_MICROS);
        showTab("lab");
      }
      return here;
    };
  }

  /** Declares that the page continues a run from the server. */
  adopt(key: string, { run, recording }: Elsewhere): void {
    this.adopted = { ...toldOf(run, recording.inputs.length, recording.inputs), seed: recording.seed };
    this.tab = randomId();
    this.current.value = null;
    this.remember(key, this.adopted);
  }

  private remember(key: string, told: Told): void {
    this.told.set(key, told);
    write(toldName(key), JSON.stringify(told));
  }

  private previous(key: string): Told | null {
    return this.told.get(key) ?? readTold(read(toldName(key)));
  }

  private passed(): number {
    return this.exercise()?.steps.filter(({ state }) => state === "passed").length ?? 0;
  }

  /** Queues the page's run as it is now. */
  save(): void {
    const { lab } = this;
    const passed = this.passed();
    this.last = { at: performance.now(), passed };
    const recording = lab.arriving.value || lab.archive.value !== null ? null : lab.journal.recording();
    const key = recording?.inputs.length ? this.keyOf(recording) : null;
    if (recording !== null && key !== null) {
      this.upload(key, recording, passed, this.exercise()?.steps.length ?? 0);
    }
  }

  /** Queues a run of an item. `passed` and `steps` are for the board. */
  upload(key: string, recording: Recording, passed: number, steps: number): void {
    const { inputs, seed } = recording;
    const before = this.previous(key);
    const same = before !== null && (before.seed ?? seed) === seed && continues(before, inputs);
    const { run, have } = same ? before : { run: randomId(), have: 0 };
    const take = this.adopted?.run === run;
    if (take && this.adopted?.sent === inputs.length) {
      return; // viewing a run does not take it from the other device
    }
    const id = `${run}.${this.tab}`;
    const confirmed = stored.get(id) ?? { run, have };
    this.current.value = id;
    this.remember(key, { ...toldOf(run, confirmed.run === run ? confirmed.have : have, inputs), seed });
    const hints = inputs.filter(([, input]) => input.type === "hint").length;
    const unsent = waiting.peek().find((upload) => upload.id === id);
    const breaks = unsent?.kind === "work" ? unsent.body.breaks : status.peek()?.exam?.attempt?.breaks;
    enqueue(key, { kind: "work", body: { run, have, recording, passed, steps, hints, take, breaks } }, id);
  }
}
