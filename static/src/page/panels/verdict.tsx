/** The card of a passed exercise: how well it went, and the one next step. */

import type { Verdict } from "../../core/state.ts";
import { listUrl, nextItem, pageOf, queueStatus } from "../class/status.ts";
import { trackPosition } from "../course/trackpage.ts";
import type { ExerciseProgress } from "../progress.ts";
import { at } from "../site.ts";
import { strings } from "../strings.ts";
import { showInText, showTab } from "../tabs.ts";
import type { Checklist } from "./checklist.ts";
import { Reigns } from "./reigns.tsx";

export function Moment({ list, verdict }: { list: Checklist; verdict: Verdict }) {
  const shared = list.keeper.received.value !== null;
  const next = shared ? null : nextOf(list);
  const place = queueStatus(list.exercise.id);
  return (
    <section class="moment verdict is-passed" aria-labelledby="checklist-title">
      <div class="moment-word">
        <h2 id="checklist-title">{strings.verdictPassed}</h2>
        <div class="button-row">
          {list.exercise.kind !== "program" && (
            <button type="button" class="button is-small" onClick={() => void list.start()}>
              {shared ? strings.restartExercise : strings.tryAgain}
            </button>
          )}
          <button type="button" class="link-button" onClick={showExplanation}>
            {strings.whyItHeld}
          </button>
        </div>
        {verdict.points < verdict.of && <p>{strings.verdictDeducted(strings.verdictPoints(verdict))}</p>}
        {shared && <p>{strings.sharedResult}</p>}
        {!shared && isBest(verdict, list.before) && <p>{strings.newBest}</p>}
        {list.workshop && <p role="status">{list.serverResult}</p>}
      </div>
      <div class="moment-run">
        <Score list={list} verdict={verdict} />
        <Reigns reigns={list.lab.chronicle.reigns} end={verdict.at} />
      </div>
      {list.workshop && place !== "" && <p class="moment-queue">{`${place} ${strings.queueNoWait}`}</p>}
      {next !== null && (
        <div class="next">
          <div>
            <p>{next.kind}</p>
            {next.title !== "" && <h3>{next.title}</h3>}
          </div>
          <a class="button is-main" href={next.url} title={next.title}>
            {next.label}
          </a>
        </div>
      )}
    </section>
  );
}

function showExplanation(): void {
  const explanation = document.getElementById("why-it-works") ?? document.getElementById("goals");
  showTab("text");
  showInText(explanation, "auto");
  explanation?.focus({ preventScroll: true });
}

interface Next {
  readonly title: string;
  /** What the title names, and how long it takes. It has its own line, because a title can contain a colon. */
  readonly kind?: string;
  readonly label: string;
  readonly url: string;
}

/** Follows the workshop, or else the track, or else the course. An embedded exercise leads nowhere. */
function nextOf({ workshop, exercise, config, progress }: Checklist): Next | null {
  if (config.task?.shownBy === undefined) {
    return null;
  }
  if (workshop !== null) {
    const item = nextItem(exercise.id);
    if (item === undefined) {
      return { title: "", label: strings.backToList, url: at(listUrl()) };
    }
    // The server begins these titles with their kind.
    const title = item.kind === "exercise" ? item.title : item.title.replace(/^(Lesson|Exam): /, "");
    return { title, kind: strings.nextKinds[item.kind], label: strings.begin, url: at(pageOf(item)) };
  }
  const open = config.task.onward?.find((step) => !progress.value.exercises[step.exercise ?? ""]?.passed);
  const position = trackPosition(config);
  const step = position?.next ?? open;
  if (step === undefined) {
    return { title: strings.allDone, label: strings.openLab, url: at("/lab/") };
  }
  const link = { label: strings.begin, url: step.url };
  if (position?.nextModule !== undefined) {
    return { ...link, title: position.nextModule.title, kind: strings.nextKinds.module };
  }
  if (step.minutes === undefined) {
    return { ...link, title: step.title }; // the track's finish page
  }
  const kind = strings.nextKinds[step.exercise === undefined ? "lesson" : "exercise"];
  return { ...link, title: step.title, kind: `${kind} · ${strings.minutes(step.minutes)}` };
}

/** The first pass is no record; there was none to beat. */
function isBest(verdict: Verdict, before: ExerciseProgress | undefined): boolean {
  return before !== undefined && before.passed && (verdict.seconds < before.bestSeconds || verdict.commands < before.bestCommands);
}

/** This attempt, beside par where there is one. */
function Score({ list, verdict }: { list: Checklist; verdict: Verdict }) {
  const { par } = list.exercise;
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
