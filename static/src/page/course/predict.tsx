/**
 * Predict, then run: the learner commits to an answer, the block behind the
 * question runs in the terminal, and what was said stands beside what
 * happened. What the text says of it is folded until then, or until the
 * learner skips the question. It is marked only after a run that starts and
 * ends as the text says. Without this script the question is text, the
 * block has its Run button, and the answer opens by itself.
 */

import { render } from "preact";
import { signal } from "@preact/signals";
import type { Outcome } from "../progress.ts";
import { recordAnswer } from "../questions/answers.ts";
import { ResultLine } from "../questions/result.tsx";
import { indexOfStored } from "../questions/stored.ts";
import type { Result, Step, Steps } from "../steps/steps.ts";
import { keepPrediction, readProgress } from "../storage.ts";
import { blocks as blockText } from "../strings/blocks.ts";
import { text as questionText } from "../strings/questions.ts";
import { steps as stepText } from "../strings/steps.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";
import { lastLines } from "../terminal/logs.ts";
import { hasTable } from "../terminal/table.ts";
import { FoldedOutput } from "./folded.tsx";

/** Any line of a block's output can decide the prediction, so this limits only a flood. */
const SHOWN_LINES = 60;
const MAX_ANSWER_CHARS = 400;

type Stage =
  | { readonly is: "open"; readonly problem: string }
  /** An unmarked prediction waits for a run of its block that is the case which the text describes. */
  | { readonly is: "running" | "unmarked"; readonly answer: string; readonly choice: number }
  /** output is null where nothing was to run, where it was run on an earlier visit, or where the block shows its output. */
  | { readonly is: "compared"; readonly answer: string; readonly choice: number; readonly output: string | null; readonly outcome: Outcome };

/** bindPredictions makes every question of a lesson ask. */
export function bindPredictions(lesson: string, steps: Steps): void {
  for (const callout of document.querySelectorAll<HTMLElement>("[data-predict]")) {
    new PredictionBlock(callout, `${lesson}.${callout.dataset["predict"] ?? ""}`, steps);
  }
}

class PredictionBlock {
  readonly stage = signal<Stage>({ is: "open", problem: "" });
  readonly draft = signal("");
  /** The explanations of all choices are shown, instead of those of the chosen and the right one. */
  readonly explained = signal(false);
  readonly choices: readonly HTMLElement[];
  /** The words of each choice before any translation. A stored prediction has them. */
  private readonly answers: readonly string[];
  readonly right: number;
  /** The block to run; undefined where the text goes on. */
  private readonly step: Step | undefined;
  /** What the text says behind the question; null if that is nothing. */
  private readonly told: HTMLDetailsElement | null;
  /** The learner has selected Predict again, so its step's starting state is restored without a question. */
  private repeated = false;

  constructor(
    private readonly callout: HTMLElement,
    readonly id: string,
    private readonly steps: Steps,
  ) {
    this.choices = [...callout.querySelectorAll<HTMLElement>(".choices > li")];
    this.right = this.choices.findIndex((item) => "right" in item.dataset);
    this.choices.forEach((item, i) => choosable(item, id, i));
    this.answers = this.choices.map(wordsOf);
    this.step = "runs" in callout.dataset ? steps.find(callout.nextElementSibling) : undefined;
    this.told = answerBehind(this.step?.figure ?? callout);
    this.bindSkipping();
    callout.removeAttribute("role");
    callout.tabIndex = -1;
    const list = callout.querySelector(".choices");
    list?.setAttribute("role", "radiogroup");
    list?.setAttribute("aria-label", strings.predictAnswer);
    const kept = readProgress().predictions[id];
    const choice = indexOfStored(kept?.answer ?? "", this.answers);
    // The question may have been given choices, or other ones, since it was answered.
    if (kept !== undefined && (choice >= 0 || this.choices.length === 0)) {
      const outcome = choice < 0 ? kept.outcome : choice === this.right ? "yes" : "no";
      this.stage.value = { is: "compared", answer: kept.answer, choice, output: null, outcome };
    }
    const place = element("div", "predict-answer");
    callout.append(place);
    render(<PredictView block={this} />, place);
    this.explained.subscribe(() => this.showChoices(this.stage.value));
    this.stage.subscribe((stage) => {
      this.showChoices(stage);
      if (stage.is === "compared") {
        this.readOn();
      }
    });
    this.step?.figure.addEventListener("click", ({ target }) => this.submitWith(target), { capture: true });
    this.step?.result.subscribe((result) => result !== null && this.hear(result));
  }

