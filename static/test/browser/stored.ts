/** Looks at the checkpoints in a page's storage. */

import type { Page } from "playwright-core";

/** Returns how many checkpoints are stored, after cutting each of them short if asked to. */
export function storedCheckpoints(page: Page, truncate = false): Promise<number> {
  return page.evaluate(async (truncate) => {
    if (!(await indexedDB.databases()).some(({ name }) => name === "quorumlab-checkpoints")) {
      return 0;
    }
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
    const database = await result(indexedDB.open("quorumlab-checkpoints"));
    const store = database.transaction("checkpoints", "readwrite").objectStore("checkpoints");
    const keys = await result(store.getAllKeys());
    for (const key of truncate ? keys : []) {
      const value = await result(store.get(key));
      await result(store.put({ ...value, state: value.state.slice(0, 10_000) }, key));
    }
    database.close();
    return keys.length;
  }, truncate);
}

/** Stores an entry in the place of a checkpoint, because a stepped lab saves none. */
export function storeCheckpoint(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const request = indexedDB.open("quorumlab-checkpoints");
    request.onupgradeneeded = () => request.result.createObjectStore("checkpoints");
    await new Promise((opened) => request.addEventListener("success", opened));
    const transaction = request.result.transaction("checkpoints", "readwrite");
    transaction.objectStore("checkpoints").put({}, ["prefix", 1, "run", Date.now(), 1]);
    await new Promise((stored) => transaction.addEventListener("complete", stored));
    request.result.close();
  });
}
