/** The compact cluster diagram: one row with a tile per machine, or per member if there are no machines. */

import { standingOf } from "../../core/kubernetes.ts";
import { bySite, isRouteCut } from "../../core/sites.ts";
import { roleOf, type State, sidesOf } from "../../core/state.ts";
import type { Layout } from "../dock/layout.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import { TERM_COLOURS } from "./member.ts";
import { SiteTag } from "./sites.tsx";
import { type OpenMenu, opener } from "./subject.ts";
import { memberLabel } from "./words.ts";

export function CompactDiagram({ lab, layout, openMenu }: { lab: Lab; layout: Layout; openMenu: OpenMenu }) {
  return layout.compact.value ? <Tiles lab={lab} openMenu={openMenu} /> : null;
}

export function Tiles({ lab, openMenu }: { lab: Lab; openMenu: OpenMenu }) {
  const state = lab.watched();
  const lit = lab.spotlight.value?.members ?? [];
  const tile = (name: string) => {
    const member = state.members.get(name);
    const machine = state.machines.get(name);
    const role = member ? strings.etcdIs(memberLabel(member)) : machine && strings.machineRoles[machine.role];
    const problems = problemsOf(state, name).join(" · ");
    const subject = { is: machine ? "machine" : "member", name } as const;
    return (
      <li key={name}>
        <button
          {...opener(openMenu, subject)}
          class={`tile${problems === "" ? "" : " has-problem"}${lit.includes(name) ? " is-lit" : ""}`}
          title={[name, role, problems].join("\n").trim()}
        >
          <strong>{name}</strong>{" "}
          <span>
            {member && <i class={`is-${member.state} is-${roleOf(member)}`} data-term={member.term % TERM_COLOURS} />}
            {role}
          </span>{" "}
          <span class="tile-state">{problems || state.objects.get(`nodes ${name}`)?.state}</span>
        </button>
      </li>
    );
  };
  return (
    <ul class="tiles" aria-label={strings.compactDiagram}>
      {bySite(state, [...new Set([...state.machines.keys(), ...state.names])]).map(({ site, names }) =>
        site === "" ? (
          names.map(tile)
        ) : (
          <li key={site} class="tile-site">
            <SiteTag state={state} name={site} trips={names.length > 1 ? "each" : "range"} openMenu={openMenu} />
            <ul class="tiles">{names.map(tile)}</ul>
          </li>
        ),
      )}
    </ul>
  );
}

function problemsOf(state: State, name: string): string[] {
  const machine = state.machines.get(name);
  if (machine?.on === false) {
    return [strings.noPower];
  }
  const member = state.members.get(name);
  const sides = sidesOf(state);
  const side = sides.length > 1 ? sides.find((names) => names.includes(name)) : undefined;
  const node = standingOf(state, name);
  const down = [...(machine?.programs ?? [])].filter(([, { up }]) => !up).map(([p]) => p.replace("kube-", ""));
  return [
    node?.ready === false && strings.standing.unready,
    node?.cordoned && strings.standing.cordoned,
    down.length > 0 && strings.programsDown(down),
    machine?.answers === false && !down.includes("apiserver") && strings.apiNotReady,
    member && strings.memberFaults(member),
    state.names.some((peer) => state.links.get(`${name}>${peer}`)?.up === false && !isRouteCut(state, name, peer)) &&
      (side === undefined ? strings.linksCut : strings.cutOffWith(side.filter((peer) => peer !== name))),
  ].flatMap((problem) => problem || []);
}
