import { effect } from "@preact/signals";
import type { Lab } from "../lab.ts";

/** Resolves when the requested run has loaded, or has failed to load. */
export function loaded(lab: Lab): Promise<void> {
  return new Promise((resolve) => {
    const stop = effect(() => {
      if (!lab.arriving.value || lab.health.value.is === "failed") {
        queueMicrotask(() => resolve(stop()));
      }
    });
  });
}
