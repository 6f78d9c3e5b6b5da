/** The Dashboard panel. It shows only what was scraped, so it cannot reveal more than real monitoring would. */

import { useMemo, useRef } from "preact/hooks";
import type { WorkloadEvent } from "../../core/event.ts";
import type { Gather } from "../../core/gather.ts";
import { itemAt, SCRAPE_MICROS, type Scrape } from "../../core/monitoring.ts";
import { CHARTS, type Chart, findUnusual, leadingCharts, type Mark, SLOW } from "../../core/unusual.ts";
import { text } from "../strings/monitoring.ts";
import { bytes, span, stopwatch, strings } from "../strings.ts";
import { useEvidence } from "./evidence.ts";
import { type Monitoring, NotMonitored } from "./scrapes.tsx";
import { TimeAxis, TimeSeries, type Unit } from "./timeseries.tsx";

type Health = keyof typeof text.health;

const SECONDS: Unit = { format: (value) => span(Math.round(value * 1e6)), floor: 0.02 };
const BYTES: Unit = { format: bytes, floor: 1000 };
const NUMBER: Unit = { format: (value) => String(Math.round(value * 10) / 10), floor: 2 };
const UNITS: Partial<Record<Chart, Unit>> = {
  fsync: SECONDS,
  commit: SECONDS,
  latency: SECONDS,
  "peer-rtt": SECONDS,
  "peer-sent": BYTES,
  "db-size": BYTES,
  "db-used": BYTES,
};

interface Target {
  readonly name: string;
  readonly scrapes: readonly Scrape[];
}

/** What all charts draw. */
interface Readings {
  readonly targets: readonly Target[];
  readonly requests: readonly WorkloadEvent[];
  readonly marks: ReadonlyMap<Chart, Mark>;
  readonly axis: TimeAxis;
}

function within<T extends { readonly t: number }>(gather: Gather<T>, { from, to }: TimeAxis): T[] {
  const { all, n } = gather.upTo(to);
  return all.slice(gather.upTo(from).n, n);
}

/** The axis starts no earlier than monitoring did, so that a new incident fills its charts. */
function read(monitoring: Monitoring, to: number, minutes: number): Readings {
  const start = Math.min(to, monitoring.scrapes.upTo(to).all[0]?.t ?? to) - SCRAPE_MICROS;
  const axis = new TimeAxis(Math.max(start, to - minutes * 60e6), to, monitoring.cursor);
  const scrapes = within(monitoring.scrapes, axis);
  const requests = within(monitoring.requests, axis);
  const names = [...new Set(scrapes.map(({ member }) => member))].sort();
  const targets = names.map((name) => ({ name, scrapes: scrapes.filter(({ member }) => member === name) }));
  return { targets, requests, marks: findUnusual(scrapes, requests), axis };
}

export function DashboardView({ monitoring }: { monitoring: Monitoring }) {
  const latest = monitoring.latest.value;
  return latest ? <Dashboard monitoring={monitoring} latest={latest} /> : <NotMonitored lab={monitoring.lab} />;
}

function Dashboard({ monitoring, latest }: { monitoring: Monitoring; latest: Scrape | WorkloadEvent }) {
  const { minutes, lab } = monitoring;
  const readings = useMemo(() => read(monitoring, latest.t, minutes.value), [monitoring, latest, minutes.value]);
  const { marks, requests, axis } = readings;
  const evidence = useEvidence(lab);
  const shown = lab.spotlight.value?.evidence;
  // Metrics without a chart, such as has-leader, appear in the members' health.
  const cited = shown?.panel === "dashboard" ? (CHARTS.find((chart) => chart === shown.key) ?? "health") : null;

  // No chart moves while the learner points at the panel, has the focus in it or has scrolled it.
  const panel = useRef<HTMLElement>(null);
  const leading = useRef<readonly Chart[] | null>(null);
  const inUse = panel.current !== null && (panel.current.matches(":hover, :focus-within") || panel.current.scrollTop);
  if (leading.current === null || !inUse) {
    leading.current = leadingCharts(leading.current ?? [], marks);
  }
  const charts = [...new Set([...leading.current, ...CHARTS])].filter((c) => c !== "workload" || requests.length > 0);

  const setRange = (event: { currentTarget: HTMLSelectElement }): void => {
    leading.current = null;
    minutes.value = Number(event.currentTarget.value);
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the panel
    <section class="panel monitoring dashboard" tabIndex={0} aria-label={strings.dockTabs.dashboard} ref={panel}>
      <div class="dashboard-bar figure">
        <b>{text.unusual([...marks.values()].filter(({ current }) => current).length)}</b>
        <span>{text.valuesAt(stopwatch(Math.max(0, axis.instant)).slice(0, -4))}</span>
        <select aria-label={text.range} value={minutes.value} onChange={setRange}>
          {[1, 5, 30].map((n) => (
            <option key={n} value={n}>
              {text.minutes(n)}
            </option>
          ))}
        </select>
      </div>
      <div class="dashboard-charts">
        {charts.map((chart) => (
          <figure
            key={chart}
            class={`series${marks.get(chart)?.current ? " is-unusual" : ""}${chart === cited ? " is-evidence" : ""}`}
            {...(chart === cited && evidence)}
          >
            <figcaption>
              <b>{text.charts[chart]}</b> {noteFor(chart, readings)} <Reason chart={chart} mark={marks.get(chart)} />
            </figcaption>
            <Plot chart={chart} {...readings} />
          </figure>
        ))}
      </div>
      <p class="panel-note">{text.windows}</p>
    </section>
  );
}

