/** The table of results, in which each row links to its run. */

import { useEffect, useState } from "preact/hooks";
import type { Run } from "../../core/layout/modules.ts";
import type { Latency, Row } from "../../core/layout/types.ts";
import { FORMAT, TICK_MICROS } from "../../core/recording.ts";
import { linkTo } from "../share/link.ts";
import { at } from "../site.ts";
import { text } from "../strings/layout.ts";
import { FailureName } from "./chart.tsx";
import type { Cell, Column, Line } from "./lines.ts";

/** A run opens this long after its failure: the diagram shows the failure, and the election is still to come. */
const AFTER_FAILURE_TICKS = 10;

interface Props {
  readonly columns: readonly Column[];
  readonly lines: readonly Line[];
  /** The SHA-256 of the lab that ran the trials. */
  readonly lab: string;
}

export function Table({ columns, lines, lab }: Props) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: on a narrow screen, the keyboard must be able to scroll it
    <section class="layout-table" aria-labelledby="layout-table-title" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{text.failure}</th>
            {columns.map(({ letter }) => (
              <Headers key={letter} letter={letter} />
            ))}
          </tr>
        </thead>
        <tbody>
          {lines.map(({ failure, cells }) => (
            <tr key={failure ?? ""}>
              <th scope="row">
                <FailureName failure={failure} />
              </th>
              {columns.map((column, i) => (
                <Cells key={column.letter} cell={cells[i] ?? "absent"} {...{ column, failure, lab }} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Headers({ letter }: { letter: string }) {
  const hidden = <span class="visually-hidden">{letter}</span>;
  return (
    <>
      <th scope="col" class="is-first">
        {letter !== "" && <b class="layout-letter">{letter}</b>}
        {text.writes}
      </th>
      <th scope="col">
        {hidden} {text.pause}
      </th>
      <th scope="col">
        {hidden}
        <div class="site-latencies">
          <span>{text.latencyColumn}</span> <span>{text.when.before}</span> <span>{text.when.after}</span>
        </div>
      </th>
    </>
  );
}

function Cells({ cell, column, failure, lab }: { cell: Cell; column: Column; failure: string | null; lab: string }) {
  if (typeof cell === "string") {
    return (
      <td class="is-first is-empty" colSpan={3}>
        {text.cells[cell]}
      </td>
    );
  }
  const { pause } = cell;
  const run = column.outcome.runs[cell.run.id];
  const name = text.runName(failure ?? text.healthy, column.letter);
  return (
    <>
      <td class={cell.writable ? "is-first" : "is-first is-stopped"}>
        <span lang="en">{cell.summary}</span> {run && <RunLink row={cell} {...{ run, lab, name, failure }} />}
      </td>
      <td class="whole figure">
        {pause !== undefined && pause.longestMs > 0 && (
          <>
            {text.duration(pause.medianMs)}
            <small>{text.longest(pause.longestMs)}</small>
          </>
        )}
        {failure !== null && pause?.longestMs === 0 && text.noPause}
        {!cell.writable && text.untilRepaired}
      </td>
      <td>
        <div class="figure">
          {cell.latency.map(({ site, before, after }) => (
            <div class="site-latencies" key={site}>
              <span translate={false}>{site}</span> <Figure latency={before} when="before" />
              {failure !== null && <Figure latency={after} when="after" />}
            </div>
          ))}
        </div>
      </td>
    </>
  );
}

function Figure({ latency, when }: { latency: Latency | undefined; when: "before" | "after" }) {
  return (
    <span>
      <span class="visually-hidden">{text.when[when]} </span>
      {latency === undefined ? <small>{text.noWrites}</small> : text.spread(latency.minMs, latency.maxMs)}
    </span>
  );
}

interface RunLinkProps {
  readonly row: Row;
  readonly run: Run;
  readonly lab: string;
  readonly name: string;
  readonly failure: string | null;
}

/**
 * Links to the sandbox with exactly the trial that was measured. Its last line causes the failure. The link opens a new
 * tab, because the results exist only in this page's memory.
 */
function RunLink({ row, run, lab, name, failure }: RunLinkProps) {
  const [link, setLink] = useState<{ run: Run; href: string }>();
  useEffect(() => {
    const { inputs, ticks } = run;
    const recording = { format: FORMAT, lab, world: row.run.world, seed: row.run.seed, inputs, ticks };
    const tick = Math.min(ticks, (inputs.at(-1)?.[0] ?? 0) + AFTER_FAILURE_TICKS);
    const shared = { recording, at: failure === null ? null : tick * TICK_MICROS };
    void linkTo(new URL(at("/lab/"), location.href).href, shared).then((href) => setLink({ run, href }));
  }, [run]);
  return link?.run !== run ? null : (
    <a class="run-link" href={link.href} target="_blank" rel="noopener" aria-label={name}>
      {text.openRun}
    </a>
  );
}
