/** The machines of a world that has them, as boxes under the members: what runs on each, what has ended, and its pods as etcd has them. */

import type { ReadonlySignal } from "@preact/signals";
import { balancedBy, holderOf, podsByNode, type Standing, standingOf, waiting } from "../../core/kubernetes.ts";
import type { MachineView, ObjectView, State } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import { PodDots } from "./pods.tsx";
import type { Box, Racks, Wire } from "./racks.ts";
import { COUNT, fitsBeside, labelsThatFit, noteWidth, PADDING, type Room, roomIn, SMALL_LETTER } from "./room.ts";
import { type OpenMenu, opener } from "./subject.ts";

/** Of these programs one works, by a lease; the others like it wait. */
const LEADING = ["kube-scheduler", "kube-controller-manager"] as const;

/** What short names of programs lack. */
const KUBE = "kube-";

/** Where boxes and wires are; unit is the size of a pixel beside type of 16 pixels, which grows with the window. */
export interface Placed extends Pick<Racks, "boxes" | "wires"> {
  readonly unit: number;
}

/** The foot of the stage while pods wait for a node. */
export const FOOT = 26;

/** The sign of a node that is not as it should be, and the sign with its word. */
const SIGN = 21;
const WORD = 84;

/** A member is drawn by itself, and containerd is worth a word only when it is gone. */
const quiet = (name: string, up: boolean): boolean => name === "etcd" || (name === "containerd" && up);

interface Props {
  readonly lab: Lab;
  readonly placed: ReadonlySignal<Placed | null>;
  readonly openMenu: OpenMenu;
  /** Asked to tell more of what has to do with a machine, or with no machine yet. */
  readonly showObjects: (name: string) => void;
}

export function MachineBoxes({ lab, placed, openMenu, showObjects }: Props) {
  const state = lab.watched();
  if (placed.value === null) {
    return null;
  }
  const { boxes, wires, unit } = placed.value;
  const pods = podsByNode(state);
  const lit = lab.spotlight.value?.members ?? [];
  return (
    <>
      <Wires state={state} wires={wires} />
      {boxes.map((box) => {
        const machine = state.machines.get(box.name);
        return machine === undefined ? null : (
          <MachineBox key={box.name} state={state} machine={machine} box={box} unit={unit} pods={pods.get(box.name) ?? []} lit={lit.includes(box.name)} openMenu={openMenu} showObjects={showObjects} />
        );
      })}
      <Waiting pods={waiting(state)} showObjects={showObjects} />
    </>
  );
}

interface BoxProps extends Pick<Props, "openMenu" | "showObjects"> {
  readonly state: State;
  readonly machine: MachineView;
  readonly box: Box;
  readonly unit: number;
  readonly pods: readonly ObjectView[];
  readonly lit: boolean;
}

function MachineBox({ state, machine, box, unit, pods, lit, openMenu, showObjects }: BoxProps) {
  const { name, on, role } = machine;
  const standing = standingOf(state, name);
  const leads = LEADING.filter((program) => holderOf(state, program) === name);
  const room = roomIn(box.words / unit, box.height / unit, role, name);
  const place = { left: `${box.x}px`, top: `${box.y}px`, width: `${box.width}px`, height: `${box.height}px`, "--words": `${box.words}px` };
  const trouble = standing === null || !on ? "" : `${standing.ready ? "" : " is-unready"}${standing.cordoned ? " is-cordoned" : ""}`;
  const note = !on ? strings.noPower : role === "etcd" || role === "server" ? "" : strings.machineRoles[role];
  const noteInHead = note !== "" && fitsBeside(name, note, room);
  const oneLine = room.shape === "low" || room.shape === "line";
  let about = null;
  if (!on && !noteInHead) {
    // Without room for the words, the dashed border shows it.
    const shown = [note, strings.power(false)].find((text) => noteWidth(text) <= room.width);
    about = <span class={shown === undefined ? "visually-hidden" : "machine-dark"}>{shown ?? note}</span>;
  } else if (role === "load-balancer") {
    about = <Sends state={state} machine={machine} width={room.width} />;
  } else if (standing !== null || pods.length > 0) {
    about = <Pods name={name} standing={standing} pods={pods} leads={leads} room={room} showObjects={showObjects} />;
  }
  return (
    <div class={`machine is-${room.shape}${on ? "" : " is-off"}${trouble}${lit ? " is-lit" : ""}`} style={place}>
      <p class="machine-head">
        <button {...opener(openMenu, { is: "machine", name })} class="machine-name">
          {name}
        </button>
        {noteInHead ? <span class={on ? "machine-role" : "machine-dark"}>{note}</span> : null}
        {oneLine ? about : null}
      </p>
      {oneLine ? null : about}
      {on && room.lines > 0 ? <Programs machine={machine} leads={leads} room={room} width={box.words / unit - PADDING} /> : null}
    </div>
  );
}

/** Estimated widths in css/glyphs.css: a label's frame and gap, and the mark of a lease. */
const LABEL = { frame: 14, lease: 13 };

