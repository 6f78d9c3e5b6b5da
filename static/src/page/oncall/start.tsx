/** The start screen: difficulty, incident number and history. */

import { useEffect, useMemo } from "preact/hooks";
import { formatBegan } from "../runs/list.tsx";
import { readProgress } from "../storage.ts";
import { text } from "../strings/oncallpage.ts";
import { strings } from "../strings.ts";
import { historyOf } from "./history.ts";
import { exerciseId, LEVELS } from "./numbers.ts";
import { Problem, Table } from "./parts.tsx";
import { hasEnded, linkTo, type Shift } from "./shift.ts";

const HISTORY_ROWS = 20;

export function StartScreen({ shift }: { shift: Shift }) {
  const busy = shift.busy.value;
  const practice = shift.workshop === null;
  return (
    <>
      {practice ? <Difficulty shift={shift} /> : <p>{text.assignedNote(text.levels[shift.level.value])}</p>}
      <div class="incident-start">
        <button type="button" class="button is-main" disabled={busy} onClick={() => shift.pageMe()}>
          {text.pageMe}
        </button>
        {practice && <NumberForm shift={shift} />}
      </div>
      <p class="incident-note" role="status">
        {busy ? text.loading : practice && text.numberNote}
      </p>
      <Problem message={shift.problem.value} />
      {practice && <History shift={shift} />}
      {practice && <SavedIncidents shift={shift} />}
    </>
  );
}

function Difficulty({ shift }: { shift: Shift }) {
  const chosen = shift.level.value;
  useEffect(() => {
    shift.catalog.variants(chosen).catch(() => undefined); // a prefetch; "Page me" retries and reports errors
  }, [chosen]);
  return (
    <fieldset class="incident-levels">
      <legend>{text.difficulty}</legend>
      {LEVELS.map((level) => {
        const minutes = shift.config.exercises.find(({ id }) => id === exerciseId(level))?.minutes;
        return minutes === undefined ? null : (
          <label class="choice-label" key={level}>
            <input type="radio" name="level" checked={level === chosen} onChange={() => (shift.level.value = level)} />
            <strong>{text.levels[level]}</strong> <span>{text.levelNotes[level]}</span>{" "}
            <small class="figure">{strings.minutes(minutes)}</small>
          </label>
        );
      })}
    </fieldset>
  );
}

function NumberForm({ shift }: { shift: Shift }) {
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void shift.open(String(new FormData(event.currentTarget).get("number")));
      }}
    >
      <label>
        {text.number} <input name="number" class="figure" inputMode="numeric" autocomplete="off" size={10} required />
      </label>
      <button type="submit" class="button" disabled={shift.busy.value}>
        {text.open}
      </button>
    </form>
  );
}

function History({ shift }: { shift: Shift }) {
  const entries = historyOf(readProgress()).slice(0, HISTORY_ROWS);
  const titleOf = (cause: string) => shift.config.causes?.find(({ id }) => id === cause)?.title ?? cause;
  const rows = entries.map(({ number, causes, rating }) => [
    <a key="number" href={linkTo(number)}>
      {number}
    </a>,
    causes.map(titleOf).join("; "),
    <span key="rating" class={`rating is-${rating}`}>
      {text.ratings[rating]}
    </span>,
  ]);
  return (
    <section>
      <h2>{text.history}</h2>
      <p class="incident-note">
        {rows.length === 0 && text.historyEmpty} {text.historyNote}
      </p>
      {rows.length > 0 && <Table rows={[text.historyColumns, ...rows]} />}
    </section>
  );
}

function SavedIncidents({ shift }: { shift: Shift }) {
  const saved = useMemo(() => shift.saved, [shift]);
  return saved.length === 0 ? null : (
    <section>
      <h2>{strings.runs}</h2>
      <ul>
        {saved.map((found) => {
          const { run } = found.kept;
          return (
            <li key={found.name}>
              <button type="button" class="link-button" onClick={() => shift.resume(found)}>
                {(hasEnded(found) ? text.lastDebrief : text.continueIncident)(run.recording.seed)}
              </button>{" "}
              <small class="figure">{formatBegan(run)}</small>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
