/** What was tested, the overall result and the advice, for one layout. */

import type { Advice, Layout, Report } from "../../core/layout/types.ts";
import { text } from "../strings/layout.ts";
import { contrast } from "./contrast.ts";
import type { Column } from "./lines.ts";
import { Icon } from "./parts.tsx";

const FLAG = /(--[a-z-]+=\d+)/;

interface Props {
  readonly column: Column;
  /** Tests a suggested layout next to this one. */
  readonly compare: (layout: Layout) => void;
}

export function Verdict({ column: { letter, outcome }, compare }: Props) {
  const { report } = outcome;
  const [result, ...advice] = report.advice;
  return (
    <section class="layout-verdict" aria-label={text.verdict(letter)}>
      {letter !== "" && <h3>{text.layout(letter)}</h3>}
      <Tested report={report} />
      {result !== undefined && <Result report={report} advice={result} />}
      <ul class="verdict-advice">
        {advice.map((item) => (
          <Item
            key={item.text}
            advice={item}
            label={text.testSuggestion(letter === "B" ? "A" : "B")}
            compare={compare}
          />
        ))}
      </ul>
    </section>
  );
}

/** Draws nothing until both layouts have been tested. */
export function Contrast({ columns }: { columns: readonly Column[] }) {
  const [a, b] = columns.map(({ outcome }) => outcome.report);
  if (a?.complete !== true || b?.complete !== true) {
    return null;
  }
  const [first, ...rest] = contrast(a, b);
  return (
    <p class="layout-verdict layout-contrast">
      <b>{first}</b> {rest.join(" ")}
    </p>
  );
}

/** The sign is about single failures. Most good layouts stop if a site fails during maintenance, as the text says. */
function Result({ report, advice }: { report: Report; advice: Advice }) {
  const sign = report.rows.every((row) => row.writable || row.kind === "maintenance") ? "check" : "cross";
  const [first, ...rest] = advice.text.split(/(?<=\.) /);
  return (
    <p class={`verdict-result is-${sign}`} lang="en">
      <Icon name={sign} />
      <span>
        <b>{first}</b> {rest.join(" ")}
      </span>
    </p>
  );
}

function Item({ advice, label, compare }: { advice: Advice; label: string } & Pick<Props, "compare">) {
  const { layout } = advice;
  return (
    <li>
      <span lang="en">
        {advice.text.split(FLAG).map((part, i) => (i % 2 === 0 ? part : <code key={part}>{part}</code>))}
      </span>{" "}
      {layout !== undefined && (
        <button type="button" class="button is-small" onClick={() => compare(layout)}>
          {label}
        </button>
      )}
    </li>
  );
}

/** Everything that a reader of a printed or outdated report needs to know about the layout. */
function Tested({ report: { layout, members, quorum } }: { report: Report }) {
  const trips = layout.roundTrips.map(({ between: [a, b], ms }) => text.trip(a, b, ms));
  return (
    <div class="verdict-layout">
      <ul translate={false}>
        {layout.sites.map(({ name }) => (
          <li key={name}>
            <b>{name}</b>
            {members.map((member) => member.site === name && <span key={member.name}>{member.name}</span>)}
          </li>
        ))}
      </ul>
      <p>
        {text.quorum(quorum, members.length)} {trips.length > 0 && text.trips(trips)} {text.timings(layout)}
      </p>
    </div>
  );
}
