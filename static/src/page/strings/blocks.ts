/** The text of the output under a code block, and of a restored editor. */

import { inLocale } from "./locale.ts";

export const blocks = inLocale({
  output: "Output",
  states: {
    loading: "Waiting for the lab to load…",
    broken: "The lab is not running.",
    queued: "Waiting for the previous command…",
    running: "Running…",
    paused: "The lab is paused.",
    input: "Waiting for your input.",
    editor: "An editor is open.",
    finished: "Finished",
    stopped: "Interrupted",
  },
  silent: "Finished with no output",
  failed: (status: number) => `Failed with exit status ${status}`,
  earlier: "From an earlier run",
  cancel: "Cancel",
  interrupt: "Interrupt",
  toLab: "Open the Lab tab",
  draftRestored: "Unsaved changes restored",
} as const);
