/** The stage in words: one line above it, and a table that says all of it. */

import { type Signal, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { balancedBy, holderOf, podsByNode } from "../../core/kubernetes.ts";
import { routesFrom } from "../../core/sites.ts";
import { hasStarted, type MachineView, type MemberView, type ObjectView, roleOf, type State } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { showWhenLoaded } from "../course/pending.ts";
import { strings } from "../strings.ts";
import type { Tool } from "../stage/gestures.ts";
import { TERM_COLOURS } from "../stage/member.ts";
import type { Undo } from "../stage/undo.ts";
import { Columns } from "./columns.tsx";
import { isShown } from "./visibility.ts";

/** The table replaces the picture. */
export const tableShown = signal(false);

/** Escape closes the table, wherever the keyboard is but in what has an Escape of its own. */
function closeWithEscape(event: KeyboardEvent): void {
  const elsewhere = event.target instanceof Element && event.target.closest(".terminal, dialog, .menu, .pace, .exercise") !== null;
  if (event.key === "Escape" && tableShown.value && !event.defaultPrevented && !elsewhere) {
    event.preventDefault();
    tableShown.value = false;
    document.querySelector<HTMLElement>('[aria-controls="stage-table"]')?.focus();
  }
}

export function StageHead({ lab, tool, undo }: { lab: Lab; tool: Signal<Tool>; undo: Undo }) {
  const state = lab.watched();
  useEffect(() => {
    addEventListener("keydown", closeWithEscape);
    return () => removeEventListener("keydown", closeWithEscape);
  }, []);
  const { leader, facts, sides } = strings.summary(state);
  const term = state.members.get(leader)?.term ?? 0;
  const legend = (): void => {
    const { objects, sites } = state;
    void showWhenLoaded(import("./legend.tsx"), ({ showLegend }) => showLegend(objects.size > 0, sites.size > 0));
  };
  return (
    <div class="stage-head">
      <Glance state={state} />
      <p class="summary">
        {state.names.length === 0 ? (
          ""
        ) : (
          <>
            <span class={`summary-leader${term === 0 ? " is-none" : ""}`} data-term={term % TERM_COLOURS}>
              {term === 0 ? leader : strings.leads(leader)}
            </span>
            {sides === "" ? null : <span class="summary-sides">{sides}</span>}
            {facts.map((fact) => (
              <span class="summary-fact figure" key={fact}>
                {fact}
              </span>
            ))}
          </>
        )}
      </p>
      <div class="stage-tools">
        <UndoButton undo={undo} />
        {isShown("network") && <Tools tool={tool} />}
        {(isShown("table") || tableShown.value) && (
          <button type="button" class="tool" aria-expanded={tableShown.value} aria-controls="stage-table" onClick={() => (tableShown.value = !tableShown.value)}>
            {strings.table}
          </button>
        )}
        <button type="button" class="tool" aria-haspopup="dialog" onClick={legend}>
          {strings.legend}
        </button>
      </div>
      {isShown("network") && <p class="tool-help">{strings.toolHelp[tool.value]}</p>}
    </div>
  );
}

/** Glance is the cluster where there is no room for the stage; the words beside it say the same. */
function Glance({ state }: { state: State }) {
  return (
    <div class="glance" aria-hidden="true">
      {[...state.members.values()].filter(({ removed }) => !removed).map((member) => (
        <i key={member.name} class={member.state === "up" ? `is-${roleOf(member)}` : "is-down"} data-term={member.term % TERM_COLOURS}>
          {member.name}
        </i>
      ))}
    </div>
  );
}

function UndoButton({ undo }: { undo: Undo }) {
  const line = undo.next.value;
  return line === null ? null : (
    <button type="button" class="text-button" title={strings.undoTitle(line)} onClick={() => undo.undo()}>
      {strings.undo}
    </button>
  );
}

/** What dragging over the picture does. */
function Tools({ tool }: { tool: Signal<Tool> }) {
  const one = (name: Tool, label: string, title: string, path: string) => (
    <button type="button" class="tool" aria-pressed={tool.value === name} aria-label={label} title={title} onClick={() => (tool.value = name)}>
      <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
        <path d={path} />
      </svg>
      <span>{label}</span>
    </button>
  );
  return (
    <div class="tool-choice" role="group" aria-label={strings.tools}>
      {one("cut", strings.toolCut, strings.toolCutTitle, "M5.7 5.3L14 11.6M5.7 10.7L14 4.4M4 2.2a2 2 0 1 0 .01 0M4 9.8a2 2 0 1 0 .01 0")}
      {one("box", strings.toolBox, strings.toolBoxTitle, "M2 5.5V3.5A1.5 1.5 0 0 1 3.5 2h2M10.5 2h2A1.5 1.5 0 0 1 14 3.5v2M14 10.5v2a1.5 1.5 0 0 1-1.5 1.5h-2M5.5 14h-2A1.5 1.5 0 0 1 2 12.5v-2M8 5.8a2.2 2.2 0 1 0 .01 0")}
    </div>
  );
}

/** The textual twin: always there for those who do not see the picture, for the others on demand. */
export function StageTwin({ lab }: { lab: Lab }) {
  const state = lab.watched();
  const pods = podsByNode(state);
  // What scrolls can be reached with the keyboard.
  const region = { class: "twin", role: "region" as const, tabIndex: 0, "aria-label": strings.table };
  return (
    <div id="stage-table" {...(tableShown.value ? region : { class: "visually-hidden" })}>
      <table>
        <caption>{strings.tableCaption}</caption>
        <Columns names={strings.columns} />
        <tbody>{[...state.members.values()].map((member) => row(member, state))}</tbody>
      </table>
      {state.sites.size === 0 ? null : (
        <table class="is-wordy">
          <caption>{strings.sitesCaption}</caption>
          <Columns names={strings.siteColumns} />
          <tbody>
            {[...state.sites.values()].map((site) => (
              <tr key={site.name}>
                <th scope="row">{site.name}</th>
                <td>{strings.siteTrouble(state, site) || strings.power(true)}</td>
                <td>{site.machines.join(", ")}</td>
                <td>{routesFrom(state, site.name).map(strings.routeTo).join(", ") || "–"}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {state.machines.size === 0 ? null : (
        <table class="is-wordy">
          <caption>{strings.machinesCaption}</caption>
          <Columns names={strings.machineColumns} />
          <tbody>
            {[...state.machines.values()].map((machine) => (
              <MachineRow key={machine.name} state={state} machine={machine} pods={pods.get(machine.name) ?? []} />
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

function MachineRow({ state, machine, pods }: { state: State; machine: MachineView; pods: readonly ObjectView[] }) {
  const { name, on, role, answers, programs } = machine;
  const planes = role === "load-balancer" ? balancedBy(state, machine) : [];
  const about = (program: string): string => {
    if (planes.length > 0) {
      return strings.sends(planes);
    }
    return holderOf(state, program) === name ? strings.holdsLease : program === "kube-apiserver" && answers === false ? strings.notReady : "";
  };
  const runs = [...programs].filter(([, { up }]) => up).map(([program]) => (about(program) === "" ? program : `${program} (${about(program)})`));
  const ended = [...programs].filter(([, { up }]) => !up).map(([program, { code }]) => (code === 0 ? program : `${program} (${code})`));
  const node = state.objects.get(`nodes ${name}`)?.state ?? "–";
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>{strings.power(on)}</td>
      <td>{node.replace(",", ", ")}</td>
      <td>{node === "–" && pods.length === 0 ? "–" : strings.podCounts(pods)}</td>
      <td>{runs.join(", ") || "–"}</td>
      <td>{ended.join(", ") || "–"}</td>
    </tr>
  );
}

function row(m: MemberView, state: State) {
  const alive = hasStarted(m);
  const cut = state.names.filter((name) => name !== m.name && state.links.get(`${m.name}>${name}`)?.up === false);
  const faults = [strings.memberFaults(m), cut.length > 0 ? `cut from ${cut.join(" ")}` : ""].filter((part) => part !== "").join(", ");
  return (
    <tr key={m.name}>
      <th scope="row">{m.name}</th>
      <td>{strings.stateOf(m)}</td>
      <td>{alive ? strings.roles[roleOf(m)] : "–"}</td>
      <td class="figure">{m.term}</td>
      <td>{alive && m.leader !== "" ? m.leader : "–"}</td>
      <td class="figure">{m.log.last}</td>
      <td class="figure">{alive ? m.log.committed : "–"}</td>
      <td class="figure">{alive ? m.log.applied : "–"}</td>
      <td class="figure">{m.rev}</td>
      <td>{faults === "" ? strings.none : faults}</td>
    </tr>
  );
}
