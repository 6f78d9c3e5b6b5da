/** The track cards of the home page: progress and the next step. */

import { at } from "../site.ts";
import { readProgress } from "../storage.ts";
import { strings } from "../strings.ts";
import { showProgressBar } from "./map.ts";
import { chosenTrack, isDone, type Track } from "./tracks.ts";

export function showTracks(tracks: readonly Track[]): void {
  for (const track of tracks) {
    const card = document.getElementById(`track-${track.id}`);
    if (card !== null) {
      showTrack(card, track, track === chosenTrack(tracks));
    }
  }
}

function showTrack(card: HTMLElement, track: Track, chosen: boolean): void {
  const progress = readProgress();
  const done = track.steps.map((step) => isDone(track, step, progress));
  const begun = done.includes(true) || (chosen && track.steps.some(({ lesson }) => lesson in progress.lessons));
  card.classList.toggle("is-current", chosen && begun);
  showProgressBar(card, done.filter(Boolean).length, done.length);
  card.querySelectorAll("[data-step-done]").forEach((label, i) => {
    label.textContent = done[i] ? strings.lessonDone : "";
  });
  const next = track.steps[done.indexOf(false)];
  const end = track.exam
    ? { href: at("/exam/"), textContent: strings.trackExam }
    : { href: at("/exercises/"), textContent: strings.trackComplete };
  const link = next && { href: next.url, textContent: begun ? strings.continueWith(next.title) : strings.trackStart };
  Object.assign(card.querySelector(".button") ?? {}, link ?? end);
  if (chosen && begun) {
    Object.assign(document.getElementById("start") ?? {}, link ?? end);
  }
}
