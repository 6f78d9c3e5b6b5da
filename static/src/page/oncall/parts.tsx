/** Components that several views of the on-call page share. */

import { useLayoutEffect, useRef } from "preact/hooks";
import { steadyStatus } from "../class/outbox.ts";
import { queueStatus } from "../class/status.ts";
import { copier } from "../copying.ts";
import { linked } from "../site.ts";
import { text } from "../strings/oncall.ts";
import { strings } from "../strings.ts";
import type { Identity } from "./incident.ts";
import { linkTo, type Shift } from "./shift.ts";

/** Shows HTML from the site build or the workshop server. */
export function Prose({ html }: { html: string }) {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (place.current !== null) {
      place.current.innerHTML = linked(html);
    }
  }, [html]);
  return <div class="prose" ref={place} />;
}

export function Byline({ shift, identity }: { shift: Shift; identity: Identity }) {
  const { number, level } = identity;
  const { workshop } = shift;
  const name = useRef<HTMLParagraphElement>(null);
  const tools = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (name.current !== null) {
      tools.current?.replaceChildren(copier(text.copyLink, linkTo(number), name.current, "is-small"));
    }
  }, [number]);
  // With the number, a learner could preview the debrief of a graded incident.
  const secret = workshop !== null && shift.lab.concealed.value;
  const place = workshop === null ? "" : queueStatus(shift.item);
  return (
    <div class="incident-byline">
      <p class="eyebrow" ref={name}>
        {secret ? text.assigned : text.incident(number)} · {text.levels[level]}
      </p>
      {workshop === null ? (
        <span ref={tools} />
      ) : (
        <p class="work-status" role="status">
          {workshop.work.moved.value ? strings.movedAway : steadyStatus(shift.item)}
        </p>
      )}
      {place !== "" && <p class="work-status">{place}</p>}
      {workshop?.work.moved.value && <Button label={strings.goOnHere} kind="is-small" act={() => location.reload()} />}
    </div>
  );
}

export function Button({ label, kind = "", act }: { label: string; kind?: string; act: () => unknown }) {
  return (
    <button type="button" class={`button ${kind}`} onClick={act}>
      {label}
    </button>
  );
}

/** One of a row of buttons that switch between views. */
export function ViewButton({ label, shown, show }: { label: string; shown: boolean; show: () => unknown }) {
  return (
    <button type="button" class="view-button" aria-pressed={shown} onClick={show}>
      {label}
    </button>
  );
}

/** The first row and the first column are headers. */
export function Table({ rows: [head = [], ...rows] }: { rows: readonly (readonly preact.ComponentChild[])[] }) {
  return (
    <table class="incident-table figure">
      <thead>
        <tr>
          {head.map((cell, i) => (
            <th key={i} scope="col">
              {cell}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([name, ...cells], row) => (
          <tr key={row}>
            <th scope="row">{name}</th>
            {cells.map((cell, i) => (
              <td key={i}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Problem({ message }: { message: string }) {
  return (
    <p class="incident-problem" role="alert">
      {message}
    </p>
  );
}
