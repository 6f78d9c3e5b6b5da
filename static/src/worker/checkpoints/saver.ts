/** Saves checkpoints of one session while it runs. */

import { joined } from "../../core/globals.ts";
import { TICKS_PER_SECOND } from "../../core/recording.ts";
import type { Session } from "../session.ts";
import { type Entry, PREPARED_RUN, prefixesOf, toEvict } from "./catalog.ts";
import type { Found } from "./find.ts";
import type { Bytes, Store } from "./store.ts";

/** A checkpoint is due after this much simulated time, if simulating it took long enough to be worth saving. */
const EVERY_TICKS = 30 * TICKS_PER_SECOND;
const WORTH_MS = 250;
/** A requested checkpoint is skipped if the last one is less than this far behind. */
export const MIN_TICKS = 2 * TICKS_PER_SECOND;
/** A busy cluster, or the start of a large one, gets a checkpoint after this much work, however few ticks it was. */
const OVERDUE_MS = 1_500;
/** Somebody waits for a replay, and a checkpoint of a large cluster takes most of a second from it. */
const REPLAY_MS = 5_000;

/** A run that exceeds one of these limits gets no further checkpoints. They bound what saving adds to the tab's memory. */
const MAX_MEMORY_BYTES = 256 << 20;
const MAX_EVENT_BYTES = 128 << 20;

export interface Storage {
  readonly store: Store;
  gzip(parts: readonly Bytes[]): Promise<Bytes[]>;
}

export class Saver {
  readonly #run: string;
  #segments: readonly Bytes[];
  #eventBytes: number;
  /** The events since the last checkpoint. */
  #lines: Uint8Array[] = [];
  #savedTicks: number;
  #workMs = 0;
  #state: "idle" | "saving" | "stopped" = "idle";

  /** `from` is the checkpoint that the session starts from. */
  constructor(
    private readonly storage: Storage,
    from?: Found,
    run = from?.entry.run === PREPARED_RUN ? undefined : from?.entry.run,
  ) {
    this.#run = run ?? Math.random().toString(36).slice(2);
    this.#segments = from?.stored.segments ?? [];
    this.#eventBytes = from?.stored.eventBytes ?? 0;
    this.#savedTicks = from?.entry.ticks ?? 0;
  }

  get isSaving(): boolean {
    return this.#state === "saving";
  }

  get hasStopped(): boolean {
    return this.#state === "stopped";
  }

  /** Takes the session's new events. */
  hear(lines: Uint8Array): void {
    this.#eventBytes += lines.length;
    if (this.#eventBytes > MAX_EVENT_BYTES) {
      this.#stop();
    } else if (this.#state !== "stopped") {
      this.#lines.push(lines);
    }
  }

  /** Counts the time that the session has computed, and reports whether a checkpoint is due. */
  worked(session: Session, ms: number): boolean {
    this.#workMs += ms;
    if (session.phase === "replaying" && this.#workMs < REPLAY_MS) {
      return false;
    }
    const worthwhile = this.#workMs >= WORTH_MS && session.ticks - this.#savedTicks >= EVERY_TICKS;
    return this.#state === "idle" && session.canSave && (worthwhile || this.#workMs >= OVERDUE_MS);
  }

  /** Reports whether a checkpoint would gain anything for a session that may not continue. */
  isBehind(session: Session): boolean {
    return this.#state === "idle" && session.canSave && session.ticks - this.#savedTicks >= MIN_TICKS;
  }

  /** Saves the session as it is at the call. After a failure, the run continues without checkpoints. */
  async save(session: Session): Promise<void> {
    this.#state = "saving";
    this.#savedTicks = session.ticks;
    this.#workMs = 0;
    if (session.memoryBytes > MAX_MEMORY_BYTES || !(await this.#write(session).catch(() => false))) {
      this.#stop();
    } else if (this.#state === "saving") {
      this.#state = "idle";
    }
  }

  async #write(session: Session): Promise<boolean> {
    const parts = [session.state(), joined(this.#lines.splice(0))];
    const recording = session.recording();
    const eventBytes = this.#eventBytes;
    const [state, segment] = (await this.storage.gzip(parts)) as [Bytes, Bytes];
    const segments = [...this.#segments, segment];
    this.#segments = segments;
    const entry: Entry = {
      prefix: prefixesOf(recording).at(-1) ?? "",
      ticks: recording.ticks,
      run: this.#run,
      savedAt: Date.now(),
      bytes: segments.reduce((sum, { length }) => sum + length, state.length),
    };
    const { store } = this.storage;
    const entries = await store.list();
    const budget = await store.budget(entries.reduce((sum, { bytes }) => sum + bytes, 0));
    const evicted = toEvict([...entries, entry], recording, budget, entry.savedAt);
    await store.remove(evicted);
    if (!evicted.includes(entry) && (await store.put(entry, { state, segments, eventBytes }))) {
      return true;
    }
    await store.remove(entries); // the storage is full, and the learner's work needs the room more
    return false;
  }

  #stop(): void {
    this.#state = "stopped";
    this.#lines = [];
    this.#segments = [];
  }
}
