/** The entry point of the review and of the placement quiz. home.ts binds the header of both. */

import { h, render } from "preact";
import { Quiz } from "./review/quiz.tsx";
import { Review } from "./review/review.tsx";
import { readOutline } from "./review/stored.ts";

const outline = readOutline();
const place = document.querySelector("#review, #quiz");
if (outline !== null && place !== null) {
  place.replaceChildren();
  const hasQuiz = place.hasAttribute("data-quiz");
  render(place.id === "quiz" ? h(Quiz, { outline }) : h(Review, { outline, hasQuiz }), place);
}
