/** A runbook beside its task: the script, the seeds it is tried on, and on how many it holds. */

import { signal } from "@preact/signals";
import { h, render } from "preact";
import type { Recording } from "../../core/recording.ts";
import { type Outcome, PASSING_SEEDS, sum } from "../../core/runbook.ts";
import { labModule } from "../../worker/module.ts";
import { ScriptDraft } from "../class/drafts.ts";
import { scoped } from "../class/member.ts";
import { workStatus } from "../class/outbox.ts";
import type { ExerciseConfig, LabConfig } from "../config.ts";
import { withCode } from "../panels/code.tsx";
import { keepAttempt, read, write } from "../storage.ts";
import { limitText } from "../strings/limits.ts";
import { strings } from "../strings.ts";
import { afterPassing, trialsOf } from "./seeds.ts";
import { Trials } from "./trials.ts";

/** Offered numbers of seeds. */
const SEEDS = [10, 20, 50, 100] as const;
/** So many seeds on which it does not hold are told one by one. */
const SHOWN = 10;
const MAX_SCRIPT_CHARS = 20_000;

export interface RunbookActions {
  /** Resolves when the page is no longer downloading the lab, so that trials can use the stored copy. */
  labLoaded(): Promise<void>;
  /** Shows a run, at an instant in microseconds or at its end. */
  see(recording: Recording, at: number | null): void;
  /** Begins the exercise and types a script into it. */
  watch(exercise: ExerciseConfig, script: string): void;
  /** Progress has changed. */
  tried(): void;
}

class Runbook {
  readonly script = signal("");
  readonly seeds = signal<number>(PASSING_SEEDS);
  readonly outcomes = signal<readonly Outcome[]>([]);
  /** How many seeds are being tried; 0 while none are. */
  readonly trying = signal(0);
  readonly problem = signal("");
  /** The version that a draft from another device replaced. */
  readonly other = signal("");
  private readonly draft: ScriptDraft;

  constructor(
    readonly exercise: ExerciseConfig,
    private readonly lab: LabConfig["lab"],
    private readonly trials: Trials,
    readonly actions: RunbookActions,
  ) {
    this.script.value = read(scoped(`script.${exercise.id}`)) ?? "";
    this.draft = new ScriptDraft(exercise.id);
    this.other.value = read(scoped(`script.${exercise.id}.other`)) ?? "";
    void this.draft.load().then((text) => text !== "" && text !== this.script.value && this.replace(text));
  }

  swap(): void {
    this.replace(this.other.value);
    this.draft.edit(this.script.value);
  }

  private replace(text: string): void {
    this.other.value = this.script.value;
    write(scoped(`script.${this.exercise.id}.other`), this.other.value);
    this.show(text);
  }

  edit(text: string): void {
    const fits = text.length <= MAX_SCRIPT_CHARS;
    this.problem.value = fits ? "" : limitText.script(MAX_SCRIPT_CHARS);
    if (fits) {
      this.show(text);
      this.draft.edit(text);
    } else {
      this.script.value = text;
    }
  }

  private show(text: string): void {
    this.script.value = text;
    write(scoped(`script.${this.exercise.id}`), text);
  }

  async run(): Promise<void> {
    const of = this.seeds.value;
    this.outcomes.value = [];
    this.problem.value = "";
    this.trying.value = of;
    const script = this.script.value;
    try {
      const trials = await trialsOf(this.exercise, this.lab.sha256, script, of);
      const whole = await this.trials.run(trials, (outcome) => (this.outcomes.value = [...this.outcomes.value, outcome]));
      if (whole) {
        this.note(of, script);
      }
    } catch (error) {
      this.problem.value = strings.runbookFailed(error instanceof Error ? error.message : String(error));
    }
    this.trying.value = 0;
  }

  stop(): void {
    this.trials.stop();
    this.trying.value = 0;
  }

  private note(of: number, script: string): void {
    const { holds } = sum(this.outcomes.value);
    const commands = this.outcomes.value.map((outcome) => outcome.commands).sort((a, b) => a - b)[of >> 1] ?? 0;
    const passed = holds === of && of >= PASSING_SEEDS;
    keepAttempt(this.exercise.id, { passed, revealed: false, seconds: 0, commands });
    this.draft.submit(script, passed, holds);
    this.actions.tried();
  }
}

