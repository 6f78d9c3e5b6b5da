/** The page of the placement quiz. Its answers stay out of the progress, so a miss schedules no review. */

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Outline } from "../course/outline.ts";
import type { Track } from "../course/tracks.ts";
import { QuestionView } from "../questions/view.tsx";
import { at } from "../site.ts";
import { text } from "../strings/review.ts";
import { Heading, Position, questionOf, WithBank } from "./parts.tsx";
import { drawQuiz, goalsOf, type Suggestion, suggest } from "./placement.ts";
import { type QuizState, readQuiz, writeQuiz, writeStart } from "./stored.ts";

function newQuiz(): QuizState {
  const state = { seed: Math.floor(Math.random() * 1_000_000), right: [], chances: [], goal: null };
  writeQuiz(state);
  return state;
}

export function Quiz({ outline }: { outline: Outline }) {
  const [state, setState] = useState(() => readQuiz() ?? newQuiz());
  const { seed, right, chances } = state;
  /** Stays behind the answers while an explanation is shown. */
  const [index, setIndex] = useState(right.length);
  const [focus, setFocus] = useState(false);
  const goals = goalsOf(outline);
  const goal = goals.find(({ id }) => id === state.goal);
  const asked = drawQuiz(outline, seed, goal);
  const update = (changes: Partial<QuizState>): void => {
    const next = { ...state, ...changes };
    writeQuiz(next);
    setState(next);
  };
  const moveTo = (next: number): void => {
    setIndex(next);
    setFocus(true);
  };
  const again = (): void => {
    setState(newQuiz());
    moveTo(0);
  };
  // An answer is final, because its explanation has been shown. Only a skip can be taken back.
  const canGoBack = right.length === index && right[index - 1] === false && chances[index - 1] === 0;
  const goBack = (): void => {
    update({ right: right.slice(0, -1), chances: chances.slice(0, -1) });
    moveTo(index - 1);
  };
  const back = canGoBack && (
    <button type="button" class="button is-quiet" onClick={goBack}>
      {text.back}
    </button>
  );
  if (state.goal === null && goals.length > 0) {
    const choose = (id: string): void => {
      update({ goal: id });
      moveTo(0);
    };
    return <Goals {...{ goals, focus, choose }} />;
  }
  const current = asked[index];
  if (current === undefined) {
    return <Result suggestion={suggest(outline, asked, state, goal)} of={asked.length} {...{ focus, again, back }} />;
  }

  const answered = right.length > index;
  const answer = (isRight: boolean, chance: number): void =>
    update({ right: [...right, isRight], chances: [...chances, chance] });
  const move = (): void => {
    if (!answered) {
      answer(false, 0);
    }
    moveTo(index + 1);
  };
  return (
    <WithBank>
      {(bank) => {
        const entry = bank.find(({ id }) => id === current.id);
        const question = entry && questionOf(entry, seed);
        const onAnswer = (isRight: boolean): void => answer(isRight, 1 / (question?.choices.length ?? 1));
        return (
          <>
            <Position index={index} of={asked.length} />
            <div class="review-card">
              {question ? <QuestionView {...{ question, focus, onAnswer }} seed={seed + index} /> : text.gone}
            </div>
            <div class="review-moves">
              <button type="button" class={answered ? "button is-main" : "button"} onClick={move}>
                {!answered ? text.dontKnow : index + 1 < asked.length ? text.next : text.seeSuggestion}
              </button>
              {back}
              <button type="button" class="button is-quiet" onClick={again}>
                {text.startOver}
              </button>
            </div>
          </>
        );
      }}
    </WithBank>
  );
}

interface GoalsProps {
  readonly goals: readonly Track[];
  readonly focus: boolean;
  choose(id: string): void;
}

function Goals({ goals, focus, choose }: GoalsProps) {
  const choices = [
    ...goals.map(({ id, goal, title }) => ({ id, label: goal ?? title })),
    { id: "", label: text.noGoal },
  ];
  return (
    <section class="review-card">
      <Heading focus={focus}>{text.askGoal}</Heading>
      <p>{text.aboutGoal}</p>
      <div class="button-row">
        {choices.map(({ id, label }) => (
          <button key={id} type="button" class="button" onClick={() => choose(id)}>
            {label}
          </button>
        ))}
      </div>
    </section>
  );
}

interface ResultProps {
  readonly suggestion: Suggestion;
  readonly of: number;
  readonly focus: boolean;
  readonly back: ComponentChildren;
  again(): void;
}

function Result({ suggestion: { track, module, lesson, why, missed }, of, focus, back, again }: ResultProps) {
  const id = track?.id ?? "";
  const accept = (): void => writeStart({ track: id, lesson: lesson.id });
  return (
    <>
      <section class="review-card">
        {module && <p class="eyebrow">{track?.title}</p>}
        <Heading focus={focus}>{module ? text.suggestedModule(module.title) : text.suggestion(track?.title)}</Heading>
        <p>
          {text.quizScore(of - missed.length, of)} {text.why[why](lesson.title)}
        </p>
        <div class="button-row">
          {/* theme.ts makes the link select the track. */}
          <a class="button is-main" href={lesson.url} data-track={id} onClick={accept} onAuxClick={accept}>
            {text.startAt(lesson.title)}
          </a>
          <a class="button" href={at("/#tracks")}>
            {text.allTracks}
          </a>
          {back}
          <button type="button" class="button is-quiet" onClick={again}>
            {text.again}
          </button>
        </div>
        <p class="review-note">{text.quizNote}</p>
      </section>
      {missed.length > 0 && (
        <>
          <h3>{text.missedLessons}</h3>
          <ul class="review-list">
            {missed.map(({ title, url }) => (
              <li key={url}>
                <a href={url}>{title}</a>
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
