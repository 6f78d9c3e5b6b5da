/** Derives alerts and chart data from scrape, alert and workload events. */

import type { AlertEvent, ScrapeEvent } from "./event.ts";

/** The scrape interval of lab/observe/monitor. */
export const SCRAPE_MICROS = 2_000_000;

export interface Point {
  readonly t: number;
  /** Undefined if there is no data. */
  readonly value: number | undefined;
}

export interface Scrape extends ScrapeEvent {
  readonly values: Readonly<Record<string, number>>;
}

export function parseScrape(event: ScrapeEvent): Scrape {
  const pairs = (event.text?.split(" ") ?? []).map((pair) => pair.split("="));
  return { ...event, values: Object.fromEntries(pairs.map(([name, value]) => [name, Number(value)])) };
}

export function alertKey({ what, why, member, peer, key }: AlertEvent): string {
  return [what, why, member, peer, key].join();
}

/** Returns the latest event of each alert, most urgent first. A resolved alert is included only if it had fired. */
export function latestAlerts(events: readonly AlertEvent[]): AlertEvent[] {
  const active = new Map<string, AlertEvent>();
  const resolved = new Map<string, AlertEvent>();
  for (const event of events) {
    const key = alertKey(event);
    if (event.state !== "resolved") {
      active.set(key, event);
      continue;
    }
    if (active.get(key)?.state === "firing") {
      resolved.set(key, event);
    }
    active.delete(key);
  }
  const rank = ({ state, why }: AlertEvent): number =>
    2 * ["firing", "pending", "resolved"].indexOf(state) + Number(why !== "critical");
  return [...new Map([...resolved, ...active]).values()].sort((a, b) => rank(a) - rank(b) || a.t - b.t);
}

/** Returns the last item at or before an instant, unless it is older than maxAge. */
export function itemAt<T extends { readonly t: number }>(items: readonly T[], t: number, maxAge: number) {
  return items.filter((item) => item.t <= t && t - item.t <= maxAge).at(-1);
}

/** Returns an SVG path with a gap wherever a value is missing or points are more than maxStep apart. */
export function linePath(points: readonly Point[], maxStep: number, place: (t: number, value: number) => string) {
  let path = "";
  let previous = -Infinity;
  for (const { t, value } of points) {
    if (value !== undefined) {
      path += t - previous > maxStep ? `M${place(t, value)}h0` : `L${place(t, value)}`; // h0 draws a lone point
    }
    previous = value === undefined ? -Infinity : t;
  }
  return path;
}

/** Rounds up to 1, 2 or 5 times a power of ten, so that an axis changes rarely. */
export function axisMaximum(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((step) => step * power >= value) ?? 10);
}
