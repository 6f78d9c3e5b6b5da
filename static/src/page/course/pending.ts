/** Keeps a dialog that is slow to load from opening after the learner has moved on. */

import { isTyping } from "../controls.ts";
import { strings } from "../strings.ts";
import { tell } from "./dialog.ts";

let latest: AbortController | undefined;

/**
 * Registers a request for a dialog, and returns a function that reports whether it should still open. Escape, a click,
 * typing in a field, a later request or another open dialog cancels it. If the request is the start of a double click,
 * the second click is ignored, because something else may be under the pointer by then.
 */
export function requestDialog(): () => boolean {
  latest?.abort();
  const request = new AbortController();
  latest = request;
  const options = { capture: true, signal: request.signal };
  addEventListener("keydown", (event) => (event.key === "Escape" || isTyping(event)) && request.abort(), options);
  addEventListener("mousedown", ({ detail }) => detail < 2 && request.abort(), options);
  for (const type of ["mousedown", "click"] as const) {
    addEventListener(type, ignoreRepeatedClick, options);
  }
  return () => !request.signal.aborted && document.querySelector("dialog[open]") === null;
}

function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail > 1) {
    event.preventDefault();
    event.stopPropagation();
  }
}

/** Shows a dialog once its code has loaded, or says that it could not load. A canceled request does neither. */
export async function showWhenLoaded<T>(
  loading: Promise<T>,
  show: (loaded: T) => unknown,
  isWanted = requestDialog(),
): Promise<void> {
  await loading.then(
    (loaded) => isWanted() && show(loaded),
    () => isWanted() && void tell(strings.dialogFailedTitle, strings.dialogFailed),
  );
}
