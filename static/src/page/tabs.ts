/** On a narrow screen the parts of the page take turns; these are the tabs that choose. */

import { onClick } from "./controls.ts";

/** bindTabs lets the buttons with data-tab choose what the bench shows; give calls back on each choice. */
export function bindTabs(chosen: (tab: string) => void): void {
  const bench = document.getElementById("bench");
  const buttons = [...document.querySelectorAll<HTMLButtonElement>("[data-tab-for]")];
  for (const button of buttons) {
    onClick(button, () => showTab(button.dataset["tabFor"] ?? "text"));
  }
  const tell = (): void => {
    const tab = bench?.dataset["tab"] ?? "text";
    for (const button of buttons) {
      button.setAttribute("aria-pressed", String(button.dataset["tabFor"] === tab));
    }
    chosen(tab);
  };
  if (bench !== null) {
    new MutationObserver(tell).observe(bench, { attributes: true, attributeFilter: ["data-tab"] });
    tell();
  }
}

/** Returns to the tab that was shown before a reload. The result is a callback for `bindTabs` that saves each choice. */
export function keepTab(): (tab: string) => void {
  if (history.state?.tab === "lab") {
    showTab("lab");
  }
  return (tab) => history.replaceState({ ...history.state, tab }, "");
}

/** showTab turns to a part of the page; wide screens show all parts and ignore it. */
export function showTab(tab: string): void {
  const bench = document.getElementById("bench");
  if (bench !== null) {
    bench.dataset["tab"] = tab;
  }
}

/** Scrolls a part of the text to its top. Unlike scrollIntoView, it does not scroll a page that embeds this one. */
export function showInText(part: Element | null, behavior: ScrollBehavior): void {
  const text = document.getElementById("text");
  if (part !== null && text !== null) {
    const margin = parseFloat(getComputedStyle(part).scrollMarginTop) || 0;
    text.scrollBy({ top: part.getBoundingClientRect().top - text.getBoundingClientRect().top - margin, behavior });
  }
}
