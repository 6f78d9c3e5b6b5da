/** What the world and its parts tell: machines, links, disks, keys, faults. */

import { faultText } from "../faults.ts";
import { seenIn } from "../kubernetes.ts";
import { DEFAULT_FSYNC_MICROS, DEFAULT_LATENCY_MICROS, ELECTION_TIMEOUT_MICROS, emptyState, leaderOf, linkKey, MAX_KEYS, MAX_OBJECTS } from "../state.ts";
import type { Handlers } from "./handlers.ts";
import { forgetDisk, newMember, restoreLog } from "./members.ts";
import { notice } from "./notices.ts";
import { foldProcess } from "./processes.ts";

export const world: Handlers = {
  world(state, event) {
    Object.assign(state, emptyState(), { t: event.t, events: state.events, version: state.version });
    state.epoch = event.epoch;
    state.seed = event.seed ?? 0;
    state.names = [...event.members];
    state.voters = [...event.members];
    for (const name of event.members) {
      state.members.set(name, newMember(name, event.addresses[name] ?? ""));
    }
  },

  ready(state) {
    state.ready = true;
  },

  api(state, event) {
    const machine = state.machines.get(event.member);
    if (machine === undefined) {
      return;
    }
    if (machine.answers !== null) {
      notice(state, event.t, "api", event.state, { member: event.member });
    }
    machine.answers = event.state === "up";
  },

  object(state, event) {
    const id = `${event.what} ${event.key}`;
    const was = state.objects.get(id);
    if (event.state === "gone") {
      state.objects.delete(id);
    } else if (was !== undefined || state.objects.size < MAX_OBJECTS) {
      const seen = seenIn(event);
      state.objects.set(id, seen);
      if (seen.kind === "nodes" && was !== undefined && was.state !== seen.state) {
        notice(state, event.t, "node", seen.state, { member: seen.name });
      }
    }
  },

  machine(state, event) {
    const known = state.machines.get(event.member);
    if (known === undefined) {
      const address = event.addresses?.[event.member] ?? "";
      state.machines.set(event.member, { name: event.member, address, role: event.what, on: event.state === "on", answers: null, programs: new Map() });
      return;
    }
    known.on = event.state === "on";
    notice(state, event.t, "machine", event.state, { member: event.member });
  },

  process: foldProcess,

  fault(state, event) {
    notice(state, event.t, "fault", event.verb, {
      member: event.members?.[0] ?? "",
      text: faultText(event),
    });
  },

  link(state, event) {
    const key = linkKey(event.from, event.to);
    state.links.set(key, {
      from: event.from,
      to: event.to,
      up: event.state !== "cut",
      latencyMicros: event.latencyMicros ?? DEFAULT_LATENCY_MICROS,
      jitterMicros: event.jitterMicros ?? 0,
      lossPermille: event.lossPermille ?? 0,
    });
  },

  site(state, { what: name, members: machines, state: power }) {
    if (machines === undefined) {
      state.sites.delete(name);
    } else {
      state.sites.set(name, { name, machines, on: power !== "off" });
    }
  },

  route(state, event) {
    for (const [from, to] of [[event.from, event.to], [event.to, event.from]] as const) {
      state.routes.set(linkKey(from, to), { from, to, up: event.state !== "cut", roundTripMicros: event.latencyMicros ?? 0 });
    }
  },

  disk(state, event) {
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    member.disk = {
      fsyncMicros: event.fsyncMicros ?? DEFAULT_FSYNC_MICROS,
      full: event.full ?? false,
      corrupt: event.corrupt ?? false,
      wiped: event.wiped ?? false,
    };
    if (event.wiped === true) {
      forgetDisk(member);
    }
  },

  firewall(state, event) {
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    const port = event.port ?? 0;
    const others = member.closedPorts.filter((closed) => closed !== port);
    member.closedPorts = event.state === "drop" ? [...others, port].sort((a, b) => a - b) : others;
  },

  timeouts(state, event) {
    const member = state.members.get(event.member);
    if (member !== undefined) {
      member.timeoutMicros = event.timeoutMicros ?? ELECTION_TIMEOUT_MICROS;
    }
  },

  snapshot(state, event) {
    const member = state.members.get(event.member);
    if (member === undefined) {
      return;
    }
    const index = event.index ?? 0;
    member.snapshot = { what: event.what ?? "", index, term: event.term ?? 0, at: event.t };
    if (event.what !== "taken") {
      restoreLog(member, index);
    }
    notice(state, event.t, "snapshot", event.what ?? "taken", { member: event.member, text: String(index) });
  },

  error(state, event) {
    notice(state, event.t, "error", "", { text: event.text ?? "" });
  },

  crash(state, event) {
    state.crash = event.text;
    notice(state, event.t, "crash", "", { text: event.text });
  },

  kv(state, event) {
    if (event.what === "state") {
      if (leaderOf(state) !== null) {
        return; // another history, beside a cluster that is at work
      }
      if (event.first === undefined) {
        state.keys.clear();
        state.rev = 0;
      }
    }
    state.rev = Math.max(state.rev, event.rev ?? 0);
    for (const op of event.ops ?? []) {
      if (op.op === "delete") {
        state.keys.delete(op.key);
      } else if (state.keys.has(op.key) || state.keys.size < MAX_KEYS) {
        const value = op.value ?? "";
        state.keys.set(op.key, {
          value,
          bytes: op.bytes ?? value.length,
          create: op.create ?? 0,
          mod: op.mod ?? 0,
          version: op.version ?? 0,
        });
      }
    }
  },
};


