/** Reads the checkpoint from which a recording is replayed fastest. */

import type { Recording, StampedInput } from "../../core/recording.ts";
import { candidatesOf, type Entry } from "./catalog.ts";
import { gunzip } from "./gzip.ts";
import type { Bytes, Store, Stored } from "./store.ts";

export interface Found {
  readonly entry: Entry;
  readonly stored: Stored;
  /** The recording's inputs that the checkpoint contains. */
  readonly inputs: readonly StampedInput[];
  readonly state: Bytes;
  /** All events so far, in parts that end with a newline. */
  readonly past: readonly Bytes[];
}

/** Returns the latest intact checkpoint of a recording, and removes the damaged ones that it meets. */
export async function findCheckpoint(store: Store, recording: Recording): Promise<Found | undefined> {
  for (const { entry, inputs } of candidatesOf(await store.list(), recording)) {
    const stored = await store.get(entry);
    const parts = stored && (await unpack(stored).catch(() => undefined));
    if (stored !== undefined && parts !== undefined) {
      return { entry, stored, inputs: recording.inputs.slice(0, inputs), ...parts };
    }
    await store.remove([entry]);
  }
  return undefined;
}

async function unpack(stored: Stored): Promise<Pick<Found, "state" | "past"> | undefined> {
  const [state, ...past] = (await Promise.all([stored.state, ...stored.segments].map(gunzip))) as [Bytes, ...Bytes[]];
  return past.reduce((sum, { length }) => sum + length, 0) === stored.eventBytes ? { state, past } : undefined;
}
