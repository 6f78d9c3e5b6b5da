/** The page: the forms, the progress of a test, and its results. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Layout } from "../../core/layout/types.ts";
import { text } from "../strings/layout.ts";
import { Chart } from "./chart.tsx";
import { type Comparison, type Side, VERSUS } from "./comparison.ts";
import { LayoutForm } from "./form.tsx";
import { type Column, linesOf } from "./lines.ts";
import { CopyButton, sentence } from "./parts.tsx";
import { Table } from "./table.tsx";
import { Contrast, Verdict } from "./verdict.tsx";

interface Props {
  readonly comparison: Comparison;
}

export function Page({ comparison }: Props) {
  const status = comparison.status.value;
  const sides = comparison.sides.value;
  if (status.is === "unavailable") {
    return (
      <Failure title={text.unavailable} why={status.why} retry={() => comparison.start()}>
        {text.checkConnection}
      </Failure>
    );
  }
  if (sides.length === 0) {
    return (
      <div class="layout-status">
        <p role="status">{text.loading}</p>
        <progress aria-label={text.loading} />
      </div>
    );
  }
  const badLink = comparison.badLink.value;
  return (
    <>
      {badLink !== null && (
        <Failure title={text.badLink} why={badLink}>
          {text.badLinkAdvice}
        </Failure>
      )}
      <div class={sides.length > 1 ? "layout-bench is-comparing" : "layout-bench"}>
        <Forms comparison={comparison} />
        <Results comparison={comparison} />
      </div>
    </>
  );
}

function letterOf({ sides }: Comparison, side: Side): string {
  return sides.value.length > 1 ? "AB".charAt(sides.value.indexOf(side)) : "";
}

/** Focuses the first match once the latest change is drawn. */
function focusSoon(selector: string): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>(selector)?.focus());
}

/** Starts a test, and takes the user to its results or to the field that prevents it. */
async function test(comparison: Comparison): Promise<void> {
  if (!(await comparison.test())) {
    focusSoon("[aria-invalid=true], .layout-error");
    return;
  }
  showResults();
}

function showResults(): void {
  requestAnimationFrame(() => {
    const title = document.getElementById("layout-results-title");
    const { top = 0 } = title?.getBoundingClientRect() ?? {};
    title?.focus({ preventScroll: true });
    if (top < 0 || top > innerHeight / 2) {
      title?.scrollIntoView();
    }
  });
}

function Forms({ comparison }: Props) {
  const sides = comparison.sides.value;
  const [first] = sides;
  const submit = (event: Event): void => {
    event.preventDefault();
    void test(comparison);
  };
  const remove = (side: Side): void => {
    comparison.remove(side);
    focusSoon(".layout-preset select");
  };
  const duplicate = (side: Side): void => {
    comparison.duplicate(side);
    focusSoon(".layout-side + .layout-side select");
  };
  return (
    <form class="layout-forms" noValidate onSubmit={submit}>
      {sides.map((side) => {
        const letter = letterOf(comparison, side);
        return (
          <section class="layout-side" key={side} aria-labelledby={`layout-title${letter}`}>
            <header class={letter === "" ? "visually-hidden" : undefined}>
              <h2 id={`layout-title${letter}`}>{text.layout(letter)}</h2>
              {letter !== "" && (
                <button type="button" class="text-button" onClick={() => remove(side)}>
                  {text.removeLayout(letter)}
                </button>
              )}
            </header>
            <LayoutForm comparison={comparison} side={side} />
          </section>
        );
      })}
      <div class="button-row">
        <button type="submit" class="button is-main">
          {sides.length > 1 ? text.testBoth : text.test}
        </button>
        {first !== undefined && sides.length === 1 && (
          <button type="button" class="button" onClick={() => duplicate(first)}>
            {text.compare}
          </button>
        )}
      </div>
    </form>
  );
}

