/** The exercise under the text: the current goal, and the list of all goals. */

import type { ExerciseView, StepView } from "../../core/state.ts";
import { stopwatch, strings } from "../strings.ts";
import { workStatus } from "../class/outbox.ts";
import { allowed, isAssigned } from "../class/room.ts";
import { itemOf } from "../class/status.ts";
import { showEvidence } from "../why/evidence.ts";
import type { Checklist } from "./checklist.ts";
import { withCode } from "./code.tsx";
import { CheckButton, CheckReport, finalCheckStatus, Rules } from "./feedback.tsx";
import { withLinks } from "./hint.tsx";
import { Moment, NextButton, VerdictCard } from "./verdict.tsx";

export function ChecklistView({ list }: { list: Checklist }) {
  const run = list.begun.value ? list.lab.watched().exercise : null;
  if (run?.verdict && list.moment.value) {
    return <Moment list={list} verdict={run.verdict} />;
  }
  return (
    <section class="exercise" aria-label={strings.exerciseArea} onKeyDown={(event) => event.key === "Escape" && close(list)}>
      {run !== null && list.open.value ? <Panel list={list} run={run} /> : null}
      {run === null ? null : <Edge list={list} steps={run.steps} />}
      <div class={`exercise-row${run === null ? "" : " is-running"}`}>
        <h2 id="checklist-title">{list.exercises.length > 1 ? <Chooser list={list} /> : run?.title || list.exercise.value.title || list.exercise.value.id}</h2>
        {run === null ? <Invitation list={list} /> : <Now list={list} run={run} />}
      </div>
    </section>
  );
}

function close(list: Checklist): void {
  if (list.open.value) {
    list.open.value = false;
    document.getElementById("steps-button")?.focus();
  }
}

/** How far, along the row's upper edge. */
function Edge({ list, steps }: { list: Checklist; steps: readonly StepView[] }) {
  list.lab.watched();
  return (
    <div class="exercise-edge" aria-hidden="true">
      {steps.map((step) => (
        <i key={step.id} class={`is-${step.state}`} />
      ))}
    </div>
  );
}

function Chooser({ list }: { list: Checklist }) {
  const { exercises } = list.progress.value;
  const choose = async (select: HTMLSelectElement): Promise<void> => {
    await list.choose(select.value);
    select.value = list.exercise.value.id; // the learner may have declined
  };
  return (
    <select class="checklist-choice" aria-label={strings.chooseExercise} value={list.exercise.value.id} onChange={(event) => void choose(event.currentTarget)}>
      {list.exercises.map(({ id, title }) => (
        <option key={id} value={id}>
          {(itemOf(id)?.done ?? exercises[id]?.passed) ? "✓ " : ""}
          {title ?? id}
        </option>
      ))}
    </select>
  );
}

/** Before it is begun: how long, how well it can be done, how well it was, and the one button. */
function Invitation({ list }: { list: Checklist }) {
  const { id, par, minutes, variants, kind } = list.exercise.value;
  const best = list.progress.value.exercises[id];
  const restoring = list.workshop?.restoring.value === true;
  const facts = [
    minutes === undefined ? "" : strings.minutes(minutes),
    par === undefined ? "" : strings.par(par.commands ?? 0, par.unavailableMs ?? 0),
    best !== undefined && best.bestSeconds > 0 ? strings.best(best.bestSeconds, best.bestCommands) : best?.passed === true ? strings.passedBefore : "",
    list.who === "" || list.workshop || kind === "program" ? "" : strings.yours(list.who, variants !== undefined),
    list.workshop && !isAssigned(id) ? strings.practiceOnly : "",
  ].filter((fact) => fact !== "");
  return (
    <>
      <p class="exercise-facts figure">
        {list.problem.value === "" ? workStatus(id) || facts.join(" · ") : null}
        <span class="problem" role="alert">
          {list.problem.value}
        </span>
      </p>
      {list.begun.value && !list.lab.live.value && list.canCheck ? <CheckButton list={list} /> : null}
      <button type="button" class="button is-small is-main" disabled={restoring || list.lab.health.value.is !== "running"} title={kind === "program" ? undefined : strings.startNote} onClick={() => void list.start()}>
        {restoring ? strings.restoring : list.begun.value ? strings.restartExercise : strings.startExercise}
      </button>
    </>
  );
}

