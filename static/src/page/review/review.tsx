/** The review page: today's session if it is open or something is due, and otherwise the summary. */

import { useEffect, useState } from "preact/hooks";
import type { BankEntry } from "../../core/question.ts";
import type { Outline } from "../course/outline.ts";
import { recordAnswer } from "../questions/answers.ts";
import { QuestionView } from "../questions/view.tsx";
import { isVolatile, keepAnswer, onProgress, readProgress } from "../storage.ts";
import { text } from "../strings/review.ts";
import { dueOf, type Item, isAsked, itemsOf, outstanding } from "./items.ts";
import { nameOf, sectionUrl, urlOf } from "./links.ts";
import { Heading, Position, questionOf, WithBank } from "./parts.tsx";
import { newSession, resultsOf, type Session, todayOf, withSkip } from "./session.ts";
import { readSession, writeSession } from "./stored.ts";
import { Summary } from "./summary.tsx";

function begin(items: readonly Item[]): Session {
  const session = newSession(items, readSession(), Date.now());
  writeSession(session);
  return session;
}

function arrive(outline: Outline): Session | null {
  const [progress, stored, now] = [readProgress(), readSession(), Date.now()];
  if (todayOf(stored, itemsOf(outline, progress), now) !== "none") {
    return stored;
  }
  const due = dueOf(outstanding(outline, progress), now);
  return due.length > 0 ? begin(due) : null;
}

export function Review({ outline, hasQuiz }: { outline: Outline; hasQuiz: boolean }) {
  const [session, setSession] = useState(() => arrive(outline));
  const [progress, setProgress] = useState(readProgress);
  /** The key of the question whose explanation is shown. Its step is no longer open. */
  const [explained, setExplained] = useState<string | null>(null);
  /** The page takes the focus only once the learner has used it. */
  const [focus, setFocus] = useState(false);
  const refresh = (): void => setProgress(readProgress());
  useEffect(() => {
    // An exercise or incident is played on another page.
    onProgress(refresh);
    addEventListener("pageshow", (event) => event.persisted && refresh());
  }, []);

  const results = session === null ? [] : resultsOf(session, itemsOf(outline, progress));
  const held = results.findIndex(({ item }) => item.key === explained);
  const index = held >= 0 ? held : results.findIndex(({ state }) => state === "open");
  const item = results[index]?.item;
  const moveTo = (next: Session): void => {
    setSession(next);
    setExplained(null);
    setFocus(true);
  };
  if (session === null || item === undefined) {
    const missed = outstanding(outline, progress);
    return <Summary {...{ results, missed, hasQuiz, focus }} begin={(items) => moveTo(begin(items))} />;
  }

  const step: StepProps = {
    item,
    focus,
    skip() {
      const next = withSkip(session, item.key);
      writeSession(next);
      moveTo(next);
    },
  };
  const asking = {
    seed: (session.began + index) % 2 ** 31,
    answered: held >= 0,
    last: !results.some(({ state }) => state === "open"),
    onAnswer() {
      setExplained(item.key);
      refresh();
    },
    next: () => moveTo(session),
  };
  return (
    <>
      <Position index={index} of={results.length} />
      {isAsked(item) ? (
        <WithBank>{(bank) => <QuestionStep key={item.key} bank={bank} {...step} {...asking} />}</WithBank>
      ) : (
        <TaskStep key={item.key} {...step} />
      )}
      {isVolatile("progress") && <p class="review-note">{text.volatile}</p>}
    </>
  );
}

interface StepProps {
  readonly item: Item;
  readonly focus: boolean;
  skip(): void;
}

interface QuestionStepProps extends StepProps {
  readonly bank: readonly BankEntry[];
  readonly seed: number;
  readonly answered: boolean;
  readonly last: boolean;
  onAnswer(): void;
  next(): void;
}

/** For an exam task, draws a question from the section that teaches it, or else from its lesson. */
function entryOf(item: Item, bank: readonly BankEntry[], seed: number): BankEntry | undefined {
  if (item.kind === "question") {
    return bank.find(({ id }) => id === item.key);
  }
  const ofLesson = bank.filter(({ lesson }) => lesson === item.lesson.id);
  const ofSection = ofLesson.filter(({ anchor }) => anchor === item.task.section);
  const entries = ofSection.length > 0 ? ofSection : ofLesson;
  return entries[seed % entries.length];
}

function QuestionStep({ item, bank, seed, focus, answered, last, onAnswer, next, skip }: QuestionStepProps) {
  const entry = entryOf(item, bank, seed);
  const anchor = item.kind === "question" ? entry?.anchor : item.task.section;
  const record = (right: boolean, choice: number): void => {
    if (item.kind === "question") {
      recordAnswer(item.key, right, choice);
    } else {
      keepAnswer(item.key, right);
    }
    onAnswer();
  };
  return (
    <>
      <section class="review-card" aria-label={nameOf(item)}>
        <p class="eyebrow">{item.kind === "exam" ? text.forExamTask(item.task.title ?? "") : nameOf(item)}</p>
        {entry ? (
          <QuestionView question={questionOf(entry, seed)} seed={seed} focus={focus} onAnswer={record} />
        ) : (
          <p>{text.gone}</p>
        )}
      </section>
      <div class="review-moves">
        <a href={sectionUrl(item, anchor)}>{text.read(item.lesson.title)}</a>
        <button type="button" class={answered ? "button is-main" : "button"} onClick={answered ? next : skip}>
          {!answered ? text.skip : last ? text.finish : text.next}
        </button>
      </div>
    </>
  );
}

function TaskStep({ item, focus, skip }: StepProps) {
  const task = item.kind === "question" ? undefined : item.task;
  const incident = item.kind === "incident";
  return (
    <>
      <section class="review-card">
        <Heading focus={focus}>{nameOf(item)}</Heading>
        <p>{incident ? text.aboutIncident : text.aboutExercise(task?.minutes ?? 0)}</p>
        <div class="button-row">
          <a class="button is-main" href={urlOf(item)}>
            {incident ? text.startIncident : text.startExercise}
          </a>
        </div>
      </section>
      <div class="review-moves">
        <a href={sectionUrl(item, task?.section)}>{text.read(item.lesson.title)}</a>
        <button type="button" class="button" onClick={skip}>
          {text.skip}
        </button>
      </div>
    </>
  );
}