function Reason({ chart, mark }: { chart: Chart; mark: Mark | undefined }) {
  if (mark === undefined) {
    return null;
  }
  const { reason, members, current } = mark;
  const words = reason === "slow" ? text.above(SECONDS.format(SLOW[chart] ?? 0)) : text.reasons[reason];
  return (
    <strong class="series-reason">
      {current ? words : text.earlier(words)}
      {members.length > 0 && <span class="visually-hidden"> ({members.join(", ")})</span>}
    </strong>
  );
}

function noteFor(chart: Chart, { targets, requests }: Readings): string {
  if (chart === "workload") {
    return text.failures(requests.filter(({ ok }) => !ok).length, requests.length);
  }
  if (chart === "db-size") {
    const quotas = new Set(targets.map(({ scrapes }) => scrapes.at(-1)?.values.quota ?? 0).filter((size) => size > 0));
    return quotas.size > 0 ? text.quota([...quotas].map(bytes).join(", ")) : "";
  }
  return chart === "latency" || chart === "peer-rtt" ? text.notes[chart] : "";
}

function Plot({ chart, targets, requests, marks, axis }: Readings & { chart: Chart }) {
  if (chart === "health") {
    return (
      <div class="targets">
        {targets.map((target) => (
          <TargetHealth key={target.name} target={target} axis={axis} />
        ))}
      </div>
    );
  }
  if (chart === "workload") {
    const lines = (["succeeded", "failed"] as const).map((result) => ({
      name: text[result],
      look: `series-dots series-${result}`,
      points: requests
        .filter(({ ok }) => (ok ? "succeeded" : "failed") === result)
        .map(({ t, latencyMicros = 0 }) => ({ t, value: latencyMicros / 1e6 })),
    }));
    return <TimeSeries lines={lines} unit={SECONDS} axis={axis} dots />;
  }
  const lines = targets.map(({ name, scrapes }, i) => ({
    name,
    look: `series-color-${i % 5} series-dash-${i % 3}`,
    points: scrapes.map(({ t, values }) => ({ t, value: values[chart] })),
  }));
  const mark = marks.get(chart);
  const unusual = mark?.current ? mark.members : [];
  return <TimeSeries lines={lines} unit={UNITS[chart] ?? NUMBER} axis={axis} unusual={unusual} />;
}

function healthOf({ ok, values }: Scrape): Health {
  if (!values["has-leader"]) {
    return ok ? "leaderless" : "down";
  }
  return values["is-leader"] ? "leader" : "follower";
}

function TargetHealth({ target: { name, scrapes }, axis }: { target: Target; axis: TimeAxis }) {
  const current = itemAt(scrapes, axis.instant, SCRAPE_MICROS);
  const periods = (health: string): string =>
    scrapes.map((s) => (healthOf(s) === health ? `M${axis.x(s.t - SCRAPE_MICROS)},1H${axis.x(s.t)}` : "")).join("");
  return (
    <>
      <svg viewBox="0 0 100 2" preserveAspectRatio="none" aria-hidden="true" {...axis.pointer}>
        {Object.keys(text.health).map((health) => (
          <path key={health} data-target={health} d={periods(health)} />
        ))}
      </svg>
      <p title={current?.error}>
        {name}:{" "}
        <b data-target={current && healthOf(current)}>{current ? text.health[healthOf(current)] : text.noData}</b>
      </p>
    </>
  );
}
