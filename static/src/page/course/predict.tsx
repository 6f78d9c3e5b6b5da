/**
 * Predict, then run: the learner commits to an answer, the block behind the
 * question runs in the terminal, and what was said stands beside what
 * happened. What the text says of it is folded until then, or until the
 * learner skips the question. Without this script the question is text, the
 * block has its Run button, and the answer opens by itself.
 */

import { render } from "preact";
import { signal } from "@preact/signals";
import type { Outcome } from "../progress.ts";
import { keepPrediction, readProgress } from "../storage.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";
import type { Ran } from "./runner.ts";

/** Of what a block has printed, the last so many lines stand beside the prediction. */
const SHOWN_LINES = 14;
const MAX_ANSWER_CHARS = 400;

type RunBlock = (text: string, figure: HTMLElement) => Promise<Ran>;

type Stage =
  | { readonly is: "open"; readonly problem: string }
  | { readonly is: "running"; readonly answer: string; readonly choice: number }
  /** ran is null where nothing was to run, where it was run on an earlier visit, or where the block shows its output. */
  | { readonly is: "compared"; readonly answer: string; readonly choice: number; readonly ran: Ran | null; readonly outcome: Outcome };

/** bindPredictions makes every question of a lesson ask; run types a block into the terminal. */
export function bindPredictions(lesson: string, run: RunBlock): void {
  for (const callout of document.querySelectorAll<HTMLElement>("[data-predict]")) {
    new PredictionBlock(callout, `${lesson}.${callout.dataset["predict"] ?? ""}`, run);
  }
}

class PredictionBlock {
  readonly stage = signal<Stage>({ is: "open", problem: "" });
  readonly draft = signal("");
  readonly choices: readonly HTMLElement[];
  readonly right: number;
  /** The block to run; null where the text goes on. */
  private readonly block: HTMLElement | null;
  /** What the text says behind the question; null if that is nothing. */
  private readonly told: HTMLDetailsElement | null;

  constructor(
    callout: HTMLElement,
    readonly id: string,
    private readonly run: RunBlock,
  ) {
    this.choices = [...callout.querySelectorAll<HTMLElement>(".choices > li")];
    this.right = this.choices.findIndex((item) => "right" in item.dataset);
    this.choices.forEach((item, i) => choosable(item, id, i));
    const next = callout.nextElementSibling;
    this.block = "runs" in callout.dataset && next instanceof HTMLElement && "run" in next.dataset ? next : null;
    this.told = answerBehind(this.block ?? callout);
    this.bindSkipping();
    callout.removeAttribute("role");
    const list = callout.querySelector(".choices");
    list?.setAttribute("role", "radiogroup");
    list?.setAttribute("aria-label", strings.predictAnswer);
    const kept = readProgress().predictions[id];
    if (kept !== undefined) {
      const choice = this.choices.findIndex((item) => item.textContent?.trim() === kept.answer);
      this.stage.value = { is: "compared", answer: kept.answer, choice, ran: null, outcome: kept.outcome };
    }
    const place = element("div", "predict-answer");
    callout.append(place);
    render(<PredictView block={this} />, place);
    this.stage.subscribe((stage) => {
      this.showChoices(stage);
      if (stage.is === "compared") {
        this.readOn();
      }
    });
  }

  get runs(): boolean {
    return this.block !== null;
  }

  async commit(): Promise<void> {
    const choice = this.choices.findIndex((item) => item.querySelector("input")?.checked === true);
    const answer = this.choices.length > 0 ? (this.choices[choice]?.textContent?.trim() ?? "") : this.draft.value.trim().slice(0, MAX_ANSWER_CHARS);
    if (answer === "") {
      this.stage.value = { is: "open", problem: strings.predictMissing };
      return;
    }
    this.stage.value = { is: "running", answer, choice };
    const ran = await this.runBlock();
    if (ran?.whole === false) {
      this.stage.value = { is: "open", problem: strings.predictStopped };
      return;
    }
    const outcome: Outcome = this.choices.length === 0 ? null : choice === this.right ? "yes" : "no";
    keepPrediction(this.id, { answer, outcome });
    const shownInPlace = this.block?.querySelector(".run-output") != null;
    this.stage.value = { is: "compared", answer, choice, ran: shownInPlace ? null : ran, outcome };
  }

  judge(outcome: Outcome): void {
    const stage = this.stage.value;
    if (stage.is === "compared") {
      keepPrediction(this.id, { answer: stage.answer, outcome });
      this.stage.value = { ...stage, outcome };
    }
  }

  again(): void {
    this.draft.value = "";
    this.choices.forEach((item) => item.querySelector("input")?.toggleAttribute("checked", false));
    this.told?.removeAttribute("open");
    this.stage.value = { is: "open", problem: "" };
  }

  /** Whoever asks for the answer, or runs the block without a guess, reads on. */
  private bindSkipping(): void {
    const summary = this.told?.querySelector("summary");
    summary?.replaceChildren(strings.predictSkip);
    summary?.addEventListener("click", (event) => {
      event.preventDefault();
      this.readOn();
      this.told?.focus(); // for the line that was clicked is gone
    });
    this.block?.addEventListener("click", ({ target }) => {
      if (target instanceof Element && target.closest(".run-button") !== null) {
        this.readOn();
      }
    });
  }

  private readOn(): void {
    this.told?.setAttribute("open", "");
  }

  private async runBlock(): Promise<Ran | null> {
    if (this.block === null) {
      return null;
    }
    this.block.classList.add("was-run");
    return this.run(this.block.querySelector("code")?.textContent ?? "", this.block);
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
    });
  }
}

/** answerBehind is the folded part that follows an element, made ready to take the focus. */
function answerBehind(element: HTMLElement): HTMLDetailsElement | null {
  const next = element.nextElementSibling;
  if (!(next instanceof HTMLDetailsElement) || !next.classList.contains("answer")) {
    return null;
  }
  next.classList.add("is-bound");
  next.tabIndex = -1;
  return next;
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
  words.append(...item.childNodes);
  label.append(input, words);
  item.append(label);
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
          <p class="compare-wait">{strings.predictRunning}</p>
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
        void block.commit();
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
                void block.commit();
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
      {stage.ran === null ? null : <Happened ran={stage.ran} />}
      {chosen ? (
        <p class={`compare-outcome is-${stage.outcome ?? "no"}`}>
          {stage.outcome === "yes" ? strings.predictRight : <>{strings.predictWrong} {block.choices[block.right]?.textContent?.trim()}</>}
        </p>
      ) : (
        <Judgement block={block} outcome={stage.outcome} />
      )}
      <button type="button" class="text-button" onClick={() => block.again()}>
        {strings.predictAgain}
      </button>
    </div>
  );
}

function Happened({ ran }: { ran: Ran }) {
  const lines = ran.output.trimEnd().split("\n");
  const text = lines.slice(-SHOWN_LINES).join("\n");
  return (
    <dl>
      <dt>{strings.predictHappened}</dt>
      <dd>
        {text === "" ? <p>{strings.predictSilent}</p> : <pre tabIndex={0} dir="ltr">{lines.length > SHOWN_LINES ? `…\n${text}` : text}</pre>}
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
