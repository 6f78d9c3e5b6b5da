/** Keeps a dialog that is slow to load from opening after the learner has moved on. */

let latest: AbortController | undefined;

/**
 * Registers a request for a dialog, and returns a function that reports whether it should still open. Escape, a later
 * request or another open dialog cancels it.
 */
export function requestDialog(): () => boolean {
  latest?.abort();
  const request = new AbortController();
  latest = request;
  const { signal } = request;
  addEventListener("keydown", ({ key }) => key === "Escape" && request.abort(), { capture: true, signal });
  return () => !signal.aborted && document.querySelector("dialog[open]") === null;
}
