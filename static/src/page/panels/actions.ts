/** What can be done to a member, a link or a message, and the `lab …` line that does it. */

import { distanceOf, isCutOff, routesFrom } from "../../core/sites.ts";
import { DEFAULT_FSYNC_MICROS, linkUp, type MachineView, type MemberView, type Message, type Route, sidesOf, type SiteView, type State } from "../../core/state.ts";
import { strings } from "../strings.ts";
import type { Control } from "./visibility.ts";

export interface Action {
  readonly label: string;
  /** Without "lab ". */
  readonly text: string;
  readonly danger?: boolean;
  /** Shown in a row with its like, under the words they share. */
  readonly short?: string;
}

export interface ActionGroup {
  readonly title: string;
  readonly actions: readonly Action[];
  /** The name by which a page can hide the group. */
  readonly control?: Control;
}

const CLIENT_PORT = 2379;
const PEER_PORT = 2380;

/** actionsFor offers only what makes sense for a member as it is. */
export function actionsFor(state: State, member: MemberView): ActionGroup[] {
  const ports = [CLIENT_PORT, PEER_PORT].map((port) => portAction(member, port));
  const groups: ActionGroup[] = [
    { title: strings.menuGroups.process, actions: processActions(member) },
    { title: strings.menuGroups.network, actions: networkActions(state, member), control: "menu-network" },
    { title: strings.menuGroups.timeouts, actions: timeoutActions(member), control: "menu-timeouts" },
    { title: strings.menuGroups.disk, actions: diskActions(member), control: "menu-disk" },
    { title: strings.menuGroups.firewall, actions: ports, control: "menu-firewall" },
  ];
  return groups.filter((group) => group.actions.length > 0);
}

/** machineActions are for a machine with power of its own. */
export function machineActions({ name, on }: MachineView): ActionGroup[] {
  return [powerActions(`power ${name}`, on)];
}

function powerActions(command: string, on: boolean): ActionGroup {
  const { actions } = strings;
  const power = on ? { label: actions.unplug, text: `${command} off`, danger: true } : { label: actions.plugIn, text: `${command} on` };
  return { title: strings.menuGroups.power, actions: [power] };
}

/** Includes each of the site's links, because not all of them have a label in the diagram. */
export function siteActions(state: State, site: SiteView): ActionGroup[] {
  const { cutOff, reconnect, repair } = strings.siteActions;
  const command = `site ${site.name}`;
  const routes = routesFrom(state, site.name);
  const cut = { label: cutOff, text: `${command} cut` };
  const heal = { label: reconnect, text: `${command} heal` };
  // The cuts of a lone site may affect only machines without a member, which no event reports.
  const whole = isCutOff(state, site) ? [heal] : routes.length === 0 ? [cut, heal] : [cut];
  const links = routes.map((route) => routeAction(route, route.up ? strings.actions.cut(route.to) : repair(route.to)));
  return [powerActions(command, site.on), { title: strings.menuGroups.network, actions: [...whole, ...links] }];
}

export function routeActions(route: Route): ActionGroup[] {
  const label = route.up ? strings.actions.cutBoth : strings.actions.healLink;
  return [{ title: strings.menuGroups.link, actions: [routeAction(route, label)] }];
}

function routeAction({ from, to, up }: Route, label: string): Action {
  return { label, text: `site ${from} ${to} ${up ? "cut" : "heal"}` };
}

