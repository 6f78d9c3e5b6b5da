/** What sets two tested layouts apart. */

import type { Report, Row } from "../../core/layout/types.ts";
import { text } from "../strings/layout.ts";
import { extremes } from "./lines.ts";

const KINDS = ["member", "site", "link", "maintenance"] as const;

/** Compares two complete reports: first the failures that they survive, and then what that costs. */
export function contrast(a: Report, b: Report): string[] {
  const [worksA, worksB] = [a, b].map((report) => report.healthy?.writable === true);
  if (!worksA || !worksB) {
    return [worksA || worksB ? text.onlyOneWorks(worksA ? "A" : "B") : text.neitherWorks];
  }
  const [latencyA, latencyB] = [a, b].map(latencyOf);
  const [pauseA = 0, pauseB = 0] = [a, b].map(longestPause);
  return [
    survival(a, b),
    ...siteDifferences(a, b),
    text.latencies(latencyA ?? "", latencyB ?? ""),
    ...(pauseA > 0 && pauseB > 0 ? [text.pauses(pauseA, pauseB)] : []),
    text.sizes(a.members.length, b.members.length),
  ];
}

function survival(a: Report, b: Report): string {
  // A layout with one site has no links, so it can neither win nor lose there.
  const kinds = KINDS.filter((kind) => kind !== "link" || [a, b].every((report) => rowsOf(report, kind).length > 0));
  const onlyIn = (winner: Report, loser: Report) =>
    kinds.filter((kind) => survives(winner, kind) && !survives(loser, kind));
  const leads = Object.entries({ A: onlyIn(a, b), B: onlyIn(b, a) }).filter(([, won]) => won.length > 0);
  if (leads.length > 0) {
    return leads.map(([letter, won]) => text.onlyOneSurvives(letter, won)).join(" ");
  }
  const shared = kinds.filter((kind) => survives(a, kind));
  return text.bothSurvive(
    shared,
    kinds.filter((kind) => !shared.includes(kind)),
  );
}

/** Names the sites that matter to only one layout, if each has some site that it cannot lose. */
function siteDifferences(a: Report, b: Report): string[] {
  if (survives(a, "site") || survives(b, "site")) {
    return [];
  }
  const onlyIn = (winner: Report, loser: Report): string[] =>
    rowsOf(winner, "site")
      .filter(({ failure, writable }) => writable && loser.rows.some((row) => row.failure === failure && !row.writable))
      .map(({ failure }) => failure);
  return Object.entries({ A: onlyIn(a, b), B: onlyIn(b, a) })
    .filter(([, sites]) => sites.length > 0)
    .map(([letter, sites]) => text.onlyOneSurvivesSites(letter, sites));
}

function rowsOf({ rows }: Report, kind: Row["kind"]): Row[] {
  return rows.filter((row) => row.kind === kind);
}

function survives(report: Report, kind: Row["kind"]): boolean {
  const rows = rowsOf(report, kind);
  return rows.length > 0 && rows.every((row) => row.writable);
}

function latencyOf({ healthy }: Report): string {
  const [fastest = 0, slowest = 0] = healthy === undefined ? [] : extremes(healthy, "after");
  return text.range(fastest, slowest);
}

function longestPause({ rows }: Report): number {
  return Math.max(0, ...rows.map((row) => row.pause?.longestMs ?? 0));
}
