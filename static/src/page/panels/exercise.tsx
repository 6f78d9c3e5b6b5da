/** The bar under an exercise's task: the current message, and the buttons that help with it. */

import { useState } from "preact/hooks";
import type { ExerciseView } from "../../core/state.ts";
import { allowed } from "../class/room.ts";
import { queueStatus } from "../class/status.ts";
import { strings } from "../strings.ts";
import type { Checklist } from "./checklist.ts";
import { withCode } from "./code.tsx";
import { CheckButton } from "./feedback.tsx";
import { isCurrent, type Message, messageOf } from "./message.ts";
import { Moment } from "./verdict.tsx";

export function ChecklistView({ list }: { list: Checklist }) {
  const { run, exercise } = list;
  if (run?.verdict?.passed && !run.verdict.revealed && exercise.kind !== "runbook") {
    return <Moment list={list} verdict={run.verdict} />;
  }
  if (run === null && exercise.kind === "program") {
    return null;
  }
  // The overlay says why there is no lab, on every tab. A message about the attempt would contradict it.
  const hasLab = list.lab.health.value.is !== "failed";
  return (
    <section class="exercise" aria-label={strings.exerciseArea}>
      <div class="exercise-edge" aria-hidden="true">
        {run?.steps.map((step) => (
          <i key={step.id} class={`is-${step.state}`} />
        ))}
      </div>
      {hasLab && <MessageView message={currentMessage(list, run)} />}
      <p class="problem" role="alert">
        {list.problem.value}
      </p>
      <WorkshopNote list={list} />
      {exercise.kind !== "program" && <Tools list={list} run={run} />}
    </section>
  );
}

function currentMessage({ lab, exercise, workshop, problem }: Checklist, run: ExerciseView | null): Message {
  if (run === null) {
    const starting = lab.arriving.value && problem.value === "";
    const rewound = !lab.live.value;
    const title = starting ? strings.exerciseStarting : rewound ? strings.beforeExercise : strings.notAnAttempt;
    return { tone: "plain", title: workshop?.restoring.value ? strings.restoring : title, lines: [] };
  }
  if (lab.arriving.value && lab.runs.replay.running) {
    return { tone: "plain", title: strings.loadingRun, lines: [] };
  }
  const message = messageOf(run, lab.live.value && !lab.playing.value);
  const passedOnce = exercise.kind === "runbook" && run.verdict?.passed && !run.verdict.revealed;
  return passedOnce ? { ...message, lines: [strings.runbookOnce] } : message;
}

/** The announcer reads new messages aloud, so this is not a live region. */
function MessageView({ message: { tone, title, lines, brief } }: { message: Message }) {
  // The text of one message can change every second, so it stays expanded until its title changes.
  const [expandedTitle, setExpandedTitle] = useState<string | null>(null);
  if (expandedTitle !== null && expandedTitle !== title) {
    setExpandedTitle(null);
  }
  const expanded = expandedTitle === title;
  return (
    // biome-ignore lint/a11y: a box that scrolls must be reachable by keyboard, and needs a name
    <div id="message" class={`message is-${tone}`} role="group" aria-label={strings.currentMessage} tabIndex={0}>
      {brief !== undefined && (
        <button
          type="button"
          class="link-button message-more"
          aria-expanded={expanded}
          onClick={() => setExpandedTitle(expanded ? null : title)}
        >
          {expanded ? strings.messageLess : strings.messageMore}
        </button>
      )}
      <h2>{withCode(title)}</h2>
      {(brief === undefined || expanded ? lines : [brief]).map((line) => (
        <p key={line}>{withCode(line)}</p>
      ))}
    </div>
  );
}

function WorkshopNote({ list }: { list: Checklist }) {
  const { workshop } = list;
  if (workshop === null) {
    return null;
  }
  if (!workshop.work.moved.value) {
    return <p class="work-status">{`${list.serverResult} ${queueStatus(list.exercise.id)}`.trim()}</p>;
  }
  return (
    <p class="exercise-moved" role="status">
      {strings.movedAway}{" "}
      <button type="button" class="button is-small" onClick={() => location.reload()}>
        {strings.goOnHere}
      </button>
    </p>
  );
}

function Tools({ list, run }: { list: Checklist; run: ExerciseView | null }) {
  list.lab.watched(); // a State is changed in place
  const { hints, solutions } = allowed(list.exercise.id);
  const step = run?.steps.find(isCurrent) ?? run?.steps.find(({ state }) => state === "failed");
  const waiting = list.workshop?.restoring.value === true;
  const mustRestart = run === null ? list.problem.value !== "" : run.steps.some(({ state }) => state === "failed");
  return (
    <div class="exercise-tools">
      {hints && step !== undefined && step.hints.length > 0 && (
        <button type="button" class="button is-small" onClick={() => void list.openHint(step)}>
          {strings.hintShort}
        </button>
      )}
      {list.canCheck && <CheckButton list={list} />}
      <button
        type="button"
        id="start-over"
        class={mustRestart || run?.verdict ? "button is-small is-main" : "link-button"}
        disabled={waiting}
        onClick={() => void list.start()}
      >
        {strings.restartExercise}
      </button>
      {solutions && (
        <button type="button" class="link-button" disabled={waiting} onClick={() => void list.reveal()}>
          {strings.showSolution}
        </button>
      )}
    </div>
  );
}
