/** Returns a reader to their place in a lesson. The text scrolls by itself, so the browser does not. */

import { showInText } from "../tabs.ts";
import type { Steps } from "./steps.ts";

interface Place {
  /** The indexes of the folded answers that are open. */
  readonly open: readonly number[];
  /** The first part of the text that is in view, and how far its top is above the view's. */
  readonly part: number;
  readonly offset: number;
}

const PARTS = ".prose > *, .answer > *, .practice";

/** A folded answer's content can have a layout, and an open answer's summary has none. */
const isShown = (part: Element): boolean => part.clientHeight > 0 && !part.closest(".answer:not([open]) > *");

/** Remembers the place in this tab, and with `returning`, goes to the remembered one. Returns whether it did. */
export function bindPlace(text: HTMLElement, returning: boolean): boolean {
  const key = `quorumlab.place.${location.pathname}`;
  const answers = [...text.querySelectorAll<HTMLDetailsElement>("details.answer")];
  const parts = [...text.querySelectorAll(PARTS)];
  const topOf = (part: Element | undefined): number =>
    (part?.getBoundingClientRect().top ?? 0) - text.getBoundingClientRect().top;

  let position = { part: -1, offset: 0 };
  const measure = (): void => {
    // On a phone, the text has no layout while another tab is shown.
    if (text.clientHeight > 0) {
      const part = parts.findLastIndex((one) => isShown(one) && topOf(one) <= 0);
      position = { part, offset: part < 0 ? text.scrollTop : -topOf(parts[part]) };
    }
  };
  measure(); // the address may already have scrolled to a heading
  text.addEventListener("scroll", measure);
  addEventListener("pagehide", () => {
    save(key, { ...position, open: answers.flatMap(({ open }, i) => (open ? [i] : [])) });
  });

  const place = returning ? load(key) : null;
  if (place === null) {
    return false;
  }
  for (const i of place.open) {
    answers[i]?.setAttribute("open", "");
  }
  position = place;
  const part = parts[place.part];
  text.scrollTop = place.offset + (part === undefined ? 0 : text.scrollTop + topOf(part));
  return true;
}

/** Marks the blocks that a resumed run has run, and unfolds the text up to them. With `scroll`, it shows the last. */
export function showReached({ all, reached }: Steps, scroll: boolean): void {
  const figures = all.slice(0, reached).map(({ figure }) => figure);
  for (const figure of figures) {
    figure.classList.add("was-run");
    figure.closest("details.answer")?.setAttribute("open", "");
  }
  if (scroll) {
    showInText(figures.at(-1) ?? null, "auto");
  }
}

function save(key: string, place: Place): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(place));
  } catch {
    // A browser that stores nothing starts at the top.
  }
}

function load(key: string): Place | null {
  try {
    const place = JSON.parse(sessionStorage.getItem(key) ?? "null") as Place | null;
    return Array.isArray(place?.open) ? place : null;
  } catch {
    return null;
  }
}
