/** Decides with which run a task of a sealed exam continues. */

import { canonicalJson } from "../../core/json.ts";
import type { Recording } from "../../core/recording.ts";

/** How to continue a task. */
export interface Continuation {
  /** The server's run, "local" for this browser's, or "new" to start one. */
  readonly run: Recording | "local" | "new";
  /** This browser has inputs that are not part of it. */
  readonly setAside: boolean;
}

/** Chooses between this browser's run and the server's main run, which is null if there is none. */
export function continuationOf(local: Recording | undefined, main: Recording | null): Continuation {
  const [own, accepted] = [local?.inputs ?? [], main?.inputs ?? []];
  const differs = own.findIndex(
    (input, i) => i >= accepted.length || canonicalJson(input) !== canonicalJson(accepted[i] ?? null),
  );
  if (main !== null && differs < 0 && own.length === accepted.length && local?.lab === main.lab) {
    return { run: "local", setAside: false };
  }
  return { run: main ?? "new", setAside: differs >= 0 && own.length > 1 };
}
