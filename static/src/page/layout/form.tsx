/** The form of one layout. */

import type { InputHTMLAttributes } from "preact";
import { useId, useRef } from "preact/hooks";
import type { Problem } from "../../core/layout/types.ts";
import { MAX_MEMBERS, MAX_SITES } from "../../core/recording.ts";
import { text } from "../strings/layout.ts";
import type { Comparison, Side } from "./comparison.ts";
import {
  addSite,
  changeSite,
  changeTrip,
  type Draft,
  draftOf,
  givenTrips,
  keyOf,
  removeSite,
  type Setting,
  type Trip,
  tripsOf,
} from "./draft.ts";
import { Icon, sentence } from "./parts.tsx";

/** What every part of a form needs. */
interface Form {
  readonly draft: Draft;
  readonly edit: (draft: Draft) => void;
  readonly problems: readonly Problem[];
  /** Unique on the page. */
  readonly id: string;
}

export function LayoutForm({ comparison, side }: { comparison: Comparison; side: Side }) {
  const draft = side.draft.value;
  const edit = (changed: Draft): void => comparison.edit(side, changed);
  const form: Form = { draft, edit, problems: side.problems.value, id: useId() };
  const trips = tripsOf(draft);
  // The round trip within a site is a detail, unless it is the only one.
  const within = trips.filter(({ from, to }) => from === to && draft.sites.length > 1);
  const hasHiddenError = ["seeds", ...within.map((trip) => pathOf(draft, trip))].some((path) => problemOf(form, path));
  return (
    <div class="layout-form">
      <Presets comparison={comparison} form={form} />
      <Sites form={form} />
      <fieldset>
        <legend>{text.roundTrips}</legend>
        {trips.map(
          (trip) => !within.includes(trip) && <TripField key={`${trip.from}-${trip.to}`} {...{ form, trip }} />,
        )}
      </fieldset>
      <fieldset>
        <legend>{text.timing}</legend>
        <SettingField form={form} name="fsyncMs" />
        <SettingField form={form} name="heartbeatMs" />
        <SettingField form={form} name="electionMs" />
      </fieldset>
      <details ref={(details) => void (hasHiddenError && details?.setAttribute("open", ""))}>
        <summary>{text.more}</summary>
        {within.map((trip) => (
          <TripField key={trip.from} {...{ form, trip }} />
        ))}
        <SettingField form={form} name="seeds" />
      </details>
      <FieldError form={form} path="" />
    </div>
  );
}

/** `path` names a field as tools.wasm does. */
function problemOf({ problems }: Form, path: string): Problem | undefined {
  return problems.find(({ field }) => field === path);
}

function FieldError({ form, path }: { form: Form; path: string }) {
  const problem = problemOf(form, path);
  return problem === undefined ? null : (
    <p class="layout-error" id={form.id + path} role="alert" tabIndex={-1} lang="en">
      {sentence(problem.text)}
    </p>
  );
}

function Presets({ comparison, form }: { comparison: Comparison; form: Form }) {
  const { presets } = comparison.workers.config;
  const chosen = presets.find(({ layout }) => keyOf(draftOf(layout)) === keyOf(form.draft));
  const choose = (id: string): void => {
    const preset = presets.find((other) => other.id === id);
    form.edit(preset === undefined ? form.draft : draftOf(preset.layout));
  };
  return (
    <div class="layout-preset">
      <label for={`${form.id}preset`}>{text.preset}</label>
      <select
        id={`${form.id}preset`}
        value={chosen?.id ?? ""}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        <option value="" disabled>
          {text.custom}
        </option>
        {presets.map(({ id, title }) => (
          <option key={id} value={id} lang="en">
            {title}
          </option>
        ))}
      </select>
    </div>
  );
}