/** bindRunbooks fills the places that the page has for scripts. */
export function bindRunbooks({ exercises, lab, trials }: LabConfig, actions: RunbookActions): void {
  for (const place of document.querySelectorAll<HTMLElement>("[data-runbook]")) {
    const exercise = exercises.find(({ id }) => id === place.dataset["runbook"]);
    if (exercise !== undefined && trials !== undefined) {
      const runbook = new Runbook(exercise, lab, new Trials(trials, () => actions.labLoaded().then(() => labModule(lab))), actions);
      render(h(RunbookView, { runbook }), place);
    }
  }
}

function RunbookView({ runbook }: { runbook: Runbook }) {
  const { exercise, script, trying, seeds, problem } = runbook;
  const invalid = script.value.trim() === "" || script.value.length > MAX_SCRIPT_CHARS;
  const field = `script-${exercise.id}`;
  return (
    <div class="runbook">
      <label class="runbook-label" for={field}>
        {strings.runbookScript}
      </label>
      <textarea id={field} class="runbook-script" rows={10} spellcheck={false} autocomplete="off" placeholder={strings.runbookPlaceholder} value={script.value} onInput={(event) => runbook.edit(event.currentTarget.value)} />
      {runbook.other.value !== "" && (
        <p class="work-status">
          {strings.draftReplaced}{" "}
          <button type="button" class="text-button" onClick={() => runbook.swap()}>
            {strings.draftSwap}
          </button>
        </p>
      )}
      <div class="button-row runbook-row">
        {trying.value > 0 ? (
          <button type="button" class="button" onClick={() => runbook.stop()}>
            {strings.runbookStop}
          </button>
        ) : (
          <button type="button" class="button is-main" disabled={invalid} onClick={() => void runbook.run()}>
            {strings.runbookRun(seeds.value)}
          </button>
        )}
        <select aria-label={strings.runbookSeeds} disabled={trying.value > 0} value={String(seeds.value)} onChange={(event) => (seeds.value = Number(event.currentTarget.value))}>
          {SEEDS.map((n) => (
            <option key={n} value={String(n)}>
              {strings.runbookSeedCount(n)}
            </option>
          ))}
        </select>
        <button type="button" class="button is-quiet" disabled={invalid} onClick={() => runbook.actions.watch(exercise, script.value)}>
          {strings.runbookWatch}
        </button>
      </div>
      <p class="problem" role="alert">
        {problem.value}
      </p>
      <p class="work-status">{workStatus(exercise.id)}</p>
      <Outcomes runbook={runbook} />
    </div>
  );
}

function Outcomes({ runbook }: { runbook: Runbook }) {
  const outcomes = runbook.outcomes.value;
  const trying = runbook.trying.value;
  if (outcomes.length === 0 && trying === 0) {
    return null;
  }
  const bad = outcomes.filter(({ why }) => why !== null).sort((a, b) => a.seed - b.seed);
  const total = sum(outcomes, runbook.exercise.par);
  return (
    <div class="runbook-outcomes">
      {trying > 0 ? <progress max={trying} value={outcomes.length} aria-label={strings.runbookProgress(outcomes.length, trying)} /> : null}
      <p class={`runbook-holds${trying > 0 ? "" : bad.length === 0 ? " is-good" : " is-bad"}`} role="status">
        {trying > 0 ? strings.runbookProgress(outcomes.length, trying) : strings.runbookHolds(total.holds, total.of, bad[0]?.seed ?? 0)}
      </p>
      {trying === 0 && total.holds === total.of ? <p>{afterPassing(runbook.exercise.id, total.of)}</p> : null}
      {outcomes.length === 0 ? null : <p class="runbook-cost figure">{strings.runbookCost(total)}</p>}
      {bad.length === 0 ? null : (
        <ul class="runbook-bad">
          {bad.slice(0, SHOWN).map((outcome) => (
            <li key={outcome.seed}>
              <span class="figure">{strings.runbookSeed(outcome.seed)}</span> {outcome.why === null ? "" : withCode(strings.runbookWhy(outcome.why))}{" "}
              <button type="button" class="text-button" onClick={() => runbook.actions.see(outcome.recording, outcome.at)}>
                {strings.runbookSee}
              </button>
            </li>
          ))}
          {bad.length > SHOWN ? <li>{strings.runbookMoreBad(bad.length - SHOWN)}</li> : null}
        </ul>
      )}
    </div>
  );
}
