/** The view of an open incident: the page, the diagnosis and the hints. */

import { useComputed } from "@preact/signals";
import { useEffect, useRef, useState } from "preact/hooks";
import type { IncidentSpec } from "../../core/spec.ts";
import { currentText } from "../class/corrected.ts";
import { ask } from "../course/dialog.ts";
import { withCode } from "../panels/code.tsx";
import { Rules } from "../panels/feedback.tsx";
import { withLinks } from "../panels/hint.tsx";
import { text } from "../strings/oncallpage.ts";
import { showTab } from "../tabs.ts";
import type { Identity } from "./incident.ts";
import { Button, Byline, Prose } from "./parts.tsx";
import { clockTime } from "./report.ts";
import type { Shift } from "./shift.ts";

const repairStep = ({ lab }: Shift) => lab.watched().exercise?.steps.find(({ id }) => id === "repair");

export function Response({ shift, identity }: { shift: Shift; identity: Identity }) {
  const { incident, lab } = shift;
  const elapsed = useComputed(() => text.sincePage(clockTime(lab.clock.value - (incident.report.page?.t ?? 0))));
  return (
    <>
      <Byline shift={shift} identity={identity} />
      <h1>{text.paged}</h1>
      <div class="incident-page">
        <p role="alert">{incident.report.page?.text}</p>
        <p class="incident-note figure">{elapsed}</p>
      </div>
      <Prose html={shift.variant.value === null ? "" : currentText(shift.variant.value)} />
      <Button label={text.toTerminal} kind="is-main phone-only" act={() => showTab("lab")} />
      <section>
        <h2>{text.resolveTitle}</h2>
        <Diagnosis shift={shift} spec={identity.spec} />
        <Rules rules={lab.state.exercise?.rules ?? []} />
      </section>
      <Hints shift={shift} />
      {shift.workshop === null && (
        <section>
          <Button label={text.putAside} act={() => shift.leave()} />
        </section>
      )}
    </>
  );
}

export function Diagnosis({ shift, spec }: { shift: Shift; spec: IncidentSpec }) {
  const { incident, lab } = shift;
  const named = useComputed(() => lab.watched() && incident.report.named).value;
  const [chosen, setChosen] = useState(named);
  useEffect(() => setChosen(named), [named]); // the terminal can name a cause too
  const choose = (slot: number, id: string) =>
    setChosen(spec.causes.map((_, i) => (i === slot ? id : (chosen[i] ?? ""))));
  const send = (verb: string) => incident.send({ type: "lab", text: [verb, ...chosen].join(" ").trim() });
  const escalate = async (): Promise<void> => {
    if (await ask({ title: text.escalateTitle, text: text.escalateText, yes: text.escalateYes, danger: true })) {
      send("escalate");
    }
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    send("resolve");
  };
  return (
    <form class="incident-diagnosis" onSubmit={submit}>
      {spec.causes.map((_, slot) => (
        <div key={slot}>
          <label for={`cause-${slot}`}>{text.cause(slot + 1, spec.causes.length)}</label>
          <select
            id={`cause-${slot}`}
            required
            value={chosen[slot] ?? ""}
            onChange={(event) => choose(slot, event.currentTarget.value)}
          >
            <option value="">{text.chooseCause}</option>
            {causeOptions(spec, (id) => id !== chosen[slot] && chosen.includes(id))}
          </select>
        </div>
      ))}
      <div class="button-row">
        <button type="submit" class="button is-main">
          {text.resolve}
        </button>
        <Button label={text.escalate} act={escalate} />
      </div>
      <div role="status">{named.length > 0 && <Feedback shift={shift} />}</div>
    </form>
  );
}

function causeOptions({ choices }: IncidentSpec, taken: (id: string) => boolean) {
  return [...new Set(choices.map(({ category }) => category))].map((group) => (
    <optgroup key={group} label={text.categories[group] ?? group}>
      {choices
        .filter(({ category }) => category === group)
        .map(({ id, title }) => (
          <option key={id} value={id} disabled={taken(id)}>
            {title}
          </option>
        ))}
    </optgroup>
  ));
}

function Feedback({ shift }: { shift: Shift }) {
  const { state, seen } = repairStep(shift) ?? {};
  if (!seen) {
    return null;
  }
  const { reboot } = shift.incident.report;
  const verifying = reboot?.what === "reboot" ? text.rebooting(seen) : text.verifying;
  const problem = reboot?.what === "reboot-failed" ? text.rebootFailed : text.notResolved;
  return (
    <p class={`incident-feedback is-${state}`}>
      {state === "holding" ? verifying : withCode(problem(seen.replace(/\.$/, "")))}
    </p>
  );
}

function Hints({ shift }: { shift: Shift }) {
  const hints = repairStep(shift)?.hints ?? [];
  const opened = shift.incident.hints.value;
  const allowed = shift.policy.hints;
  const section = useRef<HTMLElement>(null);
  const restored = useRef(opened);
  useEffect(() => {
    if (opened > restored.current) {
      section.current?.scrollIntoView({ block: "end" });
    }
  }, [opened]);
  return (
    <section ref={section}>
      <h2>{text.hints}</h2>
      <p class="incident-note">{allowed ? text.hintsNote : text.hintsOff}</p>
      <ol aria-live="polite">
        {hints.slice(0, opened).map((hint) => (
          <li class="hint" key={hint}>
            {withLinks(hint)}
          </li>
        ))}
      </ol>
      {allowed && opened < hints.length && (
        <Button label={text.nextHint(opened + 1, hints.length)} kind="is-small" act={() => shift.openHint()} />
      )}
    </section>
  );
}
