/** The row of keys that on-screen keyboards lack. It serves the visible terminal and its editor. */

import { onClick } from "../controls.ts";

/** A key as KeyboardEvent names it. */
export interface Key {
  readonly key: string;
  readonly ctrlKey?: boolean;
}

const KEYS: Readonly<Record<string, Key>> = {
  escape: { key: "Escape" },
  tab: { key: "Tab" },
  up: { key: "ArrowUp" },
  down: { key: "ArrowDown" },
  left: { key: "ArrowLeft" },
  right: { key: "ArrowRight" },
  dash: { key: "-" },
  slash: { key: "/" },
  colon: { key: ":" },
  pipe: { key: "|" },
  quote: { key: '"' },
  interrupt: { key: "c", ctrlKey: true },
};

const SEQUENCES: Readonly<Record<string, string>> = {
  Escape: "\x1b",
  Tab: "\t",
  ArrowUp: "\x1b[A",
  ArrowDown: "\x1b[B",
  ArrowLeft: "\x1b[D",
  ArrowRight: "\x1b[C",
};

/** Returns the bytes that a terminal sends for a key. */
export function sequenceOf({ key, ctrlKey }: Key): string {
  if (ctrlKey && /^[a-z[]$/i.test(key)) {
    return String.fromCharCode(key.charCodeAt(0) & 0x1f);
  }
  const sequence = SEQUENCES[key] ?? key;
  return ctrlKey ? sequence.replace("[", "[1;5") : sequence;
}

/** Reports whether the row's Ctrl key is latched, and releases it: it applies to one key. */
export function takeCtrl(): boolean {
  const latched = document.querySelector('[data-key="ctrl"][aria-pressed="true"]');
  latched?.setAttribute("aria-pressed", "false");
  return latched !== null;
}

export function bindKeyRow(press: (key: Key) => void): void {
  for (const button of document.querySelectorAll<HTMLButtonElement>("[data-key]")) {
    button.addEventListener("mousedown", (event) => event.preventDefault()); // losing focus closes the keyboard
    onClick(button, () => {
      const key = KEYS[button.dataset.key ?? ""];
      const ctrlKey = takeCtrl();
      if (key === undefined) {
        button.setAttribute("aria-pressed", String(!ctrlKey));
      } else {
        press({ ctrlKey, ...key });
      }
    });
  }
}