/** linkActions are for the two directions between a pair of members. */
export function linkActions(state: State, a: string, b: string): ActionGroup[] {
  const there = linkUp(state, a, b);
  const back = linkUp(state, b, a);
  const { actions } = strings;
  const list: Action[] = [];
  if (there || back) {
    list.push({ label: actions.cutBoth, text: `cut ${a} ${b}` });
  }
  if (there) {
    list.push({ label: actions.cutOneWay(a, b), text: `cut ${a} ${b} --one-way` });
  }
  if (back) {
    list.push({ label: actions.cutOneWay(b, a), text: `cut ${b} ${a} --one-way` });
  }
  list.push({ label: actions.healLink, text: `heal ${a} ${b}` });
  const groups: ActionGroup[] = [{ title: strings.menuGroups.link, actions: list }];
  if (there && back) {
    // `lab latency` replaces the distance, which may be longer than these.
    const usual = distanceOf(state, a, b) / 1000;
    const atLeast = (millis: number): number => Math.max(millis, 2 * usual);
    const delays = [
      { label: actions.slowLink, text: `latency ${a} ${b} ${atLeast(200)}ms` },
      { label: actions.jitterLink, text: `latency ${a} ${b} ${atLeast(50)}ms --jitter 40ms` },
      { label: actions.usualLink, text: `latency ${a} ${b} ${usual}ms` },
      { label: actions.lossyLink, text: `loss ${a} ${b} 20` },
    ];
    groups.push({ title: strings.menuGroups.latency, actions: delays, control: "menu-latency" });
  }
  return groups;
}

/** messageActions are about the next message of its kind: the one that is pressed has landed before a line can be run. */
export function messageActions(message: Message): ActionGroup[] {
  const which = `${message.msg} ${message.from} ${message.to}`;
  const { actions } = strings;
  return [
    {
      title: strings.menuGroups.message,
      actions: [
        { label: actions.dropNext, text: `drop ${which}` },
        { label: actions.delayNext, text: `delay ${which} 500ms` },
      ],
    },
  ];
}

/** Only who may stand for election has a timeout worth changing. */
function timeoutActions(m: MemberView): Action[] {
  const { actions } = strings;
  return m.state !== "up" && m.state !== "paused"
    ? []
    : [
        { label: actions.timeoutShort, text: `timeouts ${m.name} 500ms` },
        { label: actions.timeoutLong, text: `timeouts ${m.name} 5s` },
        { label: actions.timeoutDefault, text: `timeouts ${m.name} default` },
      ];
}

function processActions(m: MemberView): Action[] {
  const verbs = {
    up: ["kill", "stop", "pause"],
    starting: ["kill", "stop"],
    paused: ["resume", "kill"],
    down: ["start"],
  } as const;
  return verbs[m.state].map((verb) => ({ label: strings.actions[verb], text: `${verb} ${m.name}`, danger: verb === "kill" }));
}

function networkActions(state: State, m: MemberView): Action[] {
  const peers = state.names.filter((name) => name !== m.name);
  if (peers.length === 0) {
    return [];
  }
  const actions: Action[] = [];
  const side = sidesOf(state).find((names) => names.includes(m.name)) ?? [];
  if (side.length > 1) {
    actions.push({ label: strings.actions.isolate, text: `partition ${m.name}` });
  }
  for (const peer of peers) {
    if (linkUp(state, m.name, peer) || linkUp(state, peer, m.name)) {
      actions.push({ label: strings.actions.cut(peer), text: `cut ${m.name} ${peer}`, short: peer });
    }
  }
  if ([...state.links.values()].some((link) => !link.up)) {
    actions.push({ label: strings.actions.heal, text: "heal" });
  }
  return actions;
}

function diskActions(m: MemberView): Action[] {
  const actions: Action[] = [];
  const slow = m.disk.fsyncMicros > DEFAULT_FSYNC_MICROS;
  if (!slow) {
    actions.push({ label: strings.actions.diskSlow, text: `disk ${m.name} slow 200ms` });
  }
  if (!m.disk.full) {
    actions.push({ label: strings.actions.diskFull, text: `disk ${m.name} full` });
  }
  if (slow || m.disk.full || m.disk.corrupt) {
    actions.push({ label: strings.actions.diskOk, text: `disk ${m.name} ok` });
  }
  if (m.state === "down") {
    actions.push({ label: strings.actions.wipe, text: `wipe ${m.name}`, danger: true });
  }
  return actions;
}

function portAction(m: MemberView, port: number): Action {
  const closed = m.closedPorts.includes(port);
  return {
    label: closed ? strings.actions.openPort(port) : strings.actions.closePort(port),
    text: `firewall ${m.name} ${port} ${closed ? "accept" : "drop"}`,
  };
}
