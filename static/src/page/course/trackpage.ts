/** Makes the navigation of a lesson page follow the learner's track instead of the course order. */

import { member } from "../class/member.ts";
import type { LabConfig, LessonLink } from "../config.ts";
import { at, packaged } from "../site.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";
import { chosenTrack, type Track } from "./tracks.ts";

type Link = Omit<LessonLink, "id">;

/** Where a lesson page is in a track. */
export interface TrackPosition {
  readonly track: Track;
  /** The index of the page's first step. */
  readonly index: number;
  /** The IDs of the page's exercises that are in the track. */
  readonly exercises: readonly string[];
  readonly previous: Link | undefined;
  readonly next: Link;
}

/** Returns null outside a track. In a workshop, the instructor sets the order. */
export function trackPosition({ tracks, lesson }: LabConfig): TrackPosition | null {
  const track = chosenTrack(tracks);
  const index = track?.steps.findIndex((step) => step.lesson === lesson) ?? -1;
  if (track === undefined || index < 0 || member() !== "") {
    return null;
  }
  const here = track.steps.filter((step) => step.lesson === lesson);
  const end = track.exam
    ? { title: strings.trackExam, url: at("/exam/") }
    : { title: packaged ? strings.trackOverview : strings.trackEnd, url: at("/#tracks") };
  return {
    track,
    index,
    exercises: here.flatMap((step) => step.exercise ?? []),
    previous: track.steps.find((step) => step.lesson === track.steps[index - 1]?.lesson),
    next: track.steps[index + here.length] ?? end,
  };
}

export function followTrack(config: LabConfig): void {
  const position = trackPosition(config);
  if (position === null) {
    return;
  }
  const { track, index, previous, next } = position;
  document.querySelector(".course-place")?.setAttribute("href", at(`/#track-${track.id}`));
  document.querySelector(".course-number")?.replaceChildren(strings.trackStep(index + 1, track.steps.length));
  document.querySelector(".course-title")?.replaceChildren(track.title);
  document.getElementById("lesson-end")?.replaceChildren();
  showLink("prev", strings.trackPrevious, previous);
  showLink("next", strings.trackNext, next);
  labelOptionalTasks(config, position);
}

function showLink(rel: "prev" | "next", label: string, to: Link | undefined): void {
  const arrow = document.querySelector(`.course-step[rel="${rel}"]`);
  if (to === undefined) {
    arrow?.remove();
    return;
  }
  arrow?.setAttribute("href", to.url);
  arrow?.setAttribute("aria-label", `${label}: ${to.title}`);
  const link = Object.assign(element("a", rel === "next" ? "turn is-next" : "turn"), { href: to.url, rel });
  link.append(element("span", "", label), to.title);
  document.getElementById("lesson-end")?.append(link);
}

function labelOptionalTasks({ exercises }: LabConfig, position: TrackPosition): void {
  exercises.forEach(({ id }, i) => {
    if (position.exercises.includes(id)) {
      return;
    }
    const below = exercises.slice(i).find((other) => position.exercises.includes(other.id));
    const link = element("a", "", below?.title ?? strings.trackNext);
    link.href = below === undefined ? "#lesson-end" : `#exercise-${below.id}`;
    const note = element("p", "track-note", strings.trackOptional);
    note.append(link);
    document.getElementById(`exercise-${id}-title`)?.after(note);
  });
}
