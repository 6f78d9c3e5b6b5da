/** Connects the sandbox's bar to the lab. The bar has its own script, so that lessons do not download it. */

import type { World } from "../../core/recording.ts";

export interface Choice {
  readonly world: World;
  /** Shell lines to begin with; may be empty. */
  readonly script: string;
}

/** page/sandbox.ts sets `bind`. It returns the first choice, and calls `open` for each later one. */
export const sandbox: { bind?: (open: (choice: Choice) => void) => Choice } = {};
