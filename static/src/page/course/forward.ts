/** Leads links that earlier releases made to an exercise on its lesson's page on to the exercise's own page. */

/** Returns the address of an exercise that this lesson shows, or undefined. */
function pageOf(id: string | undefined): string | undefined {
  const links = [...document.querySelectorAll<HTMLAnchorElement>("a[data-start-exercise]")];
  return links.find((link) => link.dataset.startExercise === id)?.href;
}

/** Opens the exercise's page in place of this one, with the same query. Returns false if the lesson has no such exercise. */
export function forwardTo(id: string | undefined, fragment: string): boolean {
  const page = pageOf(id);
  if (page !== undefined) {
    location.replace(page + location.search + fragment);
  }
  return page !== undefined;
}

/** After a reload or Back, the anchor is only where the reader had scrolled to. */
export function forwardAnchor(): boolean {
  return !cameBack() && forwardLinked();
}

/** Opens the exercise that the address's anchor names, if there is one. */
export function forwardLinked(): boolean {
  return forwardTo(/^#exercise-(.+)/.exec(location.hash)?.[1], "");
}

/** Is true after a reload, the Back button or a tab that was restored. */
export function cameBack(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return navigation !== undefined && navigation.type !== "navigate";
}

/** Is true if the reader has followed "Back to the lesson" from one of this lesson's exercises. */
export function cameFromExercise(): boolean {
  const links = [...document.querySelectorAll<HTMLAnchorElement>("a[data-start-exercise]")];
  return location.hash === "" && links.some(({ href }) => href === document.referrer.replace(/[?#].*/, ""));
}
