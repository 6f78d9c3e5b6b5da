/** How the review names an item, and where it links to. */

import type { BankEntry } from "../../core/question.ts";
import { historyOf } from "../oncall/history.ts";
import { at } from "../site.ts";
import { readProgress } from "../storage.ts";
import { text } from "../strings/review.ts";
import type { Item } from "./items.ts";

/** An incident is named by its number, because its cause is what the learner must find. */
export function nameOf(item: Item): string {
  if (item.kind !== "incident") {
    return text.names[item.kind](item.kind === "question" ? item.lesson.title : (item.task.title ?? ""));
  }
  const missed = historyOf(readProgress()).find((e) => e.rating === "poor" && e.causes.includes(item.task.id));
  return text.names.incident(String(missed?.number ?? ""));
}

const GIST_CHARS = 110;

/** Returns the start of a question as plain text, or "" for a puzzle, which has no fixed text. */
export function gistOf(entry: BankEntry): string {
  const template = document.createElement("template");
  template.innerHTML = "question" in entry ? entry.question.html : "";
  const paragraphs = [...template.content.querySelectorAll("p")].map((p) => p.textContent);
  const words = paragraphs.join(" ").replace(/\s+/g, " ").trim();
  return words.length > GIST_CHARS ? `${words.slice(0, GIST_CHARS).replace(/\W* \S*$/, "")}…` : words;
}

export const sectionUrl = ({ lesson }: Item, anchor: string | undefined): string =>
  anchor ? `${lesson.url}#${anchor}` : lesson.url;

/** Starts an exercise or an incident. For the other items, leads to the lesson. */
export function urlOf(item: Item): string {
  switch (item.kind) {
    case "exercise":
      return at(`/exercises/${item.task.id}/`);
    case "incident":
      return at(`/on-call/?cause=${item.task.id}`);
    default:
      return sectionUrl(item, item.kind === "exam" ? item.task.section : undefined);
  }
}
