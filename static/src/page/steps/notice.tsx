/** Shows under a block whether it starts from the state that its text assumes, and offers to restore that. */

import { effect } from "@preact/signals";
import { type ComponentChildren, render } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Deviation } from "../../core/steps/position.ts";
import { element } from "../course/dialog.ts";
import { steps as text } from "../strings/steps.ts";
import type { Notice, Step, Steps } from "./steps.ts";

const MAX_COMMAND_CHARS = 80;

/** Gives a step its notice, once it first has one. */
export function bindNotice(steps: Steps, step: Step): void {
  let root: HTMLElement | undefined;
  effect(() => {
    const notice = step.notice.value;
    if (notice === null && root === undefined) {
      return;
    }
    root ??= step.figure.appendChild(element("div", "step-notices"));
    const focused = root.contains(document.activeElement);
    render(notice && <NoticeView key={notice.is} steps={steps} step={step} notice={notice} />, root);
    if (focused && !root.contains(document.activeElement)) {
      step.figure.querySelector<HTMLElement>(".run-button")?.focus({ preventScroll: true });
    }
  });
}

function NoticeView({ steps, step, notice }: { steps: Steps; step: Step; notice: Notice }) {
  const box = useRef<HTMLDivElement>(null);
  const asks = notice.is === "question";
  useLayoutEffect(() => {
    if (asks) {
      box.current?.querySelector("button")?.focus({ preventScroll: true });
      box.current?.scrollIntoView({ block: "nearest" });
    }
  }, [asks]);
  const [words, ...buttons] = partsOf(steps, step, notice);
  const id = `step-notice-${step.index}`;
  const cancel = ({ key }: KeyboardEvent): void => (asks && key === "Escape" ? notice.answer("cancel") : undefined);
  return (
    // biome-ignore lint/a11y: Escape on any of the buttons cancels, and a fieldset is for form fields
    <div ref={box} class={`step-notice is-${notice.is}`} role="group" aria-labelledby={id} onKeyDown={cancel}>
      <p id={id} role={asks ? undefined : "status"}>
        {words}
      </p>
      {buttons.map(([label, act, kind = ""]) => (
        <button key={label} type="button" class={`button is-small ${kind}`} onClick={act}>
          {label}
        </button>
      ))}
    </div>
  );
}

type Button = readonly [label: string, act: () => void, kind?: "is-main" | "is-quiet"];

function partsOf(steps: Steps, step: Step, notice: Notice): [ComponentChildren, ...Button[]] {
  const { lab, own } = steps;
  const back: Button[] = own === null ? [] : [[text.backToOwn, () => steps.returnTo(own)]];
  switch (notice.is) {
    case "loading":
    case "canceling":
      return [text[notice.is]];
    case "waiting":
      return [
        <>
          <Command command={notice.command} /> {text.stillRunning}
        </>,
        [text.stopCommand, notice.stop],
      ];
    case "question":
      return [
        <>
          <strong>{text.left}</strong> <Reason deviation={notice.deviation} /> {text.kept}
        </>,
        [text.restoreAndRun, () => notice.answer("restore"), "is-main"],
        [text.runAnyway, () => notice.answer("anyway")],
        [text.cancel, () => notice.answer("cancel"), "is-quiet"],
      ];
    case "restoring":
      lab.watched();
      return [text.restoring(steps.reached, step.index), [text.cancel, () => steps.cancelRestore()]];
    case "restored":
      return [text.restored, ...back];
    default: {
      const again = (): void => void steps.run(step, notice.is === "disturbed" ? "restore" : "afresh");
      return [text[notice.is], [text.restoreAndRepeat, again, "is-main"], ...back];
    }
  }
}

function Reason({ deviation }: { deviation: Deviation }) {
  if (deviation.is === "skip") {
    return <>{text.skipped(deviation.blocks)}</>;
  }
  if (deviation.is !== "change" || deviation.command === "") {
    return <>{text.because[deviation.is]}</>;
  }
  return (
    <>
      {text.ran} <Command command={deviation.command} />.
    </>
  );
}

function Command({ command }: { command: string }) {
  const shown = command.length > MAX_COMMAND_CHARS ? `${command.slice(0, MAX_COMMAND_CHARS)}…` : command;
  return <kbd dir="ltr">{shown}</kbd>;
}
