/** The chart: one line for each failure. Both layouts use the same scales. The table has the same data as text. */

import type { Row } from "../../core/layout/types.ts";
import { text } from "../strings/layout.ts";
import { type Cell, type Column, extremes, type Line } from "./lines.ts";
import { Icon } from "./parts.tsx";

/** The values at the right edges of the plots. */
interface Scales {
  readonly pauseMs: number;
  readonly latencyMs: number;
}

export function Chart({ columns, lines }: { columns: readonly Column[]; lines: readonly Line[] }) {
  const rows = lines.flatMap(({ cells }) => cells.filter((cell) => typeof cell !== "string"));
  const scales = {
    pauseMs: Math.max(1, ...rows.map((row) => row.pause?.longestMs ?? 0)),
    latencyMs: Math.max(1, ...rows.flatMap((row) => [...extremes(row, "before"), ...extremes(row, "after")])),
  };
  return (
    <figure class="layout-chart">
      <div role="img" aria-label={text.chartLabel}>
        <div class="chart-line is-head">
          <span>{text.failure}</span>
          {columns.map(({ letter }) => (
            <div class="chart-cell" key={letter}>
              <span>
                <Letter letter={letter} />
                {text.writesFrom}
              </span>
              <span>{text.pause}</span>
              <span>{text.latency}</span>
            </div>
          ))}
        </div>
        {lines.map(({ failure, cells }) => (
          <div class="chart-line" key={failure ?? ""}>
            <FailureName failure={failure} />
            {cells.map((cell, i) => (
              <ChartCell key={i} cell={cell} letter={columns[i]?.letter ?? ""} healthy={failure === null} {...scales} />
            ))}
          </div>
        ))}
      </div>
      <Legend />
    </figure>
  );
}

export function FailureName({ failure }: { failure: string | null }) {
  return (
    <span class="failure-name" lang={failure === null ? undefined : "en"}>
      {failure ?? text.healthy}
    </span>
  );
}

function Letter({ letter }: { letter: string }) {
  return letter === "" ? null : <b class="layout-letter">{letter}</b>;
}

function ChartCell({ cell, letter, healthy, ...scales }: { cell: Cell; letter: string; healthy: boolean } & Scales) {
  if (typeof cell === "string") {
    return (
      <div class="chart-cell">
        <span class="chart-note">
          <Letter letter={letter} />
          {text.cells[cell]}
        </span>
      </div>
    );
  }
  return (
    <div class="chart-cell">
      <span class="site-states">
        <Letter letter={letter} />
        {cell.latency.map(({ site }) => (
          <SiteState key={site} name={site} state={stateOf(cell, site)} />
        ))}
      </span>
      {cell.writable ? (
        <>
          {healthy ? <span /> : <Pause row={cell} scaleMs={scales.pauseMs} />}
          <Latencies row={cell} scaleMs={scales.latencyMs} />
        </>
      ) : (
        <span class="chart-stop">
          <span>{cell.dependsOnLeader.length > 0 ? text.mayStop : text.stop}</span>
        </span>
      )}
    </div>
  );
}

const STATES = { writes: "check", depends: "maybe", stops: "cross" } as const;
type State = keyof typeof STATES;

function stateOf(row: Row, site: string): State {
  if (row.writableFrom.includes(site)) {
    return "writes";
  }
  return row.dependsOnLeader.includes(site) ? "depends" : "stops";
}

function SiteState({ name, state }: { name: string; state: State }) {
  return (
    <span class={`site-state is-${state}`} translate={false}>
      <Icon name={STATES[state]} />
      {name}
    </span>
  );
}

const percent = (value: number, scale: number): string => `${((100 * value) / scale).toFixed(2)}%`;

function Pause({ row, scaleMs }: { row: Row; scaleMs: number }) {
  const { medianMs = 0, longestMs = 0 } = row.pause ?? {};
  return (
    <span class="chart-plot is-pause">
      <span>{longestMs === 0 ? text.noPause : text.duration(medianMs)}</span>
      <svg aria-hidden="true">
        {longestMs > 0 && <PauseMark median={percent(medianMs, scaleMs)} longest={percent(longestMs, scaleMs)} />}
      </svg>
    </span>
  );
}

function PauseMark({ median, longest }: { median: string; longest: string }) {
  return (
    <g class="pause-mark">
      <line x2={longest} y1="50%" y2="50%" />
      <line x1={longest} x2={longest} y1="28%" y2="72%" />
      <rect width={median} y="22%" height="56%" rx="2" />
    </g>
  );
}

function Latencies({ row, scaleMs }: { row: Row; scaleMs: number }) {
  const [before, after] = [extremes(row, "before"), extremes(row, "after")];
  const shown = after.length > 0 ? after : before;
  return (
    <span class="chart-plot is-latency">
      <span>{shown.length > 0 && text.range(Math.min(...shown), Math.max(...shown))}</span>
      <svg aria-hidden="true">
        <RangeMark kind="before" y="27%" ends={before} scaleMs={scaleMs} />
        <RangeMark kind="after" y="73%" ends={after} scaleMs={scaleMs} />
      </svg>
    </span>
  );
}

function RangeMark({ kind, y, ends, scaleMs }: { kind: string; y: string; ends: number[]; scaleMs: number }) {
  const xs = ends.map((ms) => percent(ms, scaleMs));
  return (
    <g class={`latency-mark is-${kind}`}>
      {xs.length > 0 && <line x1={xs[0]} x2={xs[1]} y1={y} y2={y} />}
      {xs.map((x, i) => (
        <circle key={i} cx={x} cy={y} r="3" />
      ))}
    </g>
  );
}

function Legend() {
  return (
    <figcaption>
      {(Object.keys(STATES) as State[]).map((state) => (
        <SiteState key={state} name={text.states[state]} state={state} />
      ))}
      <span>
        <svg class="legend-mark" aria-hidden="true">
          <PauseMark median="60%" longest="95%" />
        </svg>
        {text.pauseLegend}
      </span>
      {(["before", "after"] as const).map((kind) => (
        <span key={kind}>
          <svg class="legend-mark" aria-hidden="true">
            <RangeMark kind={kind} y="50%" ends={[0.15, 0.85]} scaleMs={1} />
          </svg>
          {text.latencyLegend[kind]}
        </span>
      ))}
      <span>{text.clients}</span>
    </figcaption>
  );
}