/** The step whose turn it is, and what helps with it. */
function Now({ list, run }: { list: Checklist; run: ExerciseView }) {
  list.lab.watched(); // a State is changed in place
  const current = run.steps.find(isCurrent);
  const opened = current === undefined ? 0 : (list.hints.value[current.id] ?? 0);
  return (
    <>
      <Status list={list} run={run} />
      {list.workshop?.work.moved.value === true ? (
        <p class="exercise-moved" role="status">
          {strings.movedAway}{" "}
          <button type="button" class="button is-small" onClick={() => location.reload()}>
            {strings.goOnHere}
          </button>
        </p>
      ) : null}
      <div class="exercise-tools">
        {run.verdict === null && current !== undefined && allowed(list.exercise.value.id).hints && opened < current.hints.length ? (
          <button
            type="button"
            class="button is-small"
            onClick={() => {
              void list.openHint(current);
              list.open.value = true;
            }}
          >
            {strings.hintShort}
          </button>
        ) : null}
        {list.canCheck ? <CheckButton list={list} /> : null}
        {run.verdict === null ? null : (
          <button type="button" class="button is-small" onClick={() => void list.start()}>
            {strings.tryAgain}
          </button>
        )}
        {run.verdict?.passed && !run.verdict.revealed ? <NextButton list={list} /> : null}
        <button
          type="button"
          id="steps-button"
          class="icon-button"
          aria-expanded={list.open.value}
          aria-controls="steps-panel"
          aria-label={list.open.value ? strings.collapse : strings.expand}
          title={list.open.value ? strings.collapse : strings.expand}
          onClick={() => (list.open.value = !list.open.value)}
        >
          <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
            <path d={list.open.value ? "M4 6l4 4 4-4" : "M4 10l4-4 4 4"} />
          </svg>
        </button>
      </div>
    </>
  );
}

/** A step's title describes a state that is not true yet, so it never appears without the word "Goal". */
function Status({ list, run }: { list: Checklist; run: ExerciseView }) {
  list.lab.watched();
  const current = run.steps.find(isCurrent);
  if (run.finalCheckPending) {
    return <p class="exercise-now">{finalCheckStatus(list.lab)}</p>;
  }
  if (run.verdict !== null) {
    return <p class="exercise-now is-decided">{verdictWord(run.verdict)}</p>;
  }
  if (current === undefined || blockedByRule(list, current)) {
    return <p class="exercise-now">{current && strings.ruleBroken}</p>;
  }
  return (
    <p class={`exercise-now goal is-${current.state}`}>
      <strong>{strings.goal(run.steps.indexOf(current) + 1, run.steps.length)}</strong>{" "}
      <small>{strings.stepStates[current.state]}</small> {withCode(current.title)}
    </p>
  );
}

function verdictWord({ passed, revealed }: { passed: boolean; revealed: boolean }): string {
  return revealed ? strings.verdictShown : passed ? strings.verdictPassed : strings.verdictFailed;
}

function Panel({ list, run }: { list: Checklist; run: ExerciseView }) {
  list.lab.watched();
  return (
    <div class="steps-panel" id="steps-panel" role="region" aria-label={strings.steps} tabIndex={0}>
      {run.lastCheck === null ? null : <CheckReport {...run.lastCheck} />}
      {run.violations.map(({ at, text, outdated }) => (
        <p class={`violation${outdated ? " is-outdated" : ""}`} role={outdated ? undefined : "alert"} key={`${at} ${text}`}>
          {outdated ? strings.violationEarlier : <span class="figure">{stopwatch(at)}</span>} {withCode(text)}{" "}
          <ShowMe list={list} at={at} text={text} />
        </p>
      ))}
      {run.verdict === null ? null : <VerdictCard list={list} verdict={run.verdict} />}
      <p class="eyebrow">{strings.steps}</p>
      <ol class="steps">
        {run.steps.map((step, i) => (
          <StepItem list={list} step={step} n={i + 1} key={step.id} />
        ))}
      </ol>
      {list.workshop && <p class="work-status">{workStatus(list.exercise.value.id)}</p>}
      <Rules rules={run.rules} broken={run.violations.some(({ expected, outdated }) => expected === "" && !outdated)} />
      <div class="steps-foot">
        <button type="button" class="link-button" onClick={() => void list.start()}>
          {strings.restartExercise}
        </button>
        {allowed(list.exercise.value.id).solutions ? (
          <button type="button" class="link-button" onClick={() => void list.reveal()}>
            {strings.showSolution}
          </button>
        ) : null}
        <button type="button" class="link-button" onClick={() => void list.leave()}>
          {strings.leaveExercise}
        </button>
      </div>
      <p class="problem" role="alert">
        {list.problem.value}
      </p>
    </div>
  );
}

