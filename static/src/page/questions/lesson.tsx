/** Replaces a lesson's static questions and puzzles, as internal/course/content/questionhtml.go writes them, with marked ones. */

import { render } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Choice, PuzzleKind, Question } from "../../core/question.ts";
import { generate } from "../puzzles/generate.ts";
import { readProgress } from "../storage.ts";
import { text } from "../strings/questions.ts";
import { recordAnswer } from "./answers.ts";
import { QuestionView } from "./view.tsx";

const randomSeed = (): number => Math.floor(Math.random() * 2 ** 31);

export function bindQuestions(lesson: string, callouts: Iterable<HTMLElement>): void {
  for (const callout of callouts) {
    const { question: key, puzzle } = callout.dataset;
    const focus = callout.contains(document.activeElement);
    const replaced = [...callout.querySelectorAll(":scope > :not(.callout-title, .question-key)")];
    const written = puzzle === undefined ? readQuestion(callout, replaced) : null;
    const ask = (seed: number): Question => written ?? generate(puzzle as PuzzleKind, seed);
    const place = document.createElement("div");
    callout.firstElementChild?.after(place);
    render(
      <LessonQuestion id={`${lesson}.${key ?? puzzle}`} ask={ask} varies={written === null} focus={focus} />,
      place,
    );
    for (const part of replaced) {
      part.remove();
    }
    callout.removeAttribute("role");
    callout.classList.add("is-bound"); // the key remains for printing
  }
}

function readQuestion(callout: HTMLElement, parts: readonly Element[]): Question {
  const choices: Choice[] = [];
  callout.querySelectorAll<HTMLElement>(".question-key [data-choice]").forEach((term, position) => {
    const [html = "", why = ""] = [term.lastElementChild?.innerHTML, term.nextElementSibling?.innerHTML];
    choices[Number(term.dataset.choice)] = { html, why, right: position === 0 };
  });
  return { html: parts.map((part) => (part.matches(".choices") ? "" : part.outerHTML)).join(""), choices };
}

interface Props {
  readonly id: string;
  readonly ask: (seed: number) => Question;
  readonly varies: boolean;
  readonly focus: boolean;
}

function LessonQuestion({ id, ask, varies, focus }: Props) {
  const [firstSeed] = useState(randomSeed);
  const [seed, setSeed] = useState(firstSeed);
  const [earlier] = useState(() => earlierResult(id));
  const [answered, setAnswered] = useState(false);
  const question = useMemo(() => ask(seed), [seed]);
  const onAnswer = (right: boolean, choice: number): void => {
    setAnswered(true);
    recordAnswer(id, right, choice);
  };
  const another = (): void => {
    const seeds = Array.from({ length: 8 }, randomSeed);
    setSeed(seeds.find((one) => ask(one).html !== question.html) ?? randomSeed());
  };
  return (
    <>
      {earlier !== null && !answered && <p class="question-earlier">{text.earlier[earlier]}</p>}
      <QuestionView question={question} seed={seed} onAnswer={onAnswer} focus={focus || seed !== firstSeed}>
        {varies && (
          <button type="button" class="button is-small" onClick={another}>
            {text.another}
          </button>
        )}
      </QuestionView>
    </>
  );
}

function earlierResult(id: string): keyof typeof text.earlier | null {
  const answer = readProgress().answers[id];
  if (answer === undefined) {
    return null;
  }
  return !answer.right ? "wrong" : answer.due > 0 && answer.passes === 0 ? "corrected" : "right";
}
