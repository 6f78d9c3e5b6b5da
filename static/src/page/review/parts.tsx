/** What the review and the placement quiz share: the bank with its failure states, and the frame of a step. */

import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { BankEntry, Question } from "../../core/question.ts";
import { generate } from "../puzzles/generate.ts";
import { loadBank } from "../questions/bank.ts";
import { text } from "../strings/review.ts";

type Bank = readonly BankEntry[];

/** Shows its child once the bank has loaded. After a failure, it tries again when the connection returns. */
export function WithBank({ children }: { children: (bank: Bank) => ComponentChildren }) {
  const [bank, setBank] = useState<Bank | "loading" | "failed">("loading");
  const load = (): void => void loadBank().then(setBank, () => setBank("failed"));
  useEffect(() => {
    load();
    addEventListener("online", load);
    return () => removeEventListener("online", load);
  }, []);
  if (bank === "loading") {
    return <p role="status">{text.loading}</p>;
  }
  if (bank !== "failed") {
    return <>{children(bank)}</>;
  }
  const retry = (): void => {
    setBank("loading");
    load();
  };
  return (
    <section class="review-card is-failure" role="alert">
      <h2>{text.failedTitle}</h2>
      <p>{navigator.onLine ? text.failed : text.offline}</p>
      <div class="button-row">
        <button type="button" class="button is-main" onClick={retry}>
          {text.retry}
        </button>
      </div>
    </section>
  );
}

export function questionOf(entry: BankEntry, seed: number): Question {
  return "puzzle" in entry ? generate(entry.puzzle, seed) : entry.question;
}

/** `index` counts from 0. */
export function Position({ index, of }: { index: number; of: number }) {
  return (
    <div class="review-progress">
      <span class="figure" id="review-position">
        {text.position(index + 1, of)}
      </span>
      <progress max={of} value={index} aria-labelledby="review-position" />
    </div>
  );
}

/** With `focus`, it takes the focus from the control that it has replaced. */
export function Heading({ focus, children }: { focus: boolean; children: ComponentChildren }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => (focus ? heading.current?.focus() : undefined), []);
  return (
    <h2 ref={heading} tabIndex={-1}>
      {children}
    </h2>
  );
}
