/** The way into the search: its button, and the key /. The search itself is fetched when it is first wanted. */

import { onClick } from "../controls.ts";
import { requestDialog } from "./pending.ts";
import type { SearchBox } from "./search.ts";

let box: Promise<SearchBox> | undefined;

/** What is typed while the search is loading; null at other times. */
let typed: string | null = null;

/** Keeps the start of a query from going to the terminal, or nowhere. */
function keepTyping(event: KeyboardEvent): void {
  if (event.key === "Escape") {
    typed = null;
  }
  if (typed !== null && /^[^/]$/u.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey && !isTyping(event)) {
    event.preventDefault();
    event.stopImmediatePropagation();
    typed += event.key;
  }
}

/** bindSearch makes the header's button and the key / open the search. */
export function bindSearch(): void {
  const button = document.getElementById("search-button");
  const index = button?.dataset["search"] ?? "";
  if (button === null || index === "") {
    return;
  }
  const open = (): void => {
    const isWanted = requestDialog();
    box ??= import("./search.ts").then(({ SearchBox }) => new SearchBox(index));
    typed ??= "";
    box
      .then((search) => isWanted() && search.open(typed ?? ""))
      .catch(() => (box = undefined))
      .finally(() => (typed = null));
  };
  addEventListener("keydown", keepTyping, true);
  onClick(button, open);
  addEventListener("keydown", (event) => {
    if (event.key === "/" && !event.ctrlKey && !event.metaKey && !event.altKey && !isTyping(event)) {
      event.preventDefault();
      open();
    }
  });
}

/** In a field a key is a letter like any other, also in the fields of an editor, which stand in a shadow root. */
export function isTyping(event: Event): boolean {
  const [target] = event.composedPath();
  return target instanceof HTMLElement && (target.isContentEditable || target.closest("input, textarea, select, dialog") !== null);
}
