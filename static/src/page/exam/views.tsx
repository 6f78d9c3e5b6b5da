/** What is seen of the exam: the way in, the bar with the clock, the task, the report. */

import { useEffect, useState } from "preact/hooks";
import type { StepView } from "../../core/state.ts";
import { currentText } from "../class/corrected.ts";
import { workStatus } from "../class/outbox.ts";
import { allowed, inRoom } from "../class/room.ts";
import { connection, itemOf, status } from "../class/status.ts";
import type { Variant } from "../course/variants.ts";
import { withCode } from "../panels/code.tsx";
import { readProgress } from "../storage.ts";
import { at as rooted, linked } from "../site.ts";
import { duration, stopwatch, strings } from "../strings.ts";
import { sealed } from "../strings/sealed.ts";
import type { Exam } from "./exam.ts";
import { sealedTitle } from "./sealedtasks.ts";
import { percent, scoreOfTask, type Sitting, type Task, total } from "./sitting.ts";
import { termsOf } from "./terms.ts";
import { examItems, gradedScore, isLost, isWithheld, openedAnywhere, pendingResult } from "./workshop.ts";

/** The last minutes, in which the clock is shown in another colour. */
const LAST_MS = 5 * 60_000;

export function ExamBar({ exam }: { exam: Exam }) {
  const sitting = exam.sitting.value;
  if (sitting === null || sitting.ended !== null || exam.ending.value) {
    return null;
  }
  const { ms, phase, percent: credit } = exam.clock.value;
  const seconds = Math.ceil(ms / 1000);
  const minutes = Math.ceil(seconds / 60);
  return (
    <div class="exam-bar">
      <p class={`exam-clock figure${ms <= LAST_MS || phase === "late" ? " is-last" : ""}`}>
        <span class="visually-hidden">{strings.examLeft}: </span>
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, "0")}
      </p>
      <p class="visually-hidden" role="status">
        {minutes % 10 === 0 || minutes <= 5 ? strings.examMinutesLeft(minutes) : ""}
      </p>
      <nav class="exam-tasks" aria-label={strings.examTasks}>
        {sitting.tasks.map((task, at) => (
          <TaskButton exam={exam} sitting={sitting} task={task} at={at} key={task.id} />
        ))}
      </nav>
      <button type="button" class="button is-small" disabled={exam.paused} onClick={() => void exam.askEnd()}>
        {strings.examEnd}
      </button>
      {phase === "due" && <p class="exam-due">{strings.examUntilDue(credit)}</p>}
      {phase === "late" && (
        <p class="exam-due is-late" role="alert">
          <strong>{strings.examLateMark}.</strong> {strings.examPastDue(credit)}
        </p>
      )}
    </div>
  );
}

function TaskButton({ exam, sitting, task, at }: { exam: Exam; sitting: Sitting; task: Task; at: number }) {
  const state = task.flagged ? "flagged" : task.result === null && !openedAnywhere(task.id) ? "new" : "open";
  return (
    <button
      type="button"
      class={`exam-task is-${state}`}
      aria-current={at === sitting.at ? "step" : undefined}
      aria-label={strings.examTask(at + 1, titleOf(exam, task.id), strings.examTaskStates[state])}
      title={titleOf(exam, task.id)}
      disabled={exam.busy.value || exam.paused}
      onClick={() => void exam.goTo(at)}
    >
      {at + 1}
    </button>
  );
}

function titleOf(exam: Exam, id: string): string {
  const sitting = exam.sitting.value;
  if (sitting?.sealed) {
    return sealedTitle(sitting.name, id) ?? sealed.task(1 + sitting.tasks.findIndex((task) => task.id === id));
  }
  return exam.taskOf(id)?.title ?? id;
}

export function ExamView({ exam }: { exam: Exam }) {
  const sitting = exam.sitting.value;
  if (sitting === null) {
    return <Way exam={exam} />;
  }
  if (exam.ending.value) {
    return (
      <section class="exam-sheet" role="status">
        <h1>{strings.examGrading}</h1>
        <p class="exam-note">
          {strings.examSettling} {strings.examKeepOpen}
        </p>
      </section>
    );
  }
  if (exam.paused) {
    return (
      <section class="exam-sheet" role="alert">
        <h1>{strings.examPaused}</h1>
        <p class="exam-note">
          {exam.clock.value.phase === "attempt" ? strings.examPausedText : strings.examPausedBeforeDue}
        </p>
      </section>
    );
  }
  if (sitting.ended !== null && sitting.managed && (isLost(sitting) || isWithheld())) {
    return <Receipt exam={exam} lost={isLost(sitting)} />;
  }
  return sitting.ended === null ? <TaskView exam={exam} sitting={sitting} /> : <Report exam={exam} sitting={sitting} />;
}

