/** The learner's finished incidents, and the choice of the next cause. */

import { isObject, type Progress } from "../progress.ts";

/** The relative probability of a cause, by how its latest incident went. */
const WEIGHTS = { good: 1, fair: 8, poor: 24 };
const UNSEEN_WEIGHT = 4;

export type Rating = keyof typeof WEIGHTS;

export interface Entry {
  readonly number: number;
  readonly causes: readonly string[];
  readonly rating: Rating;
}

const rowsOf = ({ incidents }: Progress) => (isObject(incidents) ? incidents : {});

/** Returns the valid entries, newest first. */
export function historyOf(progress: Progress): Entry[] {
  return incidentsOf(progress)
    .map(([, entry]) => entry)
    .reverse();
}

/** Returns the valid entries, oldest first, with the times at which they ended. A damaged time is NaN. */
export function incidentsOf(progress: Progress): [number, Entry][] {
  const rows = rowsOf(progress);
  return Object.keys(rows)
    .sort()
    .flatMap((time) => (isEntry(rows[time]) ? [[Date.parse(time), rows[time]] as [number, Entry]] : []));
}

function isEntry(row: unknown): row is Entry {
  const { number, causes, rating } = isObject(row) ? row : ({} as Record<string, unknown>);
  const named = Array.isArray(causes) && causes.every((id) => typeof id === "string");
  return named && Number.isInteger(number) && typeof rating === "string" && Object.hasOwn(WEIGHTS, rating);
}

/** Adds an entry. A repeated number does not count, because its debrief has already revealed the cause. */
export function withEntry(progress: Progress, entry: Entry, ended: Date): Progress {
  const repeated = historyOf(progress).some(({ number }) => number === entry.number);
  return repeated ? progress : { ...progress, incidents: { ...rowsOf(progress), [ended.toISOString()]: entry } };
}

/** Draws one of the keys (see pickVariant). It avoids the causes of the latest incident if it can. */
export function chooseKey(keys: readonly string[], history: readonly Entry[], random = Math.random): string {
  const weightOf = (id: string): number => {
    const latest = history.find(({ causes }) => causes.includes(id));
    return latest === undefined ? UNSEEN_WEIGHT : WEIGHTS[latest.rating];
  };
  const others = keys.filter((key) => !key.split("+").some((id) => history[0]?.causes.includes(id)));
  const tickets = [...new Set(others.length > 0 ? others : keys)].flatMap((key) =>
    Array<string>(Math.max(...key.split("+").map(weightOf))).fill(key),
  );
  return tickets[Math.floor(random() * tickets.length)] ?? "";
}
