/** A track's finish page. */

import { Fragment } from "preact";
import { at } from "../site.ts";
import { text } from "../strings/finish.ts";
import type { Following, StepSummary, TrackSummary } from "./summary.ts";
import { inModule, type Track } from "./tracks.ts";

export function Finish({ track, steps, next, finishedEarlier }: TrackSummary & { track: Track }) {
  const open = steps.filter(({ done }) => !done).length;
  const missed = steps.reduce((sum, step) => sum + step.missed, 0);
  return (
    <section class="review-card finish">
      <h2>{open === 0 || finishedEarlier ? text.finished : text.unfinished(open)}</h2>
      {finishedEarlier && <p class="review-note">{text.added(open)}</p>}
      <p>
        <NextLink next={next} />
      </p>
      {track.modules?.map((module) => (
        <Fragment key={module.id}>
          <h3>{module.title}</h3>
          <Steps steps={inModule(track, module, steps)} />
        </Fragment>
      )) ?? <Steps steps={steps} />}
      {missed > 0 && <p class="review-note">{text.review(missed)}</p>}
    </section>
  );
}

function Steps({ steps }: { steps: readonly StepSummary[] }) {
  return (
    <ol>
      {steps.map((summary) => (
        <Step key={summary.step.url} {...summary} />
      ))}
    </ol>
  );
}

function Step({ step, done, read, right, missed, skipped }: StepSummary) {
  const { states } = text;
  const isLesson = step.exercise === undefined;
  const [doneWord, openWord] = isLesson
    ? [states.done, read ? states.read : states.unread]
    : [states.passed, states.open];
  return (
    <li class={done ? "is-done" : "is-open"}>
      <a href={step.url}>{isLesson ? step.title : text.exercise(step.title)}</a>
      <strong>{done ? doneWord : openWord}</strong>
      {right + missed + skipped > 0 && <span class="review-note">{text.answers(right, missed, skipped)}</span>}
    </li>
  );
}

/** theme.ts makes a link with `data-track` select that track. */
function NextLink({ next }: { next: Following }) {
  const [label, href] = linkOf(next);
  return (
    <a class="button is-main" href={href} data-track={next.is === "track" ? next.track.id : undefined}>
      {label}
    </a>
  );
}

function linkOf(next: Following): [string, string] {
  switch (next.is) {
    case "step":
      return [text.toStep(next.step.title), next.step.url];
    case "exam":
      return [text.toExam, at("/exam/")];
    case "track":
      return [text.toTrack(next.track.title), next.step.url];
    case "catalog":
      return [text.toCatalog, at("/exercises/")];
  }
}
