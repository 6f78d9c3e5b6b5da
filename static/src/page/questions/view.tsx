/** Asks one marked question. Its styles are in css/questions.css. */

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Choice, Question } from "../../core/question.ts";
import { Draw } from "../puzzles/draw.ts";
import { at, packaged } from "../site.ts";
import { text } from "../strings/questions.ts";
import { ResultLine } from "./result.tsx";

export interface QuestionProps {
  readonly question: Question;
  /** Decides the order of the choices. */
  readonly seed: number;
  /** Called once. The index is into question.choices, whatever their order on the page. */
  readonly onAnswer: (right: boolean, choiceIndex: number) => void;
  /** Takes the focus when it appears. Set it when the question replaces the control that has the focus. */
  readonly focus?: boolean;
  /** Controls to show after the answer. */
  readonly children?: ComponentChildren;
}

/** Starts over when the question or the seed changes. */
export function QuestionView(props: QuestionProps) {
  return <Attempt key={`${props.seed} ${props.question.html}`} {...props} />;
}

/** Numbers the attempts for their element IDs. useId would repeat them, because a lesson has a root per question. */
let attempts = 0;

function Attempt({ question, seed, onAnswer, focus = false, children }: QuestionProps) {
  const [id] = useState(() => `question-${++attempts}`);
  const [chosen, setChosen] = useState(-1);
  const [stage, setStage] = useState<"open" | "empty" | "checked">("open");
  const [explainAll, setExplainAll] = useState(false);
  const prompt = useRef<HTMLDivElement>(null);
  const result = useRef<HTMLParagraphElement>(null);
  const checked = stage === "checked";
  // Checking removes the button and disables the choices, and either may have the focus.
  useLayoutEffect(() => (checked ? result.current : focus ? prompt.current : null)?.focus(), [checked]);

  const { choices } = question;
  // A puzzle is drawn from the seed itself, and its numbers must not reveal where the right choice is.
  const order = new Draw(seed + 1).shuffled([...choices.keys()]);
  const right = choices.findIndex((choice) => choice.right);
  const decisive = [...new Set([chosen, right])];
  const check = (event: Event): void => {
    event.preventDefault();
    setStage(chosen < 0 ? "empty" : "checked");
    if (chosen >= 0 && !checked) {
      onAnswer(chosen === right, chosen);
    }
  };
  return (
    <form class="question-view" onSubmit={check}>
      <div
        class="question-prompt"
        id={id}
        ref={prompt}
        tabIndex={-1}
        dangerouslySetInnerHTML={{ __html: question.html }}
      />
      <div class="question-choices" role="radiogroup" aria-labelledby={id}>
        {order.map((i) => (
          <ChoiceView
            key={i}
            group={id}
            index={i}
            choice={choices[i] as Choice}
            chosen={i === chosen}
            checked={checked}
            explained={checked && (explainAll || decisive.includes(i))}
            choose={() => setChosen(i)}
          />
        ))}
      </div>
      {checked ? (
        <div class="question-foot" key="checked">
          <ResultLine
            right={chosen === right}
            line={result}
            aria-describedby={decisive.map((i) => `${id}-${i}`).join(" ")}
          />
          {choices.some(({ why }, i) => why !== "" && !decisive.includes(i)) && (
            <button
              type="button"
              class="text-button"
              aria-expanded={explainAll}
              onClick={() => setExplainAll(!explainAll)}
            >
              {text.explainOthers}
            </button>
          )}
          {question.run !== undefined && <RunLink address={question.run} />}
          {children}
        </div>
      ) : (
        <div class="question-foot" key="open">
          <button type="submit" class="button is-small is-main">
            {text.check}
          </button>
          <span class="question-missing" role="alert">
            {stage === "empty" && chosen < 0 ? text.chooseFirst : ""}
          </span>
        </div>
      )}
    </form>
  );
}

interface ChoiceProps {
  readonly group: string;
  readonly index: number;
  readonly choice: Choice;
  readonly chosen: boolean;
  /** Whether the question has been answered. */
  readonly checked: boolean;
  readonly explained: boolean;
  readonly choose: () => void;
}

function ChoiceView({ group, index, choice, chosen, checked, explained, choose }: ChoiceProps) {
  const state = !checked ? "" : choice.right ? " is-right" : chosen ? " is-wrong" : "";
  return (
    <div class={`question-choice${state}`} id={`${group}-${index}`}>
      <label class="choice-label">
        <input type="radio" name={group} checked={chosen} disabled={checked} onChange={choose} />
        <span dangerouslySetInnerHTML={{ __html: choice.html }} />
      </label>
      {checked && choice.right && !chosen && <span class="visually-hidden">{text.rightChoice}</span>}
      {explained && choice.why !== "" && <div class="choice-why" dangerouslySetInnerHTML={{ __html: choice.why }} />}
    </div>
  );
}

/** A new tab preserves the lesson or review, but a SCORM package works only inside its frame. */
function RunLink({ address }: { address: string }) {
  return (
    <a class="text-button" href={at(address)} {...(!packaged && { target: "_blank" })}>
      {text.run}
      {!packaged && <span class="visually-hidden"> {text.newTab}</span>}
    </a>
  );
}
