/** Collects the sentences of `why` events into explanations, and finds the evidence that they cite. */

import type { Event, WhyEvent } from "./event.ts";
import type { History } from "./history.ts";

/** An explanation's sentences, in order. */
export type Explanation = readonly [WhyEvent, ...WhyEvent[]];

/** Where to look. `text` is the claim that the evidence supports. */
export type Evidence = Pick<WhyEvent, "at" | "member" | "what" | "key" | "session"> & { readonly text?: string };

/** Beyond this, the oldest are dropped. A terminal retains fewer commands. */
export const MAX_EXPLANATIONS = 5_000;

export class Explanations {
  private readonly byId = new Map<number, [WhyEvent, ...WhyEvent[]]>();

  clear(): void {
    this.byId.clear();
  }

  add(sentence: WhyEvent): void {
    const begun = this.byId.get(sentence.id);
    if (begun !== undefined) {
      begun.push(sentence);
      return;
    }
    this.byId.set(sentence.id, [sentence]);
    const [oldest = 0] = this.byId.keys();
    if (this.byId.size > MAX_EXPLANATIONS) {
      this.byId.delete(oldest);
    }
  }

  get(id: number): Explanation | undefined {
    return this.byId.get(id);
  }

  /** Reports whether the lab has marked an explanation as a hint. */
  get hasHints(): boolean {
    return [...this.byId.values()].some(([{ granted }]) => granted);
  }

  /** Returns the first sentence of each explanation that belongs to no command, oldest first. */
  onTimeline(): WhyEvent[] {
    return [...this.byId.values()].map(([first]) => first).filter(({ verb }) => verb !== "command" && verb !== "asked");
  }
}

/** A sentence, and the changes that are listed under it if it is their heading. */
export interface Paragraph {
  readonly sentence: WhyEvent;
  readonly changes: WhyEvent[];
}

/** Puts each of the learner's changes under the heading that introduces it. */
export function paragraphsOf(sentences: readonly WhyEvent[]): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  for (const sentence of sentences) {
    const last = paragraphs.at(-1);
    if (sentence.why === "change" && last?.sentence.text.endsWith(":")) {
      last.changes.push(sentence);
    } else {
      paragraphs.push({ sentence, changes: [] });
    }
  }
  return paragraphs;
}

/** Turns an exam's `review` event into a sentence that the page shows. After the exam, it is no longer a hint. */
export function disclose(event: Event): Event {
  return event.type === "review" ? { ...event, type: "why", granted: false } : event;
}

/** Returns the last event at or before an instant that matches. */
export function lastEvent(history: History, micros: number, matches: (event: Event) => boolean): Event | undefined {
  for (let i = history.indexAfter(micros) - 1; i >= 0; i--) {
    if (matches(history.at(i))) {
      return history.at(i);
    }
  }
  return undefined;
}
