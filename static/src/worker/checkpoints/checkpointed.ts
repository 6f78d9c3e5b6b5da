/** A session that starts from the best checkpoint at hand, and saves new ones as it runs. */

import { decodeEvents } from "../../core/event.ts";
import { joined } from "../../core/globals.ts";
import type { Image } from "../images.ts";
import { Session, type SessionOptions, type Start } from "../session.ts";
import type { Found } from "./find.ts";
import { batchesOf, outlineOf } from "./past.ts";
import { Saver, type Storage } from "./saver.ts";

export interface Sources {
  /** Without it, no checkpoints are saved. */
  readonly storage?: Storage | undefined;
  readonly image?: Image | undefined;
  readonly found?: Found | undefined;
}

/** The pause between two batches of the past, in which the page can answer the learner. */
const BATCH_PAUSE_MS = 4;
const HIDDEN_MS = 1000;

export class Checkpointed {
  readonly session: Session;
  readonly #options: SessionOptions;
  #saver: Saver | undefined;
  /** The events that the page has only had as an outline. */
  #past: Uint8Array[] = [];
  #hiddenTimer: ReturnType<typeof setTimeout> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Boots the world if no checkpoint fits. Throws what `Session` throws then. */
  constructor(options: SessionOptions, { storage, image, found }: Sources) {
    this.#options = { ...options, onLines: (lines) => this.#saver?.hear(lines) };
    this.#saver = storage && new Saver(storage, found);
    const resumed = found && this.#resume(found);
    if (resumed === undefined && found !== undefined) {
      void storage?.store.remove([found.entry]);
      this.#saver = storage && new Saver(storage);
    }
    this.session =
      resumed ?? (image?.lab === options.lab ? this.#restore(image) : undefined) ?? new Session(this.#options);
  }

  /** Runs a slice of the session, and starts to save a checkpoint if one is due. */
  slice(): void {
    const begin = this.#options.clock();
    this.session.slice();
    if (this.#saver?.worked(this.session, this.#options.clock() - begin)) {
      void this.#saver.save(this.session);
    }
  }

  /**
   * Saves a checkpoint, because browsers discard hidden tabs. It waits first, since a page that closes is also hidden,
   * and until an earlier save has ended.
   */
  hide(): void {
    clearTimeout(this.#hiddenTimer);
    this.#hiddenTimer = setTimeout(() => (this.#saver?.isSaving ? this.hide() : this.save()), HIDDEN_MS);
  }

  /** Saves a checkpoint, unless there is a recent one. */
  async save(): Promise<void> {
    if (this.#saver?.isBehind(this.session)) {
      await this.#saver.save(this.session);
    }
  }

  /** Stops sending the past. A checkpoint that is being saved is still stored. */
  close(): void {
    clearTimeout(this.#hiddenTimer);
    clearTimeout(this.#timer);
  }

  #resume({ state, past, inputs }: Found): Session | undefined {
    const outline = past.length > 1 && !this.#options.hashed; // the hash needs every event, in order
    const session = this.#restore({ state, inputs, outline, events: outline ? outlineOf(past) : joined(past) });
    if (session !== undefined && outline) {
      this.#past = batchesOf(past);
      this.#sendPastLater();
    }
    return session;
  }

  #restore(start: Start): Session | undefined {
    try {
      return new Session(this.#options, start);
    } catch {
      return undefined;
    }
  }

  #sendPastLater(): void {
    this.#timer = setTimeout(() => {
      const lines = this.session.phase === "replaying" ? undefined : this.#past.shift();
      if (lines !== undefined) {
        this.#options.post({ type: "past", events: decodeEvents(lines), last: this.#past.length === 0 });
      }
      if (this.#past.length > 0) {
        this.#sendPastLater();
      }
    }, BATCH_PAUSE_MS);
  }
}