  get runs(): boolean {
    return this.step !== undefined;
  }

  /** Says what its block is doing, or waiting for, after the answer has been submitted. */
  get status(): string {
    switch (this.step?.notice.value?.is) {
      case "question":
        return stepText.chooseBelow;
      case "waiting":
        return blockText.states.queued;
      default:
        return strings.predictRunning;
    }
  }

  /** Whether a choice has an explanation that is not shown. */
  get hasMore(): boolean {
    return !this.explained.value && this.callout.querySelector(".choice-why[hidden]") !== null;
  }

  commit(): void {
    const choice = this.choices.findIndex((item) => item.querySelector("input")?.checked === true);
    const chosen = this.choices.length > 0;
    const answer = chosen ? (this.answers[choice] ?? "") : this.draft.value.trim().slice(0, MAX_ANSWER_CHARS);
    if (answer === "") {
      this.stage.value = { is: "open", problem: chosen ? stepText.chooseFirst : strings.predictMissing };
      return;
    }
    this.holdFocus();
    this.stage.value = { is: "running", answer, choice };
    if (this.step === undefined) {
      this.hear("as stated");
    } else {
      void this.steps.run(this.step, this.repeated ? "restore" : undefined);
    }
  }

  /** The block's own Run button also submits an answer that has been selected or written. */
  private submitWith(clicked: EventTarget | null): void {
    const answered = this.draft.value.trim() !== "" || this.callout.querySelector("input:checked") !== null;
    if (answered && this.stage.value.is === "open" && clicked instanceof Element && clicked.matches(".run-button")) {
      this.commit();
    }
  }

  /** Takes the result of a run of the block, whichever button started it. */
  private hear(result: Result): void {
    const stage = this.stage.value;
    if (stage.is === "open" && result !== "canceled") {
      this.readOn(); // it was run without a prediction
    }
    if (stage.is === "open" || stage.is === "compared") {
      return;
    }
    const { answer, choice } = stage;
    if (result === "as stated") {
      this.mark(answer, choice);
    } else if (result === "otherwise") {
      this.stage.value = { is: "unmarked", answer, choice };
    } else if (stage.is === "running") {
      this.stage.value = { is: "open", problem: result === "interrupted" ? strings.predictStopped : "" };
    }
  }

  private mark(answer: string, choice: number): void {
    const outcome: Outcome = choice < 0 ? null : choice === this.right ? "yes" : "no";
    if (outcome !== null) {
      recordAnswer(this.id, outcome === "yes", choice);
    }
    keepPrediction(this.id, { answer, outcome });
    // A phone cannot show the result and the output under the block together, so the output moves to the result.
    const inPlace = this.step?.figure.querySelector(".run-output") ?? null;
    const isWatched = isInView(this.callout) || (inPlace !== null && isInView(inPlace.parentElement ?? inPlace));
    inPlace?.classList.add("is-moved");
    this.stage.value = { is: "compared", answer, choice, output: this.step?.output ?? null, outcome };
    // The explanations can push the result out of view. A reader who has scrolled away is not moved.
    if (isWatched) {
      requestAnimationFrame(() => this.callout.querySelector(".compare")?.scrollIntoView({ block: "nearest" }));
    }
  }