function Sites({ form }: { form: Form }) {
  const { draft, edit } = form;
  const fieldset = useRef<HTMLFieldSetElement>(null);
  /** Moves the focus to a site's name, because the button that was used may disappear. */
  const editAndFocus = (changed: Draft, index: number): void => {
    edit(changed);
    requestAnimationFrame(() => fieldset.current?.querySelectorAll<HTMLElement>("[type=text]")[index]?.focus());
  };
  return (
    <fieldset ref={fieldset}>
      <legend>{text.sites}</legend>
      {draft.sites.map(({ name, members }, i) => (
        <div class="layout-site" key={i}>
          <Input
            form={form}
            path={`sites.${i}.name`}
            type="text"
            aria-label={text.siteName(i + 1)}
            autocapitalize="none"
            spellcheck={false}
            value={name}
            change={(value) => changeSite(draft, i, { name: value })}
          />
          <Input
            form={form}
            path={`sites.${i}.members`}
            aria-label={text.siteMembers(name)}
            min="1"
            max={MAX_MEMBERS}
            value={members}
            change={(value) => changeSite(draft, i, { members: value })}
          />
          <button
            type="button"
            class="icon-button"
            aria-label={text.removeSite(name)}
            title={text.removeSite(name)}
            disabled={draft.sites.length === 1}
            onClick={() => editAndFocus(removeSite(draft, i), Math.max(0, i - 1))}
          >
            <Icon name="cross" />
          </button>
          <FieldError form={form} path={`sites.${i}.name`} />
          <FieldError form={form} path={`sites.${i}.members`} />
        </div>
      ))}
      <FieldError form={form} path="sites" />
      {draft.sites.length < MAX_SITES && (
        <button type="button" class="text-button" onClick={() => editAndFocus(addSite(draft), draft.sites.length)}>
          {text.addSite}
        </button>
      )}
    </fieldset>
  );
}

function pathOf(draft: Draft, { from, to }: Trip): string {
  return `roundTrips.${givenTrips(draft).findIndex((given) => given.from === from && given.to === to)}`;
}

function TripField({ form, trip }: { form: Form; trip: Trip }) {
  const [a, b] = trip.between;
  const within = trip.from === trip.to;
  return (
    <Field
      form={form}
      label={within ? text.within(a) : text.between(a, b)}
      path={pathOf(form.draft, trip)}
      placeholder={within ? text.byDefault : ""}
      value={trip.ms}
      change={(value) => changeTrip(form.draft, trip, value)}
    />
  );
}

function SettingField({ form, name }: { form: Form; name: Setting }) {
  const { draft } = form;
  const change = (value: string): Draft => ({ ...draft, [name]: value });
  return <Field {...{ form, change }} label={text.settings[name]} path={name} value={draft[name]} />;
}

interface InputProps extends Pick<InputHTMLAttributes, "aria-label" | "autocapitalize" | "inputMode" | "spellcheck"> {
  readonly form: Form;
  readonly path: string;
  readonly value: string;
  readonly change: (value: string) => Draft;
  readonly id?: string;
  readonly type?: "text";
  readonly placeholder?: string;
  readonly min?: string;
  readonly max?: number;
}

/** A number input would drop what it cannot read, and turn `2s` into 2 without a message. */
function Field({ label, ...input }: InputProps & { label: string }) {
  const id = useId();
  return (
    <div class="layout-field">
      <label for={id}>{label}</label>
      <Input id={id} type="text" inputMode="decimal" {...input} />
      <FieldError form={input.form} path={input.path} />
    </div>
  );
}

function Input({ form, path, change, type, ...attributes }: InputProps) {
  // The total is an error of every count.
  const problem = problemOf(form, path) ?? (path.endsWith(".members") ? problemOf(form, "sites") : undefined);
  return (
    <input
      {...attributes}
      type={(type ?? "number") as "number"}
      autocomplete="off"
      aria-invalid={problem !== undefined}
      aria-describedby={problem && form.id + problem.field}
      onInput={({ currentTarget }) => form.edit(change(currentTarget.value))}
    />
  );
}
