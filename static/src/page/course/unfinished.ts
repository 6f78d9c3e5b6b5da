/** Finds the work that a learner left in the middle, in what the exam, on-call, lesson and exercise pages have stored. */

import { left, readSitting } from "../exam/sitting.ts";
import { anybody, chooseRun, type Visitor } from "../runs/choose.ts";
import { exercisePlace } from "../runs/places.ts";
import { type Shelf, storedRuns } from "../runs/store.ts";
import { visitorOf } from "../runs/visitor.ts";
import type { Unfinished } from "./next.ts";
import type { Outline } from "./outline.ts";
import type { Standing } from "./standing.ts";

/** Older work was abandoned, and must not displace the review and the track forever. */
const MAX_AGE_MS = 7 * 24 * 3_600_000;

interface Browser {
  readonly shelf: Shelf;
  /** Turns a page's name into the name under which it stores this learner's work. */
  readonly scoped: (name: string) => string;
  /** The course ID, or "". */
  readonly learner: string;
  /** When the learner last erased their progress, which leaves the runs in place. */
  readonly erased: number;
}

/** An exam attempt comes first, because its clock is running. Otherwise returns the latest work. */
export function unfinishedOf(outline: Outline, { states }: Standing, browser: Browser, now: number): Unfinished | null {
  const { shelf, scoped, learner, erased } = browser;
  const recent = (time: number): boolean => time > erased && Math.abs(now - time) < MAX_AGE_MS;
  const sitting = outline.pass === undefined ? null : readSitting(shelf.getItem(`quorumlab.${scoped("exam")}`));
  if (sitting?.ended === null && recent(sitting.began)) {
    return { is: "exam", minutesLeft: Math.ceil(left(sitting, now) / 60_000) };
  }

  const found: { readonly saved: number; readonly work: Unfinished }[] = [];
  const openRun = (places: readonly string[], visitor: Visitor) => {
    const opening = chooseRun({ returning: false, tab: null }, visitor, storedRuns(shelf, places.map(scoped)));
    const kept = opening.is === "stored" ? opening.found.kept : null;
    const revealed = kept?.run.recording.inputs.some(([, input]) => input.type === "reveal");
    return kept !== null && !revealed && recent(kept.saved) ? kept : null;
  };
  const incident = outline.causes.length > 0 ? openRun(["on-call"], { ...anybody, learner }) : null;
  // A later branch is a rewind from the debrief.
  if (incident?.run.id === 1) {
    found.push({ saved: incident.saved, work: { is: "incident" } });
  }
  for (const { id, title = id, url = "", lesson } of outline.exercises) {
    // Earlier releases stored an attempt under its lesson.
    const kept = openRun([exercisePlace(id), ...(states.get(lesson) ? [lesson] : [])], visitorOf(id, learner));
    if (kept !== null) {
      found.push({ saved: kept.saved, work: { is: "exercise", link: { title, url } } });
    }
  }
  for (const lesson of outline.lessons.filter(({ id }) => states.get(id) === "opened")) {
    const kept = openRun([lesson.id], visitorOf(undefined, learner));
    if (kept !== null) {
      found.push({ saved: kept.saved, work: { is: "lesson", link: lesson } });
    }
  }
  return found.sort((a, b) => b.saved - a.saved)[0]?.work ?? null;
}
