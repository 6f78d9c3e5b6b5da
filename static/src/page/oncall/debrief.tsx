/** The debrief of a finished incident. */

import { useLayoutEffect, useRef } from "preact/hooks";
import { listUrl } from "../class/status.ts";
import { element } from "../course/dialog.ts";
import { withCode } from "../panels/code.tsx";
import { download } from "../share/files.ts";
import { at, linked } from "../site.ts";
import { text } from "../strings/oncallpage.ts";
import { strings } from "../strings.ts";
import { Sentences } from "../why/sentences.tsx";
import type { Debrief, Identity } from "./incident.ts";
import { Button, Byline, Problem, Prose, Table, ViewButton } from "./parts.tsx";
import { writePostmortem } from "./postmortem.ts";
import type { Reference } from "./reference.ts";
import { ReferenceView } from "./referenceview.tsx";
import { compare } from "./report.ts";
import { Diagnosis } from "./response.tsx";
import { linkTo, type Shift } from "./shift.ts";
import { openEvidence, Timeline } from "./timeline.tsx";

interface Props {
  readonly shift: Shift;
  readonly identity: Identity;
  readonly debrief: Debrief;
  readonly reference: Reference;
}

export function DebriefView(props: Props) {
  const { shift, identity, debrief, reference } = props;
  const { result, headline, total } = debrief.report;
  const comparing = reference.shown.value;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current?.focus({ preventScroll: true }), []);
  return (
    <>
      <Byline shift={shift} identity={identity} />
      <h1 class={`is-${result}`} tabIndex={-1} ref={heading}>
        {headline} <small>{total}</small>
      </h1>
      <div class="incident-views">
        <ViewButton label={text.debrief} shown={!comparing} show={() => reference.hide()} />
        <ViewButton label={text.reference} shown={comparing} show={() => reference.show()} />
      </div>
      {comparing ? (
        <>
          <ReferenceView reference={reference} />
          <Figures {...props} />
          <p class="incident-note">{text.referenceNote}</p>
        </>
      ) : (
        <Account {...props} />
      )}
      <div class="button-row incident-actions">
        {shift.workshop ? (
          <a class="button is-main" href={at(listUrl())}>
            {strings.backToList}
          </a>
        ) : (
          <Button label={text.next} kind="is-main" act={() => shift.leave()} />
        )}
        <Button label={text.exportPostmortem} act={() => exportPostmortem(props)} />
        <Button
          label={shift.workshop ? text.newIncident : text.again}
          kind="is-quiet"
          act={() => shift.repeat(identity.number)}
        />
      </div>
      <Problem message={shift.problem.value} />
    </>
  );
}

function Account(props: Props) {
  const { shift, identity, debrief } = props;
  const { report } = debrief;
  const distractions = report.all("distraction");
  const explanation = explanationOf(props);
  return (
    <>
      <section>
        <h2>{text.whatHappened}</h2>
        {[...report.all("cause"), ...report.all("paged")].map((finding) => (
          <p key={finding.text}>{withCode(finding.text)}</p>
        ))}
        {report.explanation.length > 0 && (
          <Sentences
            lab={shift.lab}
            sentences={report.explanation}
            show={(sentence) => openEvidence(shift, sentence)}
          />
        )}
      </section>
      <Score labels={text.score} values={report.score} keys={["repair", "diagnosis", "safety"]} />
      {report.all("unsafe").map((action) => (
        <p key={action.text} class="incident-unsafe">
          {withCode(action.text)}
        </p>
      ))}
      <Score labels={text.figures} values={report.figures} keys={["recovery", "failed", "lost"]} />
      {!shift.incident.isOriginal && (
        <div class="incident-branch">
          <p>{text.branchNote}</p>
          {shift.lab.watched().exercise?.verdict ? (
            <Figures {...props} />
          ) : (
            <Diagnosis shift={shift} spec={identity.spec} />
          )}
        </div>
      )}
      {explanation !== "" && (
        <section>
          <h2>{text.explanation}</h2>
          <Prose html={explanation} />
        </section>
      )}
      <Timeline shift={shift} report={report} />
      {distractions.length > 0 && (
        <section>
          <h2>{text.distractions}</h2>
          <ul class="incident-note">
            {distractions.map((distraction) => (
              <li key={distraction.text}>{withCode(distraction.text)}</li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

type Texts<Key extends string> = Readonly<Record<Key, string>>;

function Score<Key extends string>(props: { labels: Texts<Key>; values: Texts<Key>; keys: readonly Key[] }) {
  return (
    <dl class="score figure">
      {props.keys.map((key) => (
        <div key={key}>
          <dt>{props.labels[key]}</dt>
          <dd>{props.values[key]}</dd>
        </div>
      ))}
    </dl>
  );
}

function Figures({ shift, debrief, reference }: Props) {
  shift.lab.watched();
  const rows = compare([
    [text.columns.yours, debrief.report],
    [text.columns.branch, shift.incident.isOriginal ? null : shift.incident.report],
    [text.reference, reference.report.value],
  ]);
  return <Table rows={rows} />;
}

/** A workshop that has turned solutions off sends no explanation until the learner has passed. */
const explanationOf = ({ shift }: Props): string => shift.variant.value?.explain ?? "";

function exportPostmortem(props: Props): void {
  const { number } = props.identity;
  const explanation = element("div", "");
  explanation.innerHTML = linked(explanationOf(props));
  const markdown = writePostmortem({
    ...props.debrief,
    number,
    link: linkTo(number),
    reference: props.reference.report.value,
    paragraphs: [...explanation.children].map((block) => block.textContent ?? ""),
    sources: [...explanation.querySelectorAll("a")],
  });
  download(`postmortem-${number}.md`, new Blob([markdown], { type: "text/markdown" }));
}
