/** The course map with the learner's marks on it: what is done, how far each part is, what comes next. */

import type { Progress } from "../progress.ts";
import { percent } from "../exam/sitting.ts";
import { readProgress } from "../storage.ts";
import { strings } from "../strings.ts";

interface Card {
  readonly element: HTMLElement;
  readonly state: "" | "opened" | "read" | "done";
}

/** showMap marks lessons and parts as far as the learner has come. */
export function showMap(): void {
  const progress = readProgress();
  const cards = [...document.querySelectorAll<HTMLElement>("[data-lesson]")].map((element) => ({ element, state: stateOf(element, progress) }));
  cards.forEach(showCard);
  document.querySelectorAll<HTMLElement>(".part").forEach((part) => showPart(part, cards));
  const begun = cards.some((card) => card.state !== "");
  showNext(cards, begun);
  showFigures(cards, progress, begun);
  showExam(progress);
}

/** A lesson is done when it was read and its exercises are passed. */
function stateOf(card: HTMLElement, progress: Progress): Card["state"] {
  const read = progress.lessons[card.dataset["lesson"] ?? ""];
  const exercises = exercisesOf(card);
  const passed = exercises.filter((id) => progress.exercises[id]?.passed === true).length;
  if (read === "read" && passed === exercises.length) {
    return "done";
  }
  return read ?? (passed > 0 ? "opened" : "");
}

function showCard({ element, state }: Card): void {
  element.classList.toggle("is-done", state === "done");
  element.classList.toggle("is-begun", state === "opened" || state === "read");
  const place = element.querySelector("[data-progress]");
  if (place !== null) {
    place.textContent = { "": "", opened: strings.lessonOpened, read: strings.lessonRead, done: strings.lessonDone }[state];
  }
}

function exercisesOf(card: HTMLElement): string[] {
  return card.dataset["exercises"]?.match(/\S+/g) ?? [];
}

function showPart(part: HTMLElement, cards: readonly Card[]): void {
  const own = cards.filter(({ element }) => part.contains(element));
  if (own.every(({ state }) => state === "")) {
    part.querySelector("[data-part-progress]")?.replaceChildren();
  } else {
    showProgressBar(part, own.filter(({ state }) => state === "done").length, own.length);
  }
}

/** Fills in the progress bar of a course part or a track. */
export function showProgressBar(parent: HTMLElement | null, done: number, total: number): void {
  const place = parent?.querySelector("[data-part-progress]");
  const bar = document.createElement("progress");
  bar.max = total;
  bar.value = done;
  const words = document.createElement("span");
  words.className = "figure";
  words.textContent = strings.partProgress(done, total);
  bar.setAttribute("aria-label", words.textContent);
  place?.replaceChildren(bar, words);
}

/**
 * nextOf is the lesson to go on with: the one after the last that was read, if
 * it is not done; without any that was read, the last that was opened. Whoever
 * has skipped lessons meant to, and comes back to them at the end.
 */
export function nextOf<C extends Pick<Card, "state">>(cards: readonly C[]): C | undefined {
  const read = cards.findLastIndex(({ state }) => state === "read" || state === "done");
  return (read < 0 ? cards.findLast(({ state }) => state === "opened") : cards.slice(read + 1).find(({ state }) => state !== "done")) ?? cards.find(({ state }) => state !== "done");
}

function showNext(cards: readonly Card[], begun: boolean): void {
  const next = nextOf(cards);
  for (const card of cards) {
    const isNext = begun && card === next;
    card.element.classList.toggle("is-next", isNext);
    card.element.querySelector("[data-next]")?.toggleAttribute("hidden", !isNext);
  }
  const done = cards.filter(({ state }) => state === "done").length;
  showProgressBar(document.getElementById("full-course"), done, cards.length);
  const link = next?.element.querySelector<HTMLAnchorElement>("h4 a");
  for (const start of document.querySelectorAll<HTMLAnchorElement>("#start, #full-course .button")) {
    start.dataset["label"] ??= start.textContent ?? "";
    if (link) {
      start.href = link.href;
      start.textContent = begun ? strings.continueWith(link.textContent?.trim() ?? "") : start.dataset["label"];
    }
  }
}

function showFigures(cards: readonly Card[], progress: Progress, begun: boolean): void {
  const place = document.querySelector("[data-progress-figures]");
  const section = document.getElementById("progress");
  if (place === null || section === null) {
    return;
  }
  section.hidden = false;
  document.getElementById("progress-export")?.toggleAttribute("hidden", !begun);
  const exercises = [...new Set(cards.flatMap(({ element }) => exercisesOf(element)))]; // lessons can share one
  const read = cards.filter(({ state }) => state === "read" || state === "done").length;
  const passed = exercises.filter((id) => progress.exercises[id]?.passed === true).length;
  place.textContent = strings.figures(read, cards.length, passed, exercises.length, Object.keys(progress.predictions).length);
}

/** Of all sittings of the exam the best is told. */
function showExam({ exams }: Progress): void {
  const place = document.querySelector("[data-exam-best]");
  const best = Math.max(-1, ...Object.values(exams).map(percent));
  if (place !== null) {
    place.textContent = best < 0 ? "" : strings.examBest(best);
  }
}
