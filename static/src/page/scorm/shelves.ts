/** Replacements for localStorage and sessionStorage, because all learners of an LMS share its origin. */

import type { Shelf } from "../runs/store.ts";

export interface Shelves {
  readonly localStorage: Shelf;
  readonly sessionStorage: Shelf;
}

/** Returns storage that lasts as long as the launch page. */
export function inMemory(): Shelf {
  const items = new Map<string, string>();
  return {
    get length() {
      return items.size;
    },
    key: (i) => [...items.keys()][i] ?? null,
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, text) => void items.set(name, text),
    removeItem: (name) => void items.delete(name),
  };
}

export function namesIn(shelf: Shelf): string[] {
  return Array.from({ length: shelf.length }, (_, i) => shelf.key(i) ?? "");
}

/** Returns the part of a shelf whose names start with a prefix. `writing` also hears of writes that then fail. */
export function within(shelf: Shelf, prefix: string, writing?: (name: string, text: string) => void): Shelf {
  let names: string[] = [];
  return {
    // Callers read the length and then each key. Listing the names once keeps that linear.
    get length() {
      names = namesIn(shelf).filter((name) => name.startsWith(prefix));
      return names.length;
    },
    key: (i) => names[i]?.slice(prefix.length) ?? null,
    getItem: (name) => shelf.getItem(prefix + name),
    setItem(name, text) {
      writing?.(name, text);
      shelf.setItem(prefix + name, text);
    },
    removeItem: (name) => shelf.removeItem(prefix + name),
  };
}
