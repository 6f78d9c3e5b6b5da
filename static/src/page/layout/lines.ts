/** Joins the rows of one or two reports, for the chart and the table. */

import type { Outcome } from "../../core/layout/loop.ts";
import type { Report, Row } from "../../core/layout/types.ts";

/** A layout that has results. */
export interface Column {
  /** "A" or "B", or empty if the page has only one layout. */
  readonly letter: string;
  readonly outcome: Outcome;
}

/** `absent` means that the layout has no such member, site or link. */
export type Cell = Row | "pending" | "absent";

export interface Line {
  /** Null for the healthy cluster. */
  readonly failure: string | null;
  /** One for each column. */
  readonly cells: readonly Cell[];
}

/** The kinds of failure, in the order of a report. */
const KINDS = [/^member /, /^site \S+$/, /^link /, / maintenance /];

export function linesOf(columns: readonly Column[]): Line[] {
  const reports = columns.map(({ outcome }) => outcome.report);
  const named = reports.map((report) => new Map(report.failures.map((name) => [keyOf(report, name), name])));
  const kind = (key: string): number => KINDS.findIndex((pattern) => pattern.test(key));
  const keys = [...new Set(named.flatMap((names) => [...names.keys()]))].sort((a, b) => kind(a) - kind(b));
  const lineOf = (key: string): Line => {
    const names = named.map((of) => of.get(key));
    const cellOf = ({ rows }: Report, i: number): Cell =>
      names[i] === undefined ? "absent" : (rows.find((row) => row.failure === names[i]) ?? "pending");
    return { failure: reports.length > 1 ? key : (names[0] ?? key), cells: reports.map(cellOf) };
  };
  return [{ failure: null, cells: reports.map((report) => report.healthy ?? "pending") }, ...keys.map(lineOf)];
}

/** Two layouts number their members differently, so a member in maintenance is matched and named by its site. */
function keyOf({ members }: Report, failure: string): string {
  return failure.replace(
    / maintenance of (\S+)$/,
    (_, member) => ` maintenance in ${members.find(({ name }) => name === member)?.site}`,
  );
}

/** Returns the lowest and the highest latency over all sites and locations of the leader, or nothing without writes. */
export function extremes(row: Row, when: "before" | "after"): number[] {
  const all = row.latency.flatMap(({ [when]: latency }) => (latency ? [latency.minMs, latency.maxMs] : []));
  return all.length > 0 ? [Math.min(...all), Math.max(...all)] : [];
}
