/** What follows an exercise's task: its goals with their hints, the earlier messages, and why the solution works. */

import type { Feedback, StepView } from "../../core/state.ts";
import { dueNote, isAssigned, solutionNote } from "../class/room.ts";
import { learner } from "../course/learner.ts";
import { stopwatch, strings } from "../strings.ts";
import { showEvidence } from "../why/evidence.ts";
import type { Checklist } from "./checklist.ts";
import { withCode } from "./code.tsx";
import { withLinks } from "./hint.tsx";
import { isCurrent, sentence } from "./message.ts";

export function Goals({ list }: { list: Checklist }) {
  const { run } = list;
  if (run === null) {
    return null;
  }
  const solved = run.verdict?.passed || run.verdict?.revealed;
  return (
    <section class="goals" aria-labelledby="goals-title">
      <h2 class="eyebrow" id="goals-title">
        {strings.steps}
      </h2>
      <ol class="steps">
        {run.steps.map((step, i) => (
          <Goal list={list} step={step} n={i + 1} key={step.id} />
        ))}
      </ol>
      <Facts list={list} />
      {solved && <Explanation id={run.id} />}
      {run.earlier.length > 0 && <Earlier list={list} messages={run.earlier} />}
    </section>
  );
}

function Goal({ list, step, n }: { list: Checklist; step: StepView; n: number }) {
  list.lab.watched(); // a State is changed in place
  const opened = list.hints.value[step.id] ?? 0;
  const sign = signs[step.state];
  return (
    <li class={`step is-${step.state}`} data-step={step.id} aria-current={isCurrent(step) ? "step" : undefined}>
      <span class="step-mark">
        {sign === undefined ? (
          <span aria-hidden="true">{n}</span>
        ) : (
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d={sign} />
          </svg>
        )}
        <span class="visually-hidden">{strings.stepStates[step.state]}</span>
      </span>
      <div class="step-text">
        <p>{withCode(step.title)}</p>
        <div aria-live="polite">
          {step.state !== "passed" &&
            step.hints.slice(0, opened).map((hint, i) => (
              <p class="hint" key={hint}>
                <small>{strings.hint(i + 1, step.hints.length)}</small> {withLinks(hint)}
              </p>
            ))}
        </div>
      </div>
      <span class="step-side figure">{strings.points(step.points)}</span>
    </li>
  );
}

const signs: Readonly<Partial<Record<StepView["state"], string>>> = {
  passed: "M4.4 8.4l2.6 2.6 4.8-5.6",
  failed: "M5.2 5.2l5.6 5.6m0-5.6l-5.6 5.6",
};

/** The learner's best attempt, whose version of the exercise this is, and when its solution opens. */
function Facts({ list }: { list: Checklist }) {
  const { id, variants, kind } = list.exercise;
  const best = list.progress.value.exercises[id];
  const passed = best?.bestSeconds ? strings.best(best.bestSeconds, best.bestCommands) : strings.passedBefore;
  const personal = learner() !== "" && list.workshop === null && kind !== "program";
  const facts = [
    best?.passed && passed,
    personal && strings.yours(learner(), variants !== undefined),
    list.workshop !== null && !isAssigned(id) && strings.practiceOnly,
    list.workshop !== null && dueNote(id),
    list.workshop !== null && kind !== "program" && solutionNote(id),
  ].filter(Boolean);
  return facts.length === 0 ? null : <p class="exercise-facts figure">{facts.join(" · ")}</p>;
}

function Explanation({ id }: { id: string }) {
  const template = document.querySelector<HTMLTemplateElement>(`template[data-explain="${CSS.escape(id)}"]`);
  if (template === null) {
    return null;
  }
  return (
    <section class="verdict-why" id="why-it-works" tabIndex={-1}>
      <h2 class="eyebrow">{strings.whyItHeld}</h2>
      <div ref={(place) => place?.replaceChildren(template.content.cloneNode(true))} />
    </section>
  );
}

function Earlier({ list, messages }: { list: Checklist; messages: readonly Feedback[] }) {
  const { lab } = list;
  const newestFirst = [...messages].sort((a, b) => b.at - a.at);
  const show = ({ at, text }: Feedback): void => {
    const members = lab.state.names.filter((name) => new RegExp(`\\b${name}\\b`).test(text));
    showEvidence(lab, { at, text, members });
  };
  return (
    <details class="earlier" onToggle={(event) => event.currentTarget.scrollIntoView({ block: "nearest" })}>
      <summary>{strings.earlierMessages(messages.length)}</summary>
      <ol>
        {newestFirst.map((message) => (
          <li key={message.text}>
            <span class="figure">{stopwatch(message.at).replace(/\.\d+$/, "")}</span> {withCode(sentence(message.text))}{" "}
            <button type="button" class="link-button" onClick={() => show(message)}>
              {strings.showMe}
            </button>
          </li>
        ))}
      </ol>
    </details>
  );
}
