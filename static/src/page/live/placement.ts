/** Where messages from staff go. They take space in the page's flow, so that they cover nothing. */

import { ONE_PANE } from "../blocks.ts";

/**
 * Keeps an element at the top of the text column while that is shown next to the lab, whose height is reserved for
 * the terminal. On all other pages and layouts it is below the header.
 */
export function placeMessages(messages: HTMLElement): void {
  const bench = document.getElementById("bench");
  const reader = bench?.querySelector(".reader");
  const onePane = matchMedia(ONE_PANE);
  const place = (): void => {
    if (!reader || onePane.matches || bench?.classList.contains("is-maximized")) {
      if (messages.parentElement !== document.body) {
        document.querySelector("header.top")?.after(messages);
      }
    } else if (messages.parentElement !== reader) {
      reader.prepend(messages);
    }
  };
  place();
  onePane.addEventListener("change", place);
  if (bench !== null) {
    new MutationObserver(place).observe(bench, { attributeFilter: ["class"] });
  }
}
