/** The components that the live views share. */

import { useSignal } from "@preact/signals";
import { type ComponentChildren, render } from "preact";
import { TICK_MICROS } from "../../core/recording.ts";
import { element } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import { withCode } from "../panels/code.tsx";
import { live as text } from "../strings/live.ts";
import { stopwatch } from "../strings.ts";
import type { Poll } from "./api.ts";

export const timeOf = (tick: number): string => stopwatch(tick * TICK_MICROS);

interface ActionProps {
  readonly onClick: () => unknown;
  readonly main?: boolean;
  readonly disabled?: boolean;
  readonly children: ComponentChildren;
}

export function Action({ onClick, main = false, disabled = false, children }: ActionProps) {
  return (
    <button type="button" class={`button is-small${main ? " is-main" : ""}`} disabled={disabled} onClick={onClick}>
      {children}
    </button>
  );
}

interface FormProps {
  /** Gets the value of the button that was pressed, and returns an error message or "". */
  readonly submit: (button: string) => string | Promise<string>;
  readonly children: ComponentChildren;
}

/** A form that is sent one request at a time, and keeps its content after an error. */
export function Form({ submit, children }: FormProps) {
  const problem = useSignal("");
  const busy = useSignal(false);
  const send = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (!busy.value) {
      busy.value = true;
      problem.value = await submit(event.submitter?.getAttribute("value") ?? "");
      busy.value = false;
    }
  };
  return (
    <form class="live-form" aria-busy={busy.value} onSubmit={send}>
      {children}
      <p class="live-problem" role="alert">
        {problem.value}
      </p>
    </form>
  );
}

interface FieldProps {
  readonly label: string;
  readonly value: { value: string };
  readonly limit: number;
  readonly rows?: number;
}

/** A text field. Long text is refused on submission instead of being cut off silently. */
export function Field({ label, value, limit, rows = 3 }: FieldProps) {
  const length = [...value.value].length;
  return (
    <label>
      {label} {length > 0.8 * limit && <span class={length > limit ? "live-problem" : ""}>{`${length}/${limit}`}</span>}
      <textarea
        rows={rows}
        value={value.value}
        onInput={({ currentTarget }) => {
          value.value = currentTarget.value;
        }}
      />
    </label>
  );
}

/** Shows a modal dialog until its content closes it or the user presses Escape. */
export function showDialog(title: string, content: (close: () => void) => ComponentChildren): void {
  const dialog = element("dialog", "dialog");
  dialog.setAttribute("aria-label", title);
  dialog.addEventListener("close", () => {
    render(null, dialog);
    dialog.remove();
  });
  document.body.append(dialog);
  render(
    <>
      <h2 class="dialog-title">{title}</h2>
      {content(() => dialog.close())}
    </>,
    dialog,
  );
  dialog.showModal();
}

/** Adds a bar below the lab in the one-pane layout, where the panel is on another tab. */
export function showOnLabTab(content: ComponentChildren): void {
  const bar = element("div", "live-bar");
  document.getElementById("bench")?.append(bar);
  render(content, bar);
}

export function Heading({ title, detail }: { title: string; detail: string }) {
  return (
    <header>
      <h2 class="live-title">{title}</h2>
      <p class="live-detail">{detail}</p>
    </header>
  );
}

export function Status({ good, progress, children }: { good: boolean; progress: number | null; children: string }) {
  return (
    <div>
      <p class={`live-status${good && progress === null ? " is-good" : ""}`} role="status">
        {progress === null ? children : text.catchingUp}
      </p>
      {progress !== null && <progress max={100} value={progress} aria-label={text.catchingUp} />}
    </div>
  );
}

/** The checklist of the run's exercise, at the instant that is shown. */
export function Steps({ lab }: { lab: Lab }) {
  const { exercise } = lab.watched();
  if (exercise === null) {
    return null;
  }
  return (
    <section>
      <h3>{exercise.title}</h3>
      <ol class="live-steps">
        {exercise.steps.map(({ id, title, state, seen }) => (
          <li key={id} class={`is-${state}`}>
            {withCode(title)} <span class="visually-hidden">{text.stepStates[state]}</span>
            {state !== "passed" && seen !== "" && <p class="live-detail">{withCode(seen)}</p>}
          </li>
        ))}
      </ol>
      {exercise.violations.slice(-3).map(({ at, text: violation }) => (
        <p key={at} class="live-problem">
          {stopwatch(at)} {withCode(violation)}
        </p>
      ))}
    </section>
  );
}

export const countAnswers = ({ results = [] }: Poll): number => results.reduce((sum, { count }) => sum + count, 0);

export function PollQuestion({ poll }: { poll: Poll }) {
  return (
    <>
      <p class={poll.text.length > 300 ? "live-detail user-text" : "live-question"}>{poll.text}</p>
      {poll.command && !poll.closed && <pre class="poll-command user-text">{poll.command}</pre>}
    </>
  );
}

export function PollResults({ poll }: { poll: Poll }) {
  const { choices, results = [], closed, correct } = poll;
  const countOf = (choice: string): number => results.find(({ answer }) => answer === choice)?.count ?? 0;
  const rows = choices.length > 0 ? choices.map((answer) => ({ answer, count: countOf(answer) })) : results;
  return (
    <ul class="poll-results">
      {rows.map(({ answer, count }) => (
        <li key={answer} class={closed && answer === correct ? "is-correct" : ""}>
          <span>
            {answer} {closed && answer === correct && <strong>{text.correct}</strong>}
          </span>
          <span class="figure">{count}</span>
          {choices.length > 0 && <progress max={Math.max(1, countAnswers(poll))} value={count} aria-label={answer} />}
        </li>
      ))}
    </ul>
  );
}
