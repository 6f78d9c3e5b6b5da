/** The JSON of tools.wasm, as far as the page reads it. Package internal/layout defines it. Times are milliseconds. */

import type { World } from "../recording.ts";

export interface Layout {
  readonly sites: readonly { readonly name: string; readonly members: number }[];
  /** A layout from the module lists every pair of different sites. */
  readonly roundTrips: readonly { readonly between: readonly [string, string]; readonly ms: number }[];
  readonly fsyncMs: number;
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly seeds: number;
}

export interface Preset {
  readonly id: string;
  readonly title: string;
  readonly layout: Layout;
}

/** Lines to type into a new simulation. Its result is the `measure` events that they cause. */
export interface Trial {
  readonly id: number;
  /** Names the trial's row. */
  readonly failure: string;
  readonly world: World;
  readonly seed: number;
  readonly lines: readonly string[];
}

/** A latency, over the sites in which the leader can be. */
export interface Latency {
  readonly minMs: number;
  readonly medianMs: number;
  readonly maxMs: number;
}

export interface Row {
  readonly failure: string;
  readonly kind: "none" | "member" | "site" | "link" | "maintenance";
  readonly writable: boolean;
  readonly writableFrom: readonly string[];
  /** Sites that could write in only some trials. */
  readonly dependsOnLeader: readonly string[];
  readonly pause?: { readonly medianMs: number; readonly longestMs: number };
  /** A figure is absent if the site could not write. */
  readonly latency: readonly { readonly site: string; readonly before?: Latency; readonly after?: Latency }[];
  readonly summary: string;
  /** The trial that represents the row. */
  readonly run: Trial;
}

export interface Advice {
  readonly text: string;
  /** A suggested layout. */
  readonly layout?: Layout;
}

export interface Report {
  readonly layout: Layout;
  readonly complete: boolean;
  readonly members: readonly { readonly name: string; readonly site: string }[];
  readonly quorum: number;
  /** The layout as the fragment of a link. */
  readonly link: string;
  readonly command: string;
  /** Writes have stopped if none was acknowledged for this long. */
  readonly waitMs: number;
  readonly healthy?: Row;
  /** The rows whose trials have all run. */
  readonly rows: readonly Row[];
  /** The `failure` of every row, finished or not. */
  readonly failures: readonly string[];
  /** Empty until the report is complete. The first item is the overall result. */
  readonly advice: readonly Advice[];
  readonly limits: string;
  readonly accuracy?: { readonly text: string };
}

export interface Progress {
  /** The trials that can run now. */
  readonly trials: readonly Trial[];
  readonly done: number;
  readonly total: number;
  readonly report: Report;
}

/** Why a request is invalid. `field` is a path in the request, such as "sites.1.members", or empty. */
export interface Problem {
  readonly field: string;
  readonly text: string;
}

export type Question =
  | { readonly type: "parse"; readonly link: string }
  | { readonly type: "test"; readonly layout: Layout; readonly results: readonly unknown[] };

export interface Answers {
  readonly parse: { readonly type: "layout"; readonly layout: Layout };
  readonly test: { readonly type: "progress" } & Progress;
}

export type Answer<Q extends Question> =
  Answers[Q["type"]] | { readonly type: "error"; readonly text: string; readonly problems: readonly Problem[] };