function Way({ exam }: { exam: Exam }) {
  const off = exam.lab.health.value.is !== "running";
  const earlier = exam.config.exam.earlier?.length ?? 0;
  return (
    <>
      {status.value?.exam?.sealed && (
        <ul class="exam-rules">
          {sealed.rules.map((rule) => (
            <li key={rule}>{rule}</li>
          ))}
        </ul>
      )}
      <Begin exam={exam} label={strings.examBegin} note={status.value?.exam ? "" : strings.examBeginNote(exam.config.exam.minutes)} off={off} />
      <p class="problem" role="alert">
        {exam.problem.value}
      </p>
      {earlier > 0 && !inRoom() && (
        <p class="exam-way">
          <button type="button" class="button" disabled={off} onClick={() => exam.beginEarlier()}>
            {strings.examBeginEarlier(earlier)}
          </button>
          <span>{strings.examBeginEarlierNote}</span>
        </p>
      )}
      {status.value?.exam?.blocked === undefined && <p class="exam-note">{strings.examWarmUp}</p>}
      <Past />
    </>
  );
}

/** In a workshop, the button appears once the server has confirmed that an attempt can start. */
function Begin({ exam, label, note, off = false }: { exam: Exam; label: string; note: string; off?: boolean }) {
  const terms = status.value?.exam;
  const blocked = terms?.blocked;
  const checking = inRoom() && status.value?.received === undefined && connection.value === "connected";
  if (checking || blocked !== undefined) {
    return <p class="exam-way" role="status">{checking ? strings.restoring : blocked}</p>;
  }
  return (
    <p class="exam-way">
      <button type="button" class="button is-main" disabled={off} onClick={() => exam.begin()}>
        {label}
      </button>
      <span>{terms === undefined ? note : `${note} ${termsOf(terms).text}`}</span>
    </p>
  );
}

