/** Finds controls and labels that are clipped or covered. */

import type { Page } from "playwright-core";

const CONTROLS = "button, select, input, summary, a.button, .top a, [role=slider]";
const LABELS = [
  ".member text, .workstation text, .machine-head > *, .machine-sends, .machine-programs li, .tile > *",
  ".summary-leader, .exercise-facts, .lookback-title, .lookback-words, .clock, .timeline-label, .workload > *",
  ".series-labels p, .series figcaption > *, .targets > p, .legend li, .text :is(h1, h2)",
].join();
/** Text that is only for screen readers, skip links, and the terminal's hidden input. */
const UNSEEN = ".visually-hidden, .skip, .xterm-helpers";

/** Returns one line for each fault. What a vertical scroll would reveal is not a fault. */
export function misfits(page: Page): Promise<string[]> {
  return page.evaluate(findMisfits, { selector: `${CONTROLS}, ${LABELS}`, unseen: UNSEEN });
}

/** Runs in the page, so it can use nothing outside itself. */
function findMisfits({ selector, unseen }: { selector: string; unseen: string }): string[] {
  const SLACK = 1.5;
  const name = (element: Element): string => {
    const text = element.getAttribute("aria-label") ?? element.textContent ?? "";
    return `${element.localName}.${element.getAttribute("class") ?? ""} "${text.trim().slice(0, 40)}"`;
  };

  /** Returns the ancestor that clips a box, or "scrolled" if it only needs scrolling into view. */
  const clipper = (element: Element, box: DOMRect): Element | "scrolled" | null => {
    for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(parent);
      const frame = parent.getBoundingClientRect();
      if (overflowX !== "visible" && (box.left < frame.left - SLACK || box.right > frame.right + SLACK)) {
        return parent;
      }
      if (overflowY !== "visible" && (box.top < frame.top - SLACK || box.bottom > frame.bottom + SLACK)) {
        return overflowY === "auto" ? "scrolled" : parent;
      }
    }
    return null;
  };

  /** Returns what is drawn over the middle line of an element. A sticky bar is passed by scrolling. */
  const cover = (element: Element, box: DOMRect): Element | undefined =>
    [0.15, 0.5, 0.85]
      .map((part) => document.elementFromPoint(box.left + part * box.width, box.top + box.height / 2))
      .filter((top) => top !== null)
      .find((top) => {
        const own = element.closest(".member, button, label") ?? element;
        const seeThrough =
          top.matches(".member-hit, .member-focus, .timeline-hand path") && element instanceof SVGElement;
        const sticky = top.closest(".incident-actions") !== null && element.closest(".text") !== null;
        return !own.contains(top) && !top.contains(element) && !seeThrough && !sticky;
      });

  const faults: string[] = [];
  const drawn: [Element, DOMRect][] = [];
  for (const element of (document.querySelector("dialog[open]") ?? document).querySelectorAll(selector)) {
    const box = element.getBoundingClientRect();
    const hidden = !element.checkVisibility({ visibilityProperty: true }) || element.closest(unseen) !== null;
    if (hidden || box.width <= 1 || box.height <= 1) {
      continue;
    }
    const clippedBy = clipper(element, box);
    if (clippedBy === "scrolled") {
      continue;
    }
    const truncated = getComputedStyle(element).overflowX === "hidden" && element.scrollWidth > element.clientWidth + 1;
    const coveredBy = cover(element, box);
    if (clippedBy !== null || truncated) {
      faults.push(`${name(element)} is clipped by ${name(clippedBy ?? element)}`);
    } else if (coveredBy !== undefined) {
      faults.push(`${name(element)} is covered by ${name(coveredBy)}`);
    } else if (element.matches("text:not(.member-name, .member-term), .series-labels p")) {
      drawn.push([element, box]);
    }
  }
  // Text has no background, so overlapping labels do not show in a hit test. Line boxes are higher than their letters.
  drawn.forEach(([element, a], i) => {
    for (const [other, b] of drawn.slice(i + 1)) {
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (across > SLACK && down > 0.35 * Math.min(a.height, b.height)) {
        faults.push(`${name(element)} overlaps ${name(other)}`);
      }
    }
  });
  return faults;
}
