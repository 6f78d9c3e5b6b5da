/**
 * The first script of every page in a SCORM package, in ES5 like theme.ts. It replaces the browser's storage with the
 * learner's, from the launch page, so that no other script can reach another learner's data or bypass the LMS.
 */

import type { Shelves } from "./shelves.ts";

/** Returns undefined if the page is not in the launch page's frame, as in a new tab. */
function shelves(): Shelves | undefined {
  try {
    return (parent as { quorumlabShelves?: Shelves }).quorumlabShelves;
  } catch {
    return undefined;
  }
}

function replace(name: keyof Shelves, given: Shelves | undefined): void {
  Object.defineProperty(window, name, {
    get: () => {
      if (given === undefined) {
        // Pages already cope with a browser that refuses storage.
        throw new DOMException("No learner is known outside the launch page.", "SecurityError");
      }
      return given[name];
    },
  });
}

/** Most sites refuse to be framed, and the learner would lose their place in the course. */
function openElsewhere(link: HTMLAnchorElement | null): void {
  if (link !== null && /^https?:/.test(link.protocol) && link.origin !== location.origin) {
    link.target = "_blank";
  }
}

replace("localStorage", shelves());
replace("sessionStorage", shelves());
addEventListener("click", (event) => openElsewhere((event.target as Element).closest("a")), true);
addEventListener("DOMContentLoaded", () => {
  document.getElementById("needs-launch")?.toggleAttribute("hidden", shelves() !== undefined);
});