/** Where there is not room for all, what is wrong stays longest, and then what holds a lease. */
function Programs({ machine, leads, room, width }: { machine: MachineView; leads: readonly string[]; room: Room; width: number }) {
  const all = [...machine.programs]
    .filter(([program, { up }]) => !quiet(program, up))
    .map(([program, { up, code }]) => {
      const useless = up && program === "kube-apiserver" && machine.answers === false;
      const state = !up ? "is-down" : useless ? "is-useless" : leads.includes(program) ? "is-leading" : "";
      const name = room.short ? program.replace(KUBE, "") : program;
      const note = useless ? strings.notReady : up ? "" : strings.programEnded(room.short ? 0 : code);
      const letters = name.length + (note === "" ? 0 : note.length + 2);
      const wide = letters * SMALL_LETTER + LABEL.frame + (state === "is-leading" ? LABEL.lease : 0);
      return { program, state, name, note, width: wide, rank: note !== "" ? 0 : state !== "" ? 1 : 2 };
    });
  const shown = labelsThatFit(all, width, room.lines);
  const others = all.filter((label) => !shown.includes(label));
  return (
    <ul class="machine-programs">
      {shown.map(({ program, state, name, note }) => (
        <li key={program} class={state}>
          {name === program ? null : <span class="visually-hidden">{KUBE}</span>}
          {name}
          {state === "is-leading" ? <span class="visually-hidden"> ({strings.holdsLease})</span> : null}
          {note === "" ? null : <small>{note}</small>}
        </li>
      ))}
      {others.length === 0 ? null : (
        <li class={others.some(({ note }) => note !== "") ? "is-down" : ""} title={others.map(({ program, note }) => `${program} ${note}`).join("\n")}>
          +{others.length}
        </li>
      )}
    </ul>
  );
}

interface PodsProps extends Pick<Props, "showObjects"> {
  readonly name: string;
  readonly standing: Standing | null;
  readonly pods: readonly ObjectView[];
  readonly leads: readonly string[];
  readonly room: Room;
}

function Pods({ name, standing, pods, leads, room, showObjects }: PodsProps) {
  const signs = standing === null ? [] : [...(standing.ready ? [] : ["unready" as const]), ...(standing.cordoned ? ["cordoned" as const] : [])];
  const wordy = room.wordy && signs.length * WORD + COUNT <= room.width;
  const shown = signs.slice(0, wordy ? undefined : Math.max(0, Math.floor(room.width / SIGN)));
  const width = room.width - shown.length * (wordy ? WORD : SIGN);
  const says = strings.podsOf(name, standing, pods);
  return (
    <button type="button" class="pods" aria-label={says} title={says} onClick={() => showObjects(name)}>
      {shown.map((sign) => (
        <span key={sign} class={`standing is-${sign}`}>
          <svg viewBox="-6 -6 12 12" aria-hidden="true">
            <path d={standingShapes[sign]} />
          </svg>
          {wordy ? strings.standing[sign] : null}
        </span>
      ))}
      <PodDots pods={pods} leads={leads.map((program) => `kube-system/${program}-${name}`)} width={width} height={room.height} />
    </button>
  );
}

/** A node that nobody hears of, and one that gets no new pods. */
export const standingShapes = {
  unready: "M-5,0a5,5 0 1,1 10,0a5,5 0 1,1 -10,0M0,-2.4V0.4M0,2.5v.01",
  cordoned: "M-5,0a5,5 0 1,1 10,0a5,5 0 1,1 -10,0M-3.5,3.5L3.5,-3.5",
} as const;

/** Where a load balancer sends to, in words beside its wires. */
function Sends({ state, machine, width }: { state: State; machine: MachineView; width: number }) {
  const planes = balancedBy(state, machine);
  const n = planes.filter(({ gets }) => gets).length;
  const shown = [strings.sendsShort(n, planes.length), `${n}/${planes.length}`].find((text) => noteWidth(text) <= width);
  return planes.length === 0 ? null : (
    <span class={`machine-sends${n === 0 ? " is-none" : ""}`}>
      <span aria-hidden="true">{shown}</span>
      <span class="visually-hidden">{strings.sends(planes)}</span>
    </span>
  );
}

function Wires({ state, wires }: { state: State; wires: readonly Wire[] }) {
  const gets = new Map(
    [...state.machines.values()].filter(({ role }) => role === "load-balancer").flatMap((one) => balancedBy(state, one).map((to) => [`${one.name}>${to.name}`, to.gets] as const)),
  );
  const known = wires.map((wire) => ({ ...wire, gets: gets.get(`${wire.from}>${wire.to}`) })).filter((wire) => wire.gets !== undefined);
  return known.length === 0 ? null : (
    <svg class="wires" aria-hidden="true">
      {known
        .sort((a, b) => Number(a.gets) - Number(b.gets)) // what works lies on top
        .map(({ from, to, path, end, gets: works }) => (
          <g key={`${from}>${to}`} class={works === true ? "" : "is-idle"}>
            <path d={path} />
            <path class="wire-end" transform={`translate(${end.x},${end.y})`} d={works === true ? "M-6,-3.5L0,0L-6,3.5Z" : "M-8,-3L-2,3M-2,-3L-8,3"} />
          </g>
        ))}
    </svg>
  );
}

function Waiting({ pods, showObjects }: Pick<Props, "showObjects"> & { pods: readonly ObjectView[] }) {
  return pods.length === 0 ? null : (
    <button type="button" class="pods pods-waiting" onClick={() => showObjects("Pending")}>
      {strings.podsWaiting(pods.length)}
      <PodDots pods={pods} leads={[]} width={150} height={17} />
    </button>
  );
}
