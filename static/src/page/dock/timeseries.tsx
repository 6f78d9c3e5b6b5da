/** A chart of several time series. Labels at the ends of its lines show their values at the cursor. */

import type { Signal } from "@preact/signals";
import { type Label, listNames, placeLabels } from "../../core/labels.ts";
import { axisMaximum, itemAt, linePath, type Point, SCRAPE_MICROS } from "../../core/monitoring.ts";
import { text } from "../strings/monitoring.ts";

/** The time axis that all charts of a dashboard share. */
export class TimeAxis {
  constructor(
    readonly from: number,
    readonly to: number,
    readonly cursor: Signal<number>,
  ) {}

  get instant(): number {
    return this.from + this.cursor.value * (this.to - this.from);
  }

  /** Returns a position from 0 to 100. */
  x(t: number): string {
    return ((100 * (t - this.from)) / (this.to - this.from)).toFixed(2);
  }

  /** The event handlers of an element that spans the axis. */
  readonly pointer = {
    onPointerMove: ({ currentTarget, clientX }: PointerEvent): void => {
      const { left, width } = (currentTarget as Element).getBoundingClientRect();
      this.cursor.value = Math.min(1, (clientX - left) / width);
    },
    onPointerLeave: (): void => {
      this.cursor.value = 1;
    },
  };
}

export interface Line {
  readonly name: string;
  /** The CSS class that sets its color and dashes. */
  readonly look: string;
  readonly points: readonly Point[];
}

export interface Unit {
  readonly format: (value: number) => string;
  /** The lowest maximum of the axis, so that healthy values look small. */
  readonly floor: number;
}

interface Props {
  readonly lines: readonly Line[];
  readonly unit: Unit;
  readonly axis: TimeAxis;
  /** The names of the lines whose labels stand out. */
  readonly unusual?: readonly string[];
  /** Draws separate events instead of the members' lines, and labels the latest of each kind. */
  readonly dots?: boolean;
}

export function TimeSeries({ lines, unit, axis, unusual = [], dots }: Props) {
  const top = axisMaximum(Math.max(unit.floor, ...lines.flatMap(({ points }) => points.map((p) => p.value ?? 0))));
  const y = (value: number): string => (100 - (100 * value) / top).toFixed(1);
  const place = (t: number, value: number): string => `${axis.x(t)},${y(value)}`;
  const ends = lines
    .map((line) => ({ ...line, value: itemAt(line.points, axis.instant, dots ? Infinity : SCRAPE_MICROS)?.value }))
    .filter(({ value }) => !dots || value !== undefined);
  const labels = placeLabels(ends, top, unit.format);
  const labelY = (name: string): number => 100 * (labels.find(({ names }) => names.includes(name))?.y ?? 0);
  return (
    <>
      <div class="series-body figure" aria-hidden="true">
        <div class="series-plot" {...axis.pointer}>
          <span>{unit.format(top)}</span>
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <path class="series-grid" d="M0,0H100M0,50H100M0,100H100" />
            {lines.map(({ name, look, points }) => (
              <path key={name} class={`series-line ${look}`} d={linePath(points, dots ? -1 : SCRAPE_MICROS, place)} />
            ))}
            {axis.cursor.value < 1 && <path class="chart-axis" d={`M${axis.x(axis.instant)},0V100`} />}
          </svg>
        </div>
        <svg class="series-leaders" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {ends.map(
            ({ name, look, value }) =>
              value !== undefined && <path key={name} class={look} d={`M15,${y(value)}L70,${labelY(name)}H100`} />,
          )}
        </svg>
        <div class="series-labels">
          {labels.map((label) => (
            <p
              key={label.names.join()}
              class={label.names.some((name) => unusual.includes(name)) ? "is-unusual" : ""}
              style={{ top: `${100 * label.y}%` }}
            >
              {!dots && lines.length > 1 && label.names.length === lines.length ? text.all : listNames(label.names)}:{" "}
              <b>{valueText(label, unit)}</b>
            </p>
          ))}
        </div>
      </div>
      {/* Screen readers get each line's exact value, which a shared label may not show. */}
      <ul class="visually-hidden">
        {ends.map(({ name, value }) => (
          <li key={name}>{`${name}: ${value === undefined ? text.noData : unit.format(value)}`}</li>
        ))}
      </ul>
    </>
  );
}

function valueText({ values }: Label, { format }: Unit): string {
  return values.length === 0 ? text.noData : values.map(format).reverse().join("–");
}
