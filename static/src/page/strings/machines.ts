/** The sentences of machines that have processes of their own, and of the editor over the terminal. */

import { type Balanced, lookOf, type PodLook, type Standing } from "../../core/kubernetes.ts";
import type { MachineView, ObjectView } from "../../core/state.ts";

const roles = { "control-plane": "control plane", etcd: "etcd", worker: "worker", "load-balancer": "load balancer", server: "server" } as const;

const looks: Readonly<Record<PodLook, string>> = { running: "running", pending: "pending", failing: "failing", terminating: "terminating", completed: "completed" };

const standings = { unready: "NotReady", cordoned: "cordoned" } as const;

/** podCounts is "9 pods: 8 running, 1 pending", or "no pods". */
function podCounts(pods: readonly ObjectView[]): string {
  const parts = Object.entries(looks)
    .map(([look, word]) => [pods.filter((pod) => lookOf(pod) === look).length, word] as const)
    .filter(([n]) => n > 0)
    .map(([n, word]) => `${n} ${word}`);
  return pods.length === 0 ? "no pods" : `${pods.length} ${pods.length === 1 ? "pod" : "pods"}: ${parts.join(", ")}`;
}

function standingWords(standing: Standing | null): string {
  return standing === null ? "" : [standing.ready ? "" : standings.unready, standing.cordoned ? standings.cordoned : ""].filter((word) => word !== "").join(", ");
}

export const machines = {
  machineRoles: roles,
  etcdOn: "etcd",
  noPower: "powered off",
  standing: standings,
  podTitle: ({ name, state, ready, wanted, restarts }: ObjectView) => `${name}: ${state}, ${ready}/${wanted} ready${restarts > 0 ? `, ${restarts} ${restarts === 1 ? "restart" : "restarts"}` : ""}`,
  podsOf: (name: string, standing: Standing | null, pods: readonly ObjectView[]) => [name, standingWords(standing), podCounts(pods)].filter((part) => part !== "").join(", "),
  podsWaiting: (n: number) => (n === 1 ? "1 unscheduled pod" : `${n} unscheduled pods`),
  podCounts,
  podLegend: {
    running: "pod: running",
    pending: "pod: pending, or not ready yet",
    failing: "pod: failing",
    terminating: "pod: terminating",
    completed: "pod: completed",
    leads: "holds the leader lease: the other replicas are on standby",
    unready: "NotReady: the kubelet has stopped reporting",
    cordoned: "cordoned: no new pods are scheduled here",
  },
  holdsLease: "holds the lease",
  notReady: "not ready",
  sendsShort: (gets: number, of: number) => `routes to ${gets} of ${of}`,
  sends: (planes: readonly Balanced[]) => {
    const those = (which: boolean) => planes.filter(({ gets }) => gets === which).map(({ name }) => name).join(", ");
    return [those(true) === "" ? "routes to no API server" : `routes to ${those(true)}`, those(false) === "" ? "" : `not to ${those(false)}`].filter((part) => part !== "").join("; ");
  },
  programEnded: (code: number) => (code === 0 ? "exited" : `exited with code ${code}`),
  machineFacts: ({ on, role, address, programs }: MachineView) => {
    const ended = [...programs].filter(([, { up }]) => !up).map(([name]) => name);
    return [on ? roles[role] : "powered off", address, on && ended.length > 0 ? `exited: ${ended.join(", ")}` : ""].filter((fact) => fact !== "").join(" · ");
  },
  editorOf: (path: string) => `Editor: ${path}`,
  editorSave: "Save",
  editorClose: "Close",
  editorSaved: "Saved",
  editorUnsaved: "You have unsaved changes. Close again to discard them.",
  editorUnsavedNano: "You have unsaved changes. Press Y to save them or N to discard them.",
  editorByLines: "Type ex commands instead",

  machinesCaption: "What runs on each machine",
  machineColumns: ["Machine", "Power", "Node", "Pods", "Running", "Exited"],
  power: (on: boolean) => (on ? "on" : "off"),
} as const;
