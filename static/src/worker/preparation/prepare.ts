/** Runs a lesson's blocks before the learner asks for them, and saves a checkpoint after each. */

import type { Recording } from "../../core/recording.ts";
import type { Route } from "../../core/steps/position.ts";
import { candidatesOf, PREPARED_RUN } from "../checkpoints/catalog.ts";
import { findCheckpoint } from "../checkpoints/find.ts";
import { outlineOf } from "../checkpoints/past.ts";
import { Saver, type Storage } from "../checkpoints/saver.ts";
import type { Store } from "../checkpoints/store.ts";
import { Session } from "../session.ts";

/** Nobody may ever use these checkpoints, so they get only a part of the store. */
const STORE_SHARE = 0.5;
/** Room for one checkpoint of a large cluster. */
const CHECKPOINT_BYTES = 32 << 20;

/**
 * Yields the run at the prompt after each of a route's blocks. Typing the remaining blocks after any of them gives the
 * same run as the whole route does. It ends early if a command does not, or if a checkpoint cannot be stored.
 */
export async function* prepare(module: WebAssembly.Module, route: Route, storage: Storage): AsyncGenerator<Recording> {
  let { recording } = route;
  await removeOutdated(storage.store, recording);
  const found = await findCheckpoint(storage.store, recording);
  const saver = new Saver(storage, found, PREPARED_RUN);
  const { lab, world, seed } = recording;
  const options = { module, lab, world, seed, speed: 0, hashed: false, post: () => undefined };
  const session = new Session(
    { ...options, clock: () => performance.now(), onLines: (lines) => saver.hear(lines) },
    found && { state: found.state, inputs: found.inputs, events: outlineOf(found.past) },
  );
  for (const block of route.blocks) {
    if (!(await hasRoom(storage.store))) {
      return;
    }
    session.playAndType(recording.inputs, recording.ticks, [block], "at the prompt");
    while (session.wait() !== undefined) {
      session.slice();
    }
    if (!session.canSave || !session.isPrompting) {
      return;
    }
    await saver.save(session);
    if (saver.hasStopped) {
      return;
    }
    recording = session.recording();
    yield recording;
  }
}

/** Removes what was prepared for other runs. */
async function removeOutdated(store: Store, recording: Recording): Promise<void> {
  const prepared = (await store.list()).filter(({ run }) => run === PREPARED_RUN);
  const passed = candidatesOf(prepared, recording).map(({ entry }) => entry);
  await store.remove(prepared.filter((entry) => !passed.includes(entry)));
}

async function hasRoom(store: Store): Promise<boolean> {
  let all = 0;
  let prepared = 0;
  for (const { run, bytes } of await store.list()) {
    all += bytes;
    prepared += run === PREPARED_RUN ? bytes : 0;
  }
  return prepared + CHECKPOINT_BYTES <= STORE_SHARE * (await store.budget(all));
}
