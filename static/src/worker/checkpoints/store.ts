/** Checkpoints in IndexedDB. Saved runs are in localStorage, so neither makes room at the cost of the other. */

import { CHECKPOINTS, transact } from "../../download/database.ts";
import type { Entry } from "./catalog.ts";

export type Bytes = Uint8Array<ArrayBuffer>;

/** A checkpoint with each part compressed by gzip, whose checksum reveals damage. */
export interface Stored {
  readonly state: Bytes;
  /** All events so far, in the parts that each save has added. */
  readonly segments: readonly Bytes[];
  /** The size of all events, which reveals a missing segment. */
  readonly eventBytes: number;
}

/** No method rejects. */
export interface Store {
  list(): Promise<Entry[]>;
  get(entry: Entry): Promise<Stored | undefined>;
  /** Reports whether the checkpoint was stored. */
  put(entry: Entry, stored: Stored): Promise<boolean>;
  remove(entries: readonly Entry[]): Promise<void>;
  /** Returns how many bytes all checkpoints may take, given how many they take now. */
  budget(used: number): Promise<number>;
}

const MAX_BYTES = 256 << 20;
/** Some browsers count localStorage against the same quota, so this much always stays free for it and for labs. */
const RESERVED_BYTES = 64 << 20;

/** An entry is its own key, so listing reads no checkpoint. */
type Key = [prefix: string, ticks: number, run: string, savedAt: number, bytes: number];

function keyOf({ prefix, ticks, run, savedAt, bytes }: Entry): Key {
  return [prefix, ticks, run, savedAt, bytes];
}

let erased = false;

/** From an erasure in any tab until its page is loaded again, this Worker stores nothing. Its run may be the erased one. */
export function watchErasure(): void {
  new BroadcastChannel(CHECKPOINTS.name).onmessage = () => {
    erased = true;
  };
}

export function isErased(): boolean {
  return erased;
}

export const browserStore: Store = {
  async list() {
    const keys = (await transact(CHECKPOINTS, "readonly", (store) => store.getAllKeys())) ?? [];
    return (keys as Key[]).map(([prefix, ticks, run, savedAt, bytes]) => ({ prefix, ticks, run, savedAt, bytes }));
  },

  get: (entry) => transact<Stored | undefined>(CHECKPOINTS, "readonly", (store) => store.get(keyOf(entry))),

  async put(entry, stored) {
    return (
      !erased && (await transact(CHECKPOINTS, "readwrite", (store) => store.put(stored, keyOf(entry)))) !== undefined
    );
  },

  async remove(entries) {
    for (const entry of entries) {
      await transact(CHECKPOINTS, "readwrite", (store) => store.delete(keyOf(entry)));
    }
  },

  async budget(used) {
    // Pages on plain HTTP get no estimate.
    const { quota = Infinity, usage = 0 } = (await navigator.storage?.estimate?.().catch(() => undefined)) ?? {};
    return Math.min(MAX_BYTES, quota - usage + used - RESERVED_BYTES);
  },
};
