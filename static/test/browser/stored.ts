/** Looks at the checkpoints in a page's storage. */

import type { Page } from "playwright-core";

/** Returns how many checkpoints are stored, after cutting each of them short if asked to. */
export function storedCheckpoints(page: Page, truncate = false): Promise<number> {
  return page.evaluate(async (truncate) => {
    // The page can delete the database at any time. Opening a missing one would create it, without the store.
    const database = await new Promise<IDBDatabase | undefined>((done, failed) => {
      const request = indexedDB.open("quorumlab-checkpoints");
      request.onupgradeneeded = () => request.transaction?.abort();
      request.onsuccess = () => done(request.result);
      request.onerror = () => (request.error?.name === "AbortError" ? done(undefined) : failed(request.error));
    });
    if (!database) {
      return 0;
    }
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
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
