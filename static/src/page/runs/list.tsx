/** The Runs list: every run that the learner has made on this page, with its time and result. */

import type { Lab } from "../lab.ts";
import { stopwatch, strings } from "../strings.ts";
import { countLines } from "./choose.ts";
import type { Keeper } from "./keeper.ts";
import type { Branch, Found, Received } from "./store.ts";

/** What the list needs of the page. */
export interface RunsHost {
  readonly lab: Lab;
  readonly keeper: Keeper;
  /** Shows a stored run. The current one stays in the list. */
  reopen(found: Found): void;
}

interface Row {
  readonly run: Branch;
  /** Null for the run that is shown and for its branches. */
  readonly found: Found | null;
  readonly received: Received | null;
}

const dateFormat = new Intl.DateTimeFormat(undefined, {
  month: "short",
  day: "numeric",
  hour: "numeric",
  minute: "2-digit",
});

/** The first release stored no time. */
export const formatBegan = ({ began }: Branch): string => (began ? dateFormat.format(began) : "");

/** Reports whether there is a run other than the one that is shown. */
export function hasOtherRuns({ lab, keeper }: RunsHost): boolean {
  return lab.runs.left.value.length > 0 || keeper.others.value.length > 0;
}

export function RunsList({ host }: { host: RunsHost }) {
  const { lab } = host;
  lab.watched(); // the current run's result changes with its events
  const rows = rowsOf(host);
  const keyOf = ({ found, run }: Row): string => `${found?.name ?? ""}/${run.id}`;
  const shown = `/${lab.runs.shown.value.id}`;
  const choose = (key: string): void => {
    const row = rows.find((one) => keyOf(one) === key);
    if (row?.found === null) {
      void lab.runs.switchTo(row.run.id);
    } else if (row !== undefined) {
      // Another tab may have continued it since the list was read.
      const found = host.keeper.list().find(({ name }) => name === row.found?.name) ?? row.found;
      host.reopen(showing(found, row.run.id));
    }
  };
  return (
    <label class="runs">
      <span>{strings.runs}</span>
      <select value={shown} onChange={(event) => choose(event.currentTarget.value)}>
        {!rows.some((row) => keyOf(row) === shown) && <option value={shown}>{strings.runNotListed}</option>}
        {rows.map((row, i) => (
          <option key={keyOf(row)} value={keyOf(row)}>
            {labelOf(row, i + 1)}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Returns the runs in the order in which they began, so that a new one does not renumber the others. */
function rowsOf({ lab, keeper }: RunsHost): Row[] {
  const recording = lab.archive.value === null ? lab.journal.recording() : null;
  const here = [...lab.runs.left.value, ...(recording === null ? [] : [lab.runs.branchOf(recording)])];
  const stored = keeper.others.value.flatMap((found): Row[] => {
    const { run, branches, received = null } = found.kept;
    return [...branches, run].map((one) => ({ run: one, found, received }));
  });
  const current = here.map((run): Row => ({ run, found: null, received: keeper.received.value }));
  return [...stored, ...current].sort((a, b) => byBeginning(a.run, b.run));
}

export function byBeginning(a: Branch, b: Branch): number {
  return (a.began ?? 0) - (b.began ?? 0) || a.id - b.id || byInputs(a, b);
}

/** Orders the runs that two tabs have continued from one, by the first input in which they differ. */
function byInputs({ recording: a }: Branch, { recording: b }: Branch): number {
  const at = a.inputs.findIndex(([tick], i) => tick !== b.inputs[i]?.[0]);
  return at < 0 ? a.inputs.length - b.inputs.length : (a.inputs[at]?.[0] ?? 0) - (b.inputs[at]?.[0] ?? 0);
}

function labelOf({ run, found, received }: Row, number: number): string {
  const lines = strings.runCommands(countLines(run.recording));
  // Earlier releases stored that a run had ended, but not how.
  const open = found?.kept.over && found.kept.run === run ? strings.runEnded : strings.runUnfinished(lines);
  const result = run.result && strings.runResults[run.result];
  const notes = [
    result ?? (run.recording.exercise === undefined ? lines : open),
    received && strings.runSources[received.from],
    formatBegan(run),
  ];
  return [strings.runName(number, run.from === 0 ? "" : stopwatch(run.from)), ...notes.filter(Boolean)].join(" · ");
}

/** Returns an entry with one of its branches as the run to show. */
export function showing({ name, kept }: Found, id: number): Found {
  const all = [...kept.branches, kept.run];
  const run = all.find((one) => one.id === id) ?? kept.run;
  const draft = run === kept.run ? kept.draft : "";
  return { name, kept: { ...kept, run, draft, branches: all.filter((other) => other !== run) } };
}
