/** The button that starts a walkthrough. The rest of its text, in walk.ts, loads later. */

import { inLocale } from "./locale.ts";

export const text = inLocale({
  button: "Walk me through it",
  busy: "A block of the lesson is still running. Wait for it to finish, or interrupt it, and then try again.",
  failed: "The walkthrough could not be loaded. Check your connection and try again.",
});
