import { effect } from "@preact/signals";

/** Resolves once a condition on signals holds. */
export function when(holds: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const stop = effect(() => {
      if (holds()) {
        queueMicrotask(() => resolve(stop()));
      }
    });
  });
}
