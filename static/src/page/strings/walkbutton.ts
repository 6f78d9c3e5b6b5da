/** The button that starts a walkthrough. The rest of its text, in walk.ts, loads later. */

import { inLocale } from "./locale.ts";

export const text = inLocale({
  button: "Walk me through it",
  failed: "The walkthrough could not be loaded. Check your connection and try again.",
});