  judge(outcome: Outcome): void {
    const stage = this.stage.value;
    if (stage.is === "compared") {
      this.holdFocus();
      keepPrediction(this.id, { answer: stage.answer, outcome });
      this.stage.value = { ...stage, outcome };
    }
  }

  explain(): void {
    this.holdFocus();
    this.explained.value = true;
  }

  again(): void {
    this.holdFocus();
    this.draft.value = "";
    this.explained.value = false;
    for (const input of this.callout.querySelectorAll("input")) {
      input.checked = false;
    }
    this.told?.removeAttribute("open");
    this.stage.value = { is: "open", problem: "" };
    this.repeated = true;
    if (this.step !== undefined) {
      this.steps.prepare(this.step);
    }
  }

  /** Keeps the focus at the question, because the control that has it is about to be removed. */
  private holdFocus(): void {
    this.callout.focus({ preventScroll: true });
  }

  /** Whoever asks for the answer reads on. */
  private bindSkipping(): void {
    const { told } = this;
    if (told === null) {
      return;
    }
    const summary = told.querySelector("summary");
    summary?.replaceChildren(strings.predictSkip);
    summary?.addEventListener("click", (event) => {
      event.preventDefault();
      this.readOn();
      focusContent(told); // for the line that was clicked is gone
    });
  }

  private readOn(): void {
    this.told?.setAttribute("open", "");
  }

  /** Once committed, a choice stays; once compared, the right one shows. */
  private showChoices(stage: Stage): void {
    this.choices.forEach((item, i) => {
      const input = item.querySelector("input");
      if (input !== null) {
        input.disabled = stage.is !== "open";
        input.checked = stage.is === "open" ? input.checked : stage.choice === i;
      }
      item.classList.toggle("is-right", stage.is === "compared" && i === this.right);
      item.classList.toggle("is-wrong", stage.is === "compared" && i === stage.choice && i !== this.right);
      const explained = stage.is === "compared" && (this.explained.peek() || i === this.right || i === stage.choice);
      item.querySelector(".choice-why")?.toggleAttribute("hidden", !explained);
    });
  }
}

function isInView(part: Element): boolean {
  const { top, bottom } = part.getBoundingClientRect();
  return top < innerHeight && bottom > 0;
}

function wordsOf(choice: HTMLElement | undefined): string {
  return choice?.querySelector(".choice-label")?.textContent?.trim() ?? "";
}

/** answerBehind is the folded part that follows an element. */
function answerBehind(element: HTMLElement): HTMLDetailsElement | null {
  const next = element.nextElementSibling;
  if (!(next instanceof HTMLDetailsElement) || !next.classList.contains("answer")) {
    return null;
  }
  next.classList.add("is-bound");
  return next;
}

/** Focuses the start of an open part. A `tabindex` on `<details>` itself would make Tab skip all of its content. */
function focusContent(details: HTMLDetailsElement): void {
  const first = details.querySelector<HTMLElement>(":scope > summary + *");
  if (first instanceof HTMLDetailsElement) {
    first.querySelector("summary")?.focus();
  } else if (first !== null) {
    first.setAttribute("tabindex", first.getAttribute("tabindex") ?? "-1");
    first.focus();
  }
}

/** choosable puts a radio button in front of what a choice says. */
function choosable(item: HTMLElement, group: string, i: number): void {
  const label = element("label", "choice-label");
  const input = element("input", "");
  input.type = "radio";
  input.name = group;
  input.value = String(i);
  const words = element("span", "");
  item.setAttribute("role", "none");
  const why = item.querySelector(".choice-why");
  words.append(...[...item.childNodes].filter((node) => node !== why));
  label.append(input, words);
  item.prepend(label);
}

