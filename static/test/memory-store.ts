import type { Entry } from "../src/worker/checkpoints/catalog.ts";
import type { Store, Stored } from "../src/worker/checkpoints/store.ts";

/** Returns a store of checkpoints, and the map that holds them. */
export function memoryStore(budget = Infinity) {
  const held = new Map<Entry, Stored>();
  const store: Store = {
    list: async () => [...held.keys()],
    get: async (entry) => held.get(entry),
    put: async (entry, stored) => held.set(entry, stored).has(entry),
    remove: async (entries) => void entries.map((entry) => held.delete(entry)),
    budget: async () => budget,
  };
  return { held, store };
}
