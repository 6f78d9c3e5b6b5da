/** The entry point of the review, the placement quiz and a track's finish page. home.ts binds their header. */

import { h, render } from "preact";
import { Finish } from "./course/finish.tsx";
import { summarize } from "./course/summary.ts";
import { Quiz } from "./review/quiz.tsx";
import { Review } from "./review/review.tsx";
import { readOutline } from "./review/stored.ts";
import { onProgress, readProgress } from "./storage.ts";

/** Each step replaces the last in place, so the second click of a double click would act on a step that is unread. */
function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail > 1) {
    event.preventDefault();
    event.stopPropagation();
  }
}

const outline = readOutline();
const place = document.querySelector<HTMLElement>("#review, #quiz");
if (outline !== null && place !== null) {
  place.replaceChildren();
  place.addEventListener("click", ignoreRepeatedClick, { capture: true });
  const hasQuiz = place.hasAttribute("data-quiz");
  render(place.id === "quiz" ? h(Quiz, { outline }) : h(Review, { outline, hasQuiz }), place);
}

const finish = document.getElementById("finish");
const track = outline?.tracks.find(({ id }) => id === finish?.dataset.track);
if (outline !== null && finish !== null && track !== undefined) {
  const show = (): void => render(h(Finish, { track, ...summarize(outline, track, readProgress()) }), finish);
  finish.replaceChildren();
  show();
  onProgress(show);
  addEventListener("pageshow", show);
}