function PredictView({ block }: { block: PredictionBlock }) {
  const stage = block.stage.value;
  switch (stage.is) {
    case "open":
      return <Open block={block} problem={stage.problem} />;
    case "running":
      return (
        <div class="compare" role="status">
          <Said answer={stage.answer} hidden={block.choices.length > 0} />
          <p class="compare-wait">{block.status}</p>
        </div>
      );
    case "unmarked":
      return (
        <div class="compare" role="status">
          <Said answer={stage.answer} hidden={block.choices.length > 0} />
          <p class="compare-wait">{stepText.notMarked}</p>
        </div>
      );
    case "compared":
      return <Compared block={block} stage={stage} />;
  }
}

function Open({ block, problem }: { block: PredictionBlock; problem: string }) {
  const name = `predict-${block.id}`;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        block.commit();
      }}
    >
      {block.choices.length > 0 ? null : (
        <>
          <label for={name} class="predict-label">
            {strings.predictAnswer}
          </label>
          <textarea
            id={name}
            rows={2}
            maxLength={MAX_ANSWER_CHARS}
            placeholder={strings.predictPlaceholder}
            value={block.draft.value}
            onInput={(event) => (block.draft.value = event.currentTarget.value)}
            onKeyDown={(event) => {
              if (event.key === "Enter" && !event.shiftKey) {
                event.preventDefault();
                block.commit();
              }
            }}
          />
        </>
      )}
      <div class="button-row">
        <button type="submit" class="button is-small is-main">
          {block.runs ? strings.predictCommitRun : strings.predictCommit}
        </button>
        <span class="predict-missing" role="alert">
          {problem}
        </span>
      </div>
    </form>
  );
}

function Said({ answer, hidden }: { answer: string; hidden: boolean }) {
  return hidden ? null : (
    <dl>
      <dt>{strings.predictYours}</dt>
      <dd>{answer}</dd>
    </dl>
  );
}

function Compared({ block, stage }: { block: PredictionBlock; stage: Extract<Stage, { is: "compared" }> }) {
  const chosen = block.choices.length > 0;
  return (
    <div class="compare" role="status">
      <Said answer={stage.answer} hidden={chosen} />
      {stage.output === null ? null : <Happened output={stage.output} />}
      {chosen ? (
        <>
          <ResultLine right={stage.outcome === "yes"} />
          {stage.outcome !== "yes" && (
            <p class="visually-hidden">{questionText.rightAnswer(wordsOf(block.choices[block.right]))}</p>
          )}
        </>
      ) : (
        <Judgement block={block} outcome={stage.outcome} />
      )}
      <div class="button-row">
        <button type="button" class="text-button" onClick={() => block.again()}>
          {strings.predictAgain}
        </button>
        {block.hasMore && (
          <button type="button" class="text-button" onClick={() => block.explain()}>
            {stepText.otherChoices}
          </button>
        )}
      </div>
    </div>
  );
}

function Happened({ output }: { output: string }) {
  const text = lastLines(output, SHOWN_LINES);
  return (
    <dl class={hasTable(text) ? "has-table" : undefined}>
      <dt>{strings.predictHappened}</dt>
      <dd>
        {text === "" ? <p>{strings.predictSilent}</p> : <pre tabIndex={0} dir="ltr"><FoldedOutput output={text} /></pre>}
      </dd>
    </dl>
  );
}

/** A free answer is judged by the one who gave it. */
function Judgement({ block, outcome }: { block: PredictionBlock; outcome: Outcome }) {
  if (outcome !== null) {
    return <p class={`compare-outcome is-${outcome}`}>{strings.predictKept[outcome]}</p>;
  }
  return (
    <div class="judge" role="group" aria-label={strings.predictJudge}>
      <span>{block.runs ? strings.predictJudge : `${strings.predictReadOn} ${strings.predictJudge}`}</span>
      {(["yes", "partly", "no"] as const).map((one) => (
        <button type="button" class="button is-small" key={one} onClick={() => block.judge(one)}>
          {strings.predictVerdicts[one]}
        </button>
      ))}
    </div>
  );
}
