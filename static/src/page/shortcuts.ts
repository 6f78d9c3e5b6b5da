/**
 * The way to the terminal from wherever the keyboard is, and back: its skip
 * link, and Ctrl with the key left of 1, as editors have it. A question mark
 * shows all keys.
 */

import { isTyping, onClick } from "./controls.ts";
import { showTab } from "./tabs.ts";
import { showWhenLoaded } from "./course/pending.ts";

/** Where the keyboard was before it came to the terminal. */
let before: HTMLElement | null = null;

export function bindShortcuts(): void {
  document.querySelector(".skip[href='#terminal']")?.addEventListener("click", (event) => {
    event.preventDefault();
    toTerminal();
  });
  const keys = document.getElementById("keys-button");
  const show = (): void => void showWhenLoaded(import("./course/keys.ts"), ({ showKeys }) => showKeys());
  onClick(keys, show);
  // Before the terminal itself hears it.
  addEventListener(
    "keydown",
    (event) => {
      if (event.code === "Backquote" && event.ctrlKey && !event.altKey && !event.metaKey && document.querySelector("dialog[open]") === null) {
        event.preventDefault();
        event.stopPropagation();
        turn();
      } else if (event.key === "?" && !event.ctrlKey && !event.metaKey && !event.altKey && !isTyping(event)) {
        event.preventDefault();
        show();
      }
    },
    true,
  );
}

/** Returns the letter that was pressed with Alt and neither Ctrl nor Meta, or "". */
export function altLetter(event: KeyboardEvent): string {
  if (!event.altKey || event.ctrlKey || event.metaKey) {
    return "";
  }
  // On a Mac, Option changes the character, so fall back to the key's position.
  return (/^[a-z]$/i.test(event.key) ? event.key : event.code.replace("Key", "")).toLowerCase();
}

function turn(): void {
  const { activeElement } = document;
  if (activeElement?.closest(".terminal") == null) {
    before = activeElement instanceof HTMLElement && activeElement !== document.body ? activeElement : null;
    toTerminal();
  } else {
    (before?.isConnected === true ? before : document.getElementById("text"))?.focus();
  }
}

function toTerminal(): void {
  showTab("lab");
  const visible = (): HTMLElement | null => document.querySelector(".terminal:not([hidden], .xterm) textarea");
  if (visible() === null) {
    document.querySelector<HTMLElement>("#dock-tabs [role=tab]")?.click(); // a panel has its place
  }
  const editor = document.querySelector(".has-editor:not([hidden]) .editor-text")?.shadowRoot;
  (editor?.querySelector<HTMLElement>(".cm-content") ?? visible())?.focus();
}
