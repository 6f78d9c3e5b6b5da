/** What was tested, the overall result and the advice, for one layout. */

import type { Advice, Layout, Report } from "../../core/layout/types.ts";
import { text } from "../strings/layout.ts";
import type { Column } from "./lines.ts";
import { Icon } from "./parts.tsx";

interface Props {
  readonly column: Column;
  /** Tests a suggested layout next to this one. */
  readonly compare: (layout: Layout) => void;
}

export function Verdict({ column: { letter, outcome }, compare }: Props) {
  const { report } = outcome;
  const [result, ...advice] = report.advice;
  const survives = result?.kind === "survives";
  return (
    <section class="layout-verdict" aria-label={text.verdict(letter)}>
      {letter !== "" && <h3>{text.layout(letter)}</h3>}
      <Tested report={report} />
      {result !== undefined && (
        <p class={survives ? "verdict-result is-good" : "verdict-result is-bad"} lang="en">
          <Icon name={survives ? "check" : "cross"} />
          {result.text}
        </p>
      )}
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

function Item({ advice, label, compare }: { advice: Advice; label: string } & Pick<Props, "compare">) {
  const { flags, layout } = advice;
  return (
    <li>
      <span lang="en">{advice.text}</span> {flags !== undefined && !advice.text.includes(flags) && <code>{flags}</code>}{" "}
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
