/** Access to the IndexedDB databases that hold caches. Each has one object store. Caches are optional, so nothing rejects. */

export interface Database {
  readonly name: string;
  readonly store: string;
  /** Sets up a new store. */
  readonly prepare?: (store: IDBObjectStore) => void;
}

export const CHECKPOINTS: Database = { name: "quorumlab-checkpoints", store: "checkpoints" };

/** A database that never opens must not stop the lab from loading. */
const OPEN_TIMEOUT_MS = 5000;

/** Runs one transaction. Returns the result of its request, or undefined if anything fails. */
export async function transact<T>(
  database: Database,
  mode: IDBTransactionMode,
  run: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T | undefined> {
  let connection: IDBDatabase | undefined;
  try {
    connection = await open(database);
    const transaction = connection.transaction(database.store, mode, { durability: "relaxed" });
    const request = run(transaction.objectStore(database.store));
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = reject;
    });
    return request.result;
  } catch {
    return undefined;
  } finally {
    connection?.close();
  }
}

function open({ name, store, prepare }: Database): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => {
      const created = request.result.createObjectStore(store);
      prepare?.(created);
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = reject;
    setTimeout(reject, OPEN_TIMEOUT_MS);
  });
}

/**
 * Deletes all checkpoints, and tells the Workers of open tabs to save no more. The browser finishes this even if the
 * page is closed at once.
 */
export function eraseCheckpoints(): void {
  try {
    const channel = new BroadcastChannel(CHECKPOINTS.name);
    channel.postMessage("erased");
    channel.close();
    indexedDB.deleteDatabase(CHECKPOINTS.name);
  } catch {
    // This browser stores none.
  }
}
