/** Makes a lesson's previous and next links follow the workshop instead of the course. */

import { effect } from "@preact/signals";
import { element } from "../course/dialog.ts";
import { at } from "../site.ts";
import { strings } from "../strings.ts";
import { type Item, listUrl, pageOf, status } from "./status.ts";

export function isOnPage(item: Item): boolean {
  return new URL(at(pageOf(item)), location.href).pathname === location.pathname;
}

/** Returns the workshop's items on this page, or all of them if it has none. */
export function itemsOnPage(): readonly Item[] {
  const items = status.value?.items ?? [];
  return items.some(isOnPage) ? items.filter(isOnPage) : items;
}

export function followWorkshopOrder(): void {
  const foot = document.getElementById("lesson-end");
  effect(() => {
    const items = status.value?.items.filter(({ open }) => open);
    if (foot === null || items === undefined) {
      return;
    }
    document.querySelector(".course-number")?.remove(); // it counts the lessons of the full course
    const here = items.findIndex(isOnPage);
    const sides = here < 0 ? { prev: [], next: [] } : { prev: items.slice(0, here).reverse(), next: items.slice(here) };
    for (const rel of ["prev", "next"] as const) {
      const item = sides[rel].find((other) => !isOnPage(other));
      const title = item?.title ?? strings.backToList;
      const url = item === undefined ? listUrl() : pageOf(item);
      const step = document.querySelector(`.course-step[rel="${rel}"]`);
      step?.setAttribute("href", at(url));
      step?.setAttribute("aria-label", `${strings.workshopTurns[rel]}: ${title}`);
      const turn = foot.querySelector(rel === "next" ? ".is-next" : '[rel="prev"]');
      turn?.setAttribute("href", at(url));
      turn?.replaceChildren(element("span", "", strings.workshopTurns[rel]), title);
    }
  });
}