const isCurrent = ({ state }: StepView): boolean => state === "active" || state === "holding";

/** The step is done, but the grader holds it open because of a violation that the panel already shows. */
function blockedByRule(list: Checklist, step: StepView): boolean {
  return list.lab.state.exercise?.violations.some(({ text, outdated }) => !outdated && step.seen.includes(text)) === true;
}

const signs: Readonly<Partial<Record<StepView["state"], string>>> = { passed: "M4.4 8.4l2.6 2.6 4.8-5.6", failed: "M5.2 5.2l5.6 5.6m0-5.6l-5.6 5.6" };

/** A number until it is decided. */
function StepMark({ list, step, n }: { list: Checklist; step: StepView; n: number }) {
  list.lab.watched();
  const sign = signs[step.state];
  return (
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
  );
}

/** What the grader has seen of a step if the attempt ended before its turn (grader/verdict.go). */
const NOT_REACHED = "not reached";

function StepItem({ list, step, n }: { list: Checklist; step: StepView; n: number }) {
  list.lab.watched();
  const failed = step.state === "failed" && step.seen !== NOT_REACHED;
  const open = list.hints.value[step.id] ?? 0;
  return (
    <li class={`step is-${step.state}`} data-step={step.id} {...(isCurrent(step) ? { "aria-current": "step" as const } : {})}>
      <StepMark list={list} step={step} n={n} />
      <div class="step-text">
        <p>{withCode(step.title)}</p>
        {failed ? <Reason list={list} step={step} /> : null}
        {step.reopened && step.state === "active" ? (
          <dl class="reason">
            <dt>{strings.stepReopened}</dt>
            <dd>{blockedByRule(list, step) ? strings.stepBlocked : withCode(step.seen)}</dd>
          </dl>
        ) : null}
        {step.hints.slice(0, open).map((hint) => (
          <p class="hint" key={hint}>
            {withLinks(hint)}
          </p>
        ))}
        {(isCurrent(step) || failed) && allowed(list.exercise.value.id).hints && open < step.hints.length ? (
          <button type="button" class="link-button" onClick={() => void list.openHint(step)}>
            {strings.hint(open + 1, step.hints.length)}
          </button>
        ) : null}
      </div>
      <span class="step-side figure">{step.state === "passed" ? stopwatch(step.at).replace(/\.\d+$/, "") : step.state === "holding" ? strings.stepStates.holding : strings.points(step.points)}</span>
    </li>
  );
}

/** ShowMe goes back to the instant at which something was decided, and points at the members that it was about. */
function ShowMe({ list, at, text }: { list: Checklist; at: number; text: string }) {
  const { lab } = list;
  const show = (): void => {
    const members = lab.state.names.filter((name) => new RegExp(`\\b${name}\\b`).test(text));
    showEvidence(lab, { at, text, members });
  };
  return (
    <button type="button" class="link-button" onClick={show}>
      {strings.showMe}
    </button>
  );
}

/** Reason says what the title above it does not: how long it had to hold or could take, what was seen instead, and when. */
function Reason({ list, step }: { list: Checklist; step: StepView }) {
  const bounds = step.expected.startsWith(step.title) ? step.expected.slice(step.title.length).replace(/^, /, "") : step.expected;
  return (
    <dl class="reason">
      {bounds === "" ? null : (
        <>
          <dt>{strings.expected}</dt>
          <dd>{withCode(bounds)}</dd>
        </>
      )}
      <dt>{strings.seen}</dt>
      <dd>{withCode(step.seen)}</dd>
      <dt>{strings.at}</dt>
      <dd class="figure">
        {stopwatch(step.at)} <ShowMe list={list} at={step.at} text={`${step.title}: ${step.seen}`} />
      </dd>
    </dl>
  );
}
