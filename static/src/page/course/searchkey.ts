/** The way into the search: its button, and the key /. The search itself is fetched when it is first wanted. */

import { isTyping, onClick } from "../controls.ts";
import { requestDialog, showWhenLoaded } from "./pending.ts";
import type { SearchBox } from "./search.ts";

let box: Promise<SearchBox> | undefined;

/** The request for a search that is still loading, and what has been typed since. */
let pending: { readonly isWanted: () => boolean; readonly typed: string[] } | undefined;

/** Keeps the start of a query from going to the terminal, or nowhere. */
function keepTyping(event: KeyboardEvent): void {
  const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey && !isTyping(event);
  if (pending?.isWanted() && isPlain && /^([^/]|Backspace)$/u.test(event.key)) {
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.key === "Backspace") {
      pending.typed.pop();
    } else {
      pending.typed.push(event.key);
    }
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
    box ??= import("./search.ts").then(({ SearchBox }) => new SearchBox(index));
    box.catch(() => (box = undefined));
    const typed = pending?.isWanted() ? pending.typed : [];
    pending = { isWanted: requestDialog(), typed };
    void showWhenLoaded(box, (search) => search.open(typed.join("")), pending.isWanted).finally(() => {
      pending = undefined;
    });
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