function Results({ comparison }: Props) {
  const sides = comparison.sides.value;
  const status = comparison.status.value;
  const columns = sides.flatMap((side) => {
    const outcome = side.tested.value?.outcome;
    return outcome === undefined ? [] : [{ side, outcome, letter: letterOf(comparison, side) }];
  });
  const hasNewSide = status.is === "finished" && columns.length > 0 && columns.length < sides.length;
  const outdated = hasNewSide || sides.some((side) => side.outdated.value);
  const link = `${location.href.replace(/#.*/, "")}#${columns.map(({ outcome }) => outcome.report.link).join(VERSUS)}`;
  const lines = linesOf(columns);
  // Two forms fill the screen, so a link to a comparison opens at its results.
  const isLinkedComparison = useRef(sides.length > 1);
  useEffect(() => {
    if (isLinkedComparison.current && columns.length > 0) {
      isLinkedComparison.current = false;
      showResults();
    }
  });
  const compare = (side: Side, layout: Layout): void => {
    comparison.compare(side, layout);
    void test(comparison);
  };
  return (
    <section class="layout-results" aria-labelledby="layout-results-title" data-status={status.is}>
      <header>
        <h2 id="layout-results-title" tabIndex={-1}>
          {text.results}
        </h2>
        <Progress comparison={comparison} outdated={outdated} />
        {columns.length > 0 && status.is !== "running" && (
          <div class="button-row">
            <CopyButton label={text.copyLink} value={link} />
            <button type="button" class="button is-small" onClick={() => print()}>
              {text.print}
            </button>
          </div>
        )}
      </header>
      {status.is === "failed" && <Failure title={text.failed} why={status.why} retry={() => test(comparison)} />}
      {columns.length === 0 && status.is !== "running" && status.is !== "failed" && <Introduction />}
      {columns.length > 0 && (
        <div class={outdated ? "layout-report is-outdated" : "layout-report"}>
          <Contrast columns={columns} />
          <div class="layout-verdicts">
            {columns.map((column) => (
              <Verdict key={column.side} column={column} compare={(layout) => compare(column.side, layout)} />
            ))}
          </div>
          <Chart columns={columns} lines={lines} />
          <Limits columns={columns} />
          <h3 id="layout-table-title">{text.table}</h3>
          <p class="layout-note">{text.tableNote}</p>
          <Table columns={columns} lines={lines} lab={comparison.workers.config.lab.sha256} />
          <Commands columns={columns} link={link} />
        </div>
      )}
    </section>
  );
}

/** The live region names only the phase, because a screen reader would otherwise read out every trial. */
function Progress({ comparison, outdated }: Props & { outdated: boolean }) {
  const { is } = comparison.status.value;
  const downloaded = comparison.workers.downloaded.value;
  const current = comparison.current.value;
  const cancel = (): void => {
    comparison.cancel();
    focusSoon("#layout-results-title");
  };
  let phase = is === "finished" || is === "canceled" ? text.phases[is] : "";
  if (is === "running") {
    phase = downloaded === null ? text.testing(current ? letterOf(comparison, current.side) : "") : text.downloading;
  } else if (is === "loading") {
    phase = text.downloading;
  } else if (outdated) {
    phase = text.outdated;
  }
  const share = downloaded ?? (current ? current.done / current.total : 0);
  return (
    <div class={outdated && is !== "running" ? "layout-status is-outdated" : "layout-status"}>
      <p role="status">{phase}</p>
      {is === "running" && (
        <>
          <progress aria-label={phase} value={share} />
          <span class="figure">
            {downloaded !== null && text.percent(downloaded)}
            {downloaded === null && current && text.trials(current.done, current.total)}
          </span>
          <button type="button" class="button is-small" onClick={cancel}>
            {text.cancel}
          </button>
        </>
      )}
    </div>
  );
}

function Introduction() {
  return (
    <div class="layout-introduction">
      <p>{text.introduction}</p>
      <ul>
        {text.failures.map((failure) => (
          <li key={failure}>{failure}</li>
        ))}
      </ul>
      <p>{text.introductionResults}</p>
    </div>
  );
}

function Limits({ columns }: { columns: readonly Column[] }) {
  const report = columns[0]?.outcome.report;
  return (
    <section class="layout-method">
      <h3>{text.method}</h3>
      <p lang="en">{report?.limits}</p>
      {report?.accuracy !== undefined && <p lang="en">{report.accuracy.text}</p>}
    </section>
  );
}

function Commands({ columns, link }: { columns: readonly Column[]; link: string }) {
  return (
    <section class="layout-method">
      <h3>{text.commandLine}</h3>
      {columns.map(({ letter, outcome: { report } }) => (
        <div class="layout-command" key={letter}>
          {letter !== "" && <b class="layout-letter">{letter}</b>}
          <code dir="ltr">{report.command}</code>
          <CopyButton label={text.copyCommand(letter)} value={report.command} />
        </div>
      ))}
      <p class="layout-address">
        {text.address} <code>{link}</code>
      </p>
    </section>
  );
}

function Failure(props: { title: string; why: string; retry?: () => void; children?: ComponentChildren }) {
  return (
    <div class="layout-failure" role="alert">
      <p>
        <b>{props.title}</b> <span lang="en">{sentence(props.why)}</span> {props.children}
      </p>
      {props.retry !== undefined && (
        <button type="button" class="button is-small" onClick={props.retry}>
          {text.retry}
        </button>
      )}
    </div>
  );
}