function Past() {
  const past = Object.entries(readProgress().exams).sort(([a], [b]) => (a < b ? 1 : -1));
  if (past.length === 0 || status.value?.exam) {
    return null;
  }
  return (
    <section class="exam-past">
      <h2>{strings.examPast}</h2>
      <ul>
        {past.map(([began, { points, of, passed }]) => (
          <li key={began} class={passed ? "is-passed" : ""}>
            {strings.examPastRow(new Date(began).toLocaleString(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" }), percent({ points, of }), points, of)}
          </li>
        ))}
      </ul>
    </section>
  );
}

function TaskView({ exam, sitting }: { exam: Exam; sitting: Sitting }) {
  const { at, tasks } = sitting;
  const task = tasks[at];
  const own = exam.own.value;
  useEffect(() => document.getElementById("text")?.scrollTo(0, 0), [at]);
  if (task === undefined) {
    return null;
  }
  return (
    <section class="exam-sheet" aria-labelledby="exam-task-title">
      <p class="eyebrow">{strings.examEyebrow(at + 1, tasks.length, task.points)}</p>
      {status.value?.exam?.attempt?.overLimit && <p class="problem">{strings.examOverLimit}</p>}
      {exam.setAside.value && (
        <p class="problem" role="alert">
          {sealed.setAside}
        </p>
      )}
      <h1 id="exam-task-title">{titleOf(exam, task.id)}</h1>
      {own?.variant ? <div class="prose" dangerouslySetInnerHTML={{ __html: linked(currentText(own.variant)) }} /> : exam.problem.value === "" ? <p role="status">{strings.examLoading}</p> : <Problem exam={exam} />}
      <div class="button-row exam-moves">
        <button type="button" class="button" disabled={at === 0 || exam.busy.value} onClick={() => void exam.goTo(at - 1)}>
          {strings.examPrevious}
        </button>
        <button type="button" class="button" disabled={at === tasks.length - 1 || exam.busy.value} onClick={() => void exam.goTo(at + 1)}>
          {strings.examNext}
        </button>
        <button type="button" class="button is-quiet" aria-pressed={task.flagged} onClick={() => exam.flag()}>
          {strings.examFlag}
        </button>
      </div>
      <p class="exam-note" role="status">
        {exam.busy.value ? strings.examSettling : ""}
      </p>
      {exam.work?.moved.value && (
        <p class="problem" role="alert">
          {strings.movedAway}{" "}
          <button type="button" class="text-button" onClick={() => exam.retry()}>
            {strings.goOnHere}
          </button>
        </p>
      )}
    </section>
  );
}

function Problem({ exam }: { exam: Exam }) {
  return (
    <p class="problem" role="alert">
      {exam.problem.value}{" "}
      <button type="button" class="text-button" onClick={() => exam.retry()}>
        {strings.retry}
      </button>
    </p>
  );
}

/** Says why the server's attempt ended, unless the learner ended it. */
function endNote(): string {
  const stopped = status.value?.exam?.attempt?.stopped;
  return stopped === "time" || stopped === "staff" || stopped === "closing" ? strings.examEndedBy[stopped] : "";
}

const againNote = (exam: Exam): string => (exam.sitting.value?.sealed ? sealed.again : strings.examAgainNote);

/** Replaces the report until staff release the results, or if the server has lost the attempt. */
function Receipt({ exam, lost }: { exam: Exam; lost: boolean }) {
  return (
    <section class="exam-report" aria-labelledby="exam-report-title">
      <h1 id="exam-report-title">{lost ? strings.examLost : pendingResult() || strings.examSubmitted}</h1>
      <p class="lede">{lost ? strings.examLostText : `${endNote()} ${strings.examWithheld}`}</p>
      {examItems().some(({ setAside }) => setAside) && <p class="exam-note">{sealed.held}</p>}
      <p class="problem" role="alert">
        {exam.problem.value}
      </p>
      <Begin exam={exam} label={strings.examAgain} note={againNote(exam)} />
    </section>
  );
}

function Report({ exam, sitting }: { exam: Exam; sitting: Sitting }) {
  const score = sitting.managed ? gradedScore(examItems()) : total(sitting);
  const pending = sitting.managed ? pendingResult() : "";
  const reached = percent(score);
  const { pass } = exam.config.exam;
  const describe = sitting.managed ? strings.examWorkshopScore : strings.examScore; // a workshop has no pass mark
  const ended = sitting.ended ?? sitting.ends;
  const Result = sitting.sealed ? SealedResult : TaskReport;
  return (
    <section class="exam-report" aria-labelledby="exam-report-title">
      <p class="eyebrow">{strings.examReport}</p>
      <h1 id="exam-report-title" class={sitting.managed ? "" : reached >= pass ? "is-passed" : "is-failed"}>
        {sitting.managed ? pending || (examItems().some(({ late }) => late) ? strings.examLateResult : strings.examWorkshopResult) : reached >= pass ? strings.examPassed : strings.examNotPassed}
      </h1>
      <p class="lede">{describe(reached, score.points, score.of, pass)}</p>
      {sitting.managed && <p class="exam-note">{sitting.sealed ? sealed.bestAttempt : strings.examBestAttempt}</p>}
      <div class="exam-meter" aria-hidden="true">
        <svg viewBox="0 0 100 6" preserveAspectRatio="none">
          <rect class="exam-meter-track" width="100" height="6" />
          <rect class="exam-meter-fill" width={reached} height="6" />
          {!sitting.managed && <line class="exam-meter-pass" x1={pass} x2={pass} y1="0" y2="6" />}
        </svg>
      </div>
      <p class="exam-note">
        {strings.examTook(duration(Math.round((ended - sitting.began) / 1000)))} {sitting.managed ? endNote() : ended === sitting.ends ? strings.examTimeUp : ""}
      </p>
      <p class="problem" role="alert">
        {exam.problem.value}
      </p>
      <ol class="exam-results">
        {sitting.tasks.map((task) => (
          <Result exam={exam} task={task} key={task.id} />
        ))}
      </ol>
      <Begin exam={exam} label={strings.examAgain} note={againNote(exam)} />
      <Past />
    </section>
  );
}

/** Only the server has graded a sealed task. */
function SealedResult({ exam, task }: { exam: Exam; task: Task }) {
  const item = itemOf(task.id);
  const title = titleOf(exam, task.id);
  return (
    <li class="exam-result">
      <h2>
        {title} <span class="exam-points figure">{`${item?.points ?? 0} / ${task.points}`}</span>
      </h2>
      <p class="work-status">{workStatus(task.id) || (task.result === null ? strings.examNotOpened : strings.examNothing)}</p>
      <ReportLink id={task.id} title={title} />
    </li>
  );
}

function ReportLink({ id, title }: { id: string; title: string }) {
  const report = itemOf(id)?.report;
  return report === undefined ? null : (
    <a class="button is-small" href={rooted(report)} aria-label={sealed.reportOn(title)}>
      {sealed.report}
    </a>
  );
}

function TaskReport({ exam, task }: { exam: Exam; task: Task }) {
  const item = exam.sitting.value?.managed ? itemOf(task.id) : undefined;
  const { points, of } = item ? gradedScore([item]) : scoreOfTask(task);
  const lesson = exam.lessonOf(task.id);
  return (
    <li class="exam-result">
      <h2>
        {titleOf(exam, task.id)} <span class={`exam-points figure${points === of ? " is-whole" : points === 0 ? " is-none" : ""}`}>{`${points} / ${of}`}</span>
      </h2>
      {item && <p class="work-status">{workStatus(task.id)}</p>}
      {item?.status && !task.result?.steps.length ? null : task.result === null || task.result.steps.length === 0 ? <p class="exam-note">{task.result === null ? strings.examNotOpened : strings.examNothing}</p> : <Steps exam={exam} task={task} result={task.result} />}
      {points < of && lesson !== undefined ? (
        <p>
          <a href={lesson.url}>{strings.examLesson(lesson.title)}</a>
        </p>
      ) : null}
      <div class="button-row">
        {item && <ReportLink id={task.id} title={titleOf(exam, task.id)} />}
        {exam.recordingOf(task.id) === null ? null : (
          <button type="button" class="button is-small" onClick={() => exam.seeRun(task.id, null)}>
            {strings.examSeeRun}
          </button>
        )}
        {allowed(task.id).solutions && (
          <button type="button" class="button is-small is-quiet" onClick={() => void exam.seeSolution(task.id)}>
            {strings.examSeeSolution}
          </button>
        )}
      </div>
      <Why exam={exam} id={task.id} />
    </li>
  );
}

const marks: Readonly<Record<StepView["state"], string>> = { waiting: "–", active: "✗", holding: "✗", passed: "✓", failed: "✗" };

function Steps({ exam, task, result }: { exam: Exam; task: Task; result: NonNullable<Task["result"]> }) {
  return (
    <ul class="exam-steps">
      {result.steps.map((step) => (
        <li key={step.id} class={`is-${step.state}`}>
          <span class="exam-mark" aria-hidden="true">
            {step.state !== "passed" && step.earned > 0 ? "½" : marks[step.state]}
          </span>
          <div>
            <p>
              {withCode(step.title)} <span class="step-points">{`${step.earned} / ${step.points}`}</span>
              <span class="visually-hidden"> ({strings.examStepStates[step.state]})</span>
            </p>
            {step.state === "passed" || step.seen === "" ? null : (
              <p class="exam-seen">
                {strings.seen}: {withCode(step.seen)} {step.at > 0 ? <Moment exam={exam} id={task.id} at={step.at} /> : null}
              </p>
            )}
          </div>
        </li>
      ))}
      {result.violations.map((violation) => (
        <li key={`${violation.at} ${violation.text}`} class={violation.outdated && violation.costs === 0 ? "" : "is-failed"}>
          <span class="exam-mark" aria-hidden="true">
            !
          </span>
          <p>
            {violation.outdated ? strings.violationEarlier : ""} {withCode(violation.text)}{" "}
            {strings.examCosts(violation.costs)} <Moment exam={exam} id={task.id} at={violation.at} />
          </p>
        </li>
      ))}
    </ul>
  );
}

function Moment({ exam, id, at }: { exam: Exam; id: string; at: number }) {
  return (
    <button type="button" class="text-button figure" onClick={() => exam.seeRun(id, at)}>
      {stopwatch(at)} {strings.showMe}
    </button>
  );
}

/** Why tells what a task was about, once somebody asks. */
function Why({ exam, id }: { exam: Exam; id: string }) {
  const [variant, show] = useState<Variant | null>(null);
  const open = (event: Event): void => {
    if ((event.currentTarget as HTMLDetailsElement).open && variant === null) {
      void exam.ownOf(id).then((own) => show(own?.variant ?? null));
    }
  };
  return (
    <details class="exam-why" onToggle={open}>
      <summary>{strings.examWhy}</summary>
      {variant === null ? null : <div class="prose" dangerouslySetInnerHTML={{ __html: linked(variant.task + variant.explain) }} />}
    </details>
  );
}
