/** The review page outside a session: today's results, and when each item comes back. */

import { useEffect, useState } from "preact/hooks";
import type { BankEntry } from "../../core/question.ts";
import { loadBank } from "../questions/bank.ts";
import { at } from "../site.ts";
import { text } from "../strings/review.ts";
import { dueOf, type Item } from "./items.ts";
import { gistOf, nameOf, sectionUrl, urlOf } from "./links.ts";
import { Heading } from "./parts.tsx";
import { isDue } from "./schedule.ts";
import type { Result } from "./session.ts";

interface SummaryProps {
  /** Empty if there was no session today. */
  readonly results: readonly Result[];
  /** The outstanding items, the earliest first. */
  readonly missed: readonly Item[];
  readonly hasQuiz: boolean;
  readonly focus: boolean;
  begin(items: readonly Item[]): void;
}

export function Summary({ results, missed, hasQuiz, focus, begin }: SummaryProps) {
  // Without the bank, a question is named after its lesson.
  const [bank, setBank] = useState<readonly BankEntry[]>([]);
  const listed = results.length + missed.length > 0;
  useEffect(() => void (listed && loadBank().then(setBank, () => undefined)), [listed]);
  const now = Date.now();
  const due = dueOf(missed, now);
  const [first] = missed;
  const empty = results.length === 0 && first === undefined;
  const total = (of: Result["state"]): number => results.filter(({ state }) => state === of).length;
  const score = results.length > 0 ? text.score(total("right"), total("wrong"), total("skipped")) : "";
  const later = first === undefined ? text.nothingLeft : text.nextReview(first.answer.due, now);
  const title = results.length > 0 ? text.finishedTitle : due.length > 0 ? text.dueTitle : text.notDueTitle;
  const others = missed.filter(({ key }) => !results.some(({ item }) => item.key === key));
  return (
    <>
      <section class="review-card">
        <Heading focus={focus}>{empty ? text.emptyTitle : title}</Heading>
        <p>{empty ? text.empty : `${score} ${due.length > 0 ? text.stillDue(due) : later}`}</p>
        <div class="button-row">
          <a class="button is-main" href={at("/")}>
            {text.toCourse}
          </a>
          {first !== undefined && (
            <button type="button" class="button" onClick={() => begin(due.length > 0 ? due : missed)}>
              {due.length > 0 ? text.more : text.early}
            </button>
          )}
          {empty && hasQuiz && (
            <a class="button" href={at("/review/quiz/")}>
              {text.toQuiz}
            </a>
          )}
        </div>
        {first !== undefined && due.length === 0 && <p class="review-note">{text.earlyNote}</p>}
      </section>
      <List title={text.thisReview} rows={results} {...{ bank, now }} />
      <List title={text.schedule} rows={others.map((item) => ({ item, state: "open" }))} {...{ bank, now }} />
    </>
  );
}

interface ListProps {
  readonly title: string;
  readonly rows: readonly Result[];
  readonly bank: readonly BankEntry[];
  readonly now: number;
}

function ItemLink({ item, entry }: { item: Item; entry: BankEntry | undefined }) {
  return <a href={entry ? sectionUrl(item, entry.anchor) : urlOf(item)}>{(entry && gistOf(entry)) || nameOf(item)}</a>;
}

function List({ title, rows, bank, now }: ListProps) {
  const returns = ({ answer }: Item): string =>
    answer.due === 0 ? text.retired : isDue(answer, now) ? text.due : text.comesBack(answer.due, now);
  return rows.length === 0 ? null : (
    <>
      <h3>{title}</h3>
      <ul class="review-list">
        {rows.map(({ item, state }) => (
          <li key={item.key}>
            <ItemLink item={item} entry={bank.find(({ id }) => id === item.key)} />
            <span>
              {state !== "open" && <strong class={`is-${state}`}>{text.states[state]}</strong>} {returns(item)}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}
