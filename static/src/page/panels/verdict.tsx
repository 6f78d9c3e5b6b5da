/** What came of an exercise: the moment when it is passed, and the card for every other end. */

import type { Verdict } from "../../core/state.ts";
import { PASSING_SEEDS } from "../../core/runbook.ts";
import { workStatus } from "../class/outbox.ts";
import { listUrl, nextItem } from "../class/status.ts";
import type { ExerciseConfig } from "../config.ts";
import type { ExerciseProgress } from "../progress.ts";
import { at } from "../site.ts";
import { strings } from "../strings.ts";
import type { Checklist } from "./checklist.ts";
import { Reigns } from "./reigns.tsx";

/** Moment says that it is done, how well, what the run looked like, and what comes next. */
export function Moment({ list, verdict }: { list: Checklist; verdict: Verdict }) {
  const next = nextOf(list);
  return (
    <section class="moment verdict is-passed" aria-labelledby="checklist-title">
      <div class="moment-word">
        <h2 id="checklist-title">{strings.verdictPassed}</h2>
        <div class="button-row">
          <button type="button" class="button is-small" onClick={() => void list.start()}>
            {strings.tryAgain}
          </button>
          <button
            type="button"
            class="link-button"
            onClick={() => {
              list.moment.value = false;
              list.open.value = true;
            }}
          >
            {strings.whyItHeld}
          </button>
        </div>
        {isBest(verdict, list.before) && <p>{strings.newBest}</p>}
        {list.workshop && <p role="status">{workStatus(list.exercise.value.id)}</p>}
      </div>
      <div class="moment-run">
        <Score list={list} verdict={verdict} />
        <Reigns reigns={list.lab.chronicle.reigns} end={verdict.at} />
      </div>
      <div class="next">
        <div>
          {next.title !== "" && <h3>{next.title}</h3>}
          <p>{next.facts}</p>
        </div>
        <NextLink list={list} next={next} label={next.label} style="button is-main" />
      </div>
    </section>
  );
}

/** The way on from a passed exercise, where there is no room to name it. */
export function NextButton({ list }: { list: Checklist }) {
  const next = nextOf(list);
  const label = next.label === strings.begin ? strings.next : next.label;
  return <NextLink list={list} next={next} label={label} style="button is-small is-main" />;
}

interface Next {
  readonly title: string;
  readonly facts: string;
  readonly label: string;
  /** An exercise of this page, or the address of another page. */
  readonly target: ExerciseConfig | string;
}

/** Returns the workshop's next item. Otherwise another exercise of the page, the next lesson, or the sandbox. */
function nextOf(list: Checklist): Next {
  if (list.workshop) {
    const item = nextItem(list.exercise.value.id);
    const target = list.exercises.find(({ id }) => id === item?.key) ?? at(item?.url ?? listUrl());
    const title = item ? strings.nextLesson(item.title) : "";
    return { title, facts: "", label: item ? strings.begin : strings.backToList, target };
  }
  const step = list.next ?? list.route.next;
  if (step === null) {
    return { title: strings.allDone, facts: "", label: strings.openLab, target: at("/lab/") };
  }
  const par = list.next?.par?.commands;
  const facts = [step.minutes && strings.minutes(step.minutes), par && strings.par(par, 0)].filter(Boolean).join(" · ");
  const title = strings.nextLesson(step.title ?? list.next?.id ?? "");
  return { title, facts, label: strings.begin, target: list.next ?? list.route.next?.url ?? "" };
}

function NextLink({ list, next, label, style }: { list: Checklist; next: Next; label: string; style: string }) {
  const { target, title } = next;
  return typeof target === "string" ? (
    <a class={style} href={target} title={title}>
      {label}
    </a>
  ) : (
    <button type="button" class={style} title={title} onClick={() => void list.start(target)}>
      {label}
    </button>
  );
}

export function VerdictCard({ list, verdict }: { list: Checklist; verdict: Verdict }) {
  const { passed, revealed } = verdict;
  const kind = revealed ? "is-shown" : passed ? "is-passed" : "is-failed";
  const { kind: exercise, id } = list.exercise.value;
  return (
    <div class={`verdict ${kind}`} role="status">
      <p class="verdict-title">{revealed ? strings.verdictShown : passed ? strings.verdictPassed : strings.verdictFailed}</p>
      {revealed ? <p>{strings.revealedNote}</p> : <p class="figure">{strings.verdictPoints(verdict)}</p>}
      {passed && !revealed && exercise === "runbook" ? <p>{strings.runbookOnce(PASSING_SEEDS)}</p> : null}
      {passed || revealed ? <Explanation id={id} /> : null}
    </div>
  );
}

/** The first pass is no record; there was none to beat. */
function isBest(verdict: Verdict, before: ExerciseProgress | undefined): boolean {
  return before !== undefined && before.passed && (verdict.seconds < before.bestSeconds || verdict.commands < before.bestCommands);
}

/** This attempt, beside par where there is one. */
function Score({ list, verdict }: { list: Checklist; verdict: Verdict }) {
  const { par } = list.exercise.value;
  const { parRow, secondsText } = strings;
  const rows = [
    { name: parRow.unavailable, now: verdict.unavailableMs / 1000, par: par?.unavailableMs === undefined ? undefined : par.unavailableMs / 1000, text: secondsText },
    { name: parRow.commands, now: verdict.commands, par: par?.commands, text: String },
    { name: parRow.seconds, now: verdict.seconds, par: undefined, text: secondsText },
  ];
  return (
    <dl class="score figure">
      {rows.map((row) => (
        <div key={row.name}>
          <dt>{row.name}</dt>
          <dd class={row.par !== undefined && row.now <= row.par ? "is-good" : ""}>
            {row.text(row.now)} {row.par === undefined ? null : <small>{strings.parShort(row.text(row.par))}</small>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Why it went as it did: for those who have solved it, or seen it solved. */
function Explanation({ id }: { id: string }) {
  const template = document.querySelector<HTMLTemplateElement>(`template[data-explain="${CSS.escape(id)}"]`);
  return template === null ? null : <div class="verdict-why" ref={(place) => place?.replaceChildren(template.content.cloneNode(true))} />;
}
