/**
 * The lower half of the lab: terminals and panels take turns in it. A panel's
 * script is fetched when it is first chosen; which one was open is remembered.
 * Terminals stay alive while hidden.
 */

import { h, render } from "preact";
import { computed, effect, type Signal, signal } from "@preact/signals";
import { type State, WORKSTATION } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { type Control, isShown, reveal } from "../panels/visibility.ts";
import { read, write } from "../storage.ts";
import { strings } from "../strings.ts";
import type { Console } from "../terminal/console.ts";

const PANELS = ["logs", "messages", "keys", "objects", "raftlog", "charts", "alerts", "dashboard", "snapshots"] as const;
export type Panel = (typeof PANELS)[number];
/** Where members are alone there is no Kubernetes. */
const PANELS_ALONE = PANELS.filter((panel) => panel !== "objects");

const controlOf = (panel: Panel): Control => (panel === "raftlog" ? "raft-log" : panel);

/** What is shown: a panel, or a terminal by its session. */
export type Shown = Panel | number;

/** Sessions that a learner may open; the world allows some more. */
const MAX_TERMINALS = 4;

/** Draws a panel. */
type View = () => preact.ComponentChildren;

/** Makes a terminal for a session in an element. */
export type MakeTerminal = (container: HTMLElement, session: number) => Console;

/** Where a new terminal is: on the workstation, or on the first control plane where there are machines. */
function homeOf({ machines }: State): string {
  return [...machines.values()].find(({ role }) => role === "control-plane")?.name ?? WORKSTATION;
}

export class Dock {
  readonly terminals = signal<readonly number[]>([1]);
  /** Restricts the panels that have a tab. Null offers all that the cluster supports. */
  readonly offered = signal<readonly Panel[] | null>(null);
  private readonly supported = signal<readonly Panel[]>(PANELS_ALONE);
  readonly panels = computed(() =>
    this.supported.value.filter((panel) => isShown(controlOf(panel)) && (this.offered.value?.includes(panel) ?? true)),
  );
  private readonly chosen = signal<Shown>(1);
  /** What was chosen, if this world has it. */
  readonly shown = computed<Shown>(() => (typeof this.chosen.value === "number" || this.panels.value.includes(this.chosen.value) ? this.chosen.value : 1));
  /** What is looked for among objects. */
  private readonly wanted = signal("");
  private readonly consoles = new Map<number, { readonly terminal: Console; readonly container: HTMLElement }>();
  private readonly views = new Map<Panel, View>();
  private make: MakeTerminal | null = null;
  private readonly visible = signal<Console | undefined>(undefined);

  constructor(
    readonly lab: Lab,
    private readonly area: HTMLElement,
    private readonly place: HTMLElement,
    private readonly first: HTMLElement,
  ) {
    const kept = read("dock") as Panel | null;
    if (kept !== null && PANELS.includes(kept) && isShown(controlOf(kept)) && innerWidth >= 860) {
      this.show(kept);
    }
    effect(() => {
      const { names, machines } = lab.watched();
      if (names.length > 0) {
        this.supported.value = machines.size > 0 ? PANELS : PANELS_ALONE;
      }
    });
    effect(() => this.turn(this.shown.value));
    lab.onEvent((event) => {
      if (event.type === "prompt" && event.session > 1) {
        this.add(event.session);
      }
    });
    // A followed run can open a terminal while an earlier instant is shown.
    lab.onReset(() => [...lab.state.sessions.keys()].filter((session) => session > 1).forEach((session) => this.add(session)));
    lab.onNews((event) => {
      if (event.type === "ready") {
        this.terminals.value.filter((session) => session > 1).forEach((session) => this.ask(session));
      }
    });
  }

  /** adopt takes the first terminal, and how others are made. */
  adopt(terminal: Console, make: MakeTerminal): void {
    this.make = make;
    this.consoles.set(1, { terminal, container: this.first });
    this.turn(this.shown.value);
    this.terminals.value.filter((session) => session > 1).forEach((session) => this.build(session));
  }

  show(what: Shown): void {
    if (typeof what !== "number" && arrivals.peek()[what] === "failed") {
      const { [what]: _, ...others } = arrivals.peek();
      arrivals.value = others;
    }
    if (typeof what !== "number") {
      reveal(controlOf(what));
    }
    this.chosen.value = what;
    write("dock", typeof what === "number" ? "terminal" : what);
  }

  /** showObjects shows the objects that have to do with a name. */
  showObjects(name: string): void {
    this.wanted.value = name;
    this.show("objects");
  }

  /** open asks the world for another session and shows its terminal. */
  open(): void {
    const session = Math.max(...this.terminals.value) + 1;
    if (session <= MAX_TERMINALS) {
      this.add(session);
      this.ask(session);
      this.show(session);
    }
  }

  /** The visible terminal, if it has loaded. */
  get terminal(): Console | undefined {
    return this.visible.value;
  }

  get full(): boolean {
    return this.terminals.value.length >= MAX_TERMINALS;
  }

  private ask(session: number): void {
    if (!this.lab.state.sessions.has(session)) {
      this.lab.input({ type: "open", session, host: homeOf(this.lab.state) });
    }
  }

  private add(session: number): void {
    if (!this.terminals.value.includes(session)) {
      this.terminals.value = [...this.terminals.value, session].sort((a, b) => a - b);
      this.build(session);
    }
  }

  private build(session: number): void {
    if (this.make === null || this.consoles.has(session)) {
      return;
    }
    const container = document.createElement("div");
    container.className = "terminal";
    container.dir = "ltr";
    container.setAttribute("role", "group");
    container.setAttribute("aria-label", strings.terminalN(session));
    this.area.append(container);
    const terminal = this.make(container, session);
    container.addEventListener("click", () => terminal.focus());
    this.consoles.set(session, { terminal, container });
    this.turn(this.shown.value);
  }

  private turn(shown: Shown): void {
    const isPanel = typeof shown !== "number";
    this.area.classList.toggle("has-panel", isPanel);
    this.first.hidden = shown !== 1;
    for (const [session, { container, terminal }] of this.consoles) {
      container.hidden = session !== shown;
      if (session === shown && session > 1 && this.lab.following.peek()?.controls !== false && matchMedia("(pointer: fine)").matches) {
        terminal.focus();
      }
    }
    this.visible.value = isPanel ? undefined : this.consoles.get(shown)?.terminal;
    this.place.hidden = !isPanel;
    render(isPanel ? h(PanelView, { dock: this, panel: shown }) : null, this.place);
  }

  /** viewOf is a panel's view; null while its script is on its way. */
  viewOf(panel: Panel): View | null {
    return this.views.get(panel) ?? null;
  }

  async fetch(panel: Panel): Promise<void> {
    const view = await load(panel, this.lab, this.wanted);
    this.views.set(panel, view);
  }
}

async function load(panel: Panel, lab: Lab, wanted: Signal<string>): Promise<View> {
  switch (panel) {
    case "logs": {
      const { Logs, LogsView } = await import("./logs.tsx");
      const logs = new Logs(lab);
      return () => <LogsView logs={logs} />;
    }
    case "messages": {
      const { Messages, MessagesView } = await import("./messages.tsx");
      const messages = new Messages(lab);
      return () => <MessagesView messages={messages} />;
    }
    case "keys": {
      const { Keys, KeysView } = await import("./keys.tsx");
      const keys = new Keys(lab);
      return () => <KeysView keys={keys} />;
    }
    case "objects": {
      const { Objects, ObjectsView } = await import("./objects.tsx");
      const objects = new Objects(lab, wanted);
      return () => <ObjectsView objects={objects} />;
    }
    case "raftlog": {
      const { RaftLogs, RaftLogsView } = await import("./raftlog.tsx");
      const logs = new RaftLogs(lab);
      return () => <RaftLogsView logs={logs} />;
    }
    case "charts": {
      const { Charts, ChartsView } = await import("./charts.tsx");
      const charts = new Charts(lab);
      return () => <ChartsView charts={charts} />;
    }
    case "snapshots":
      return (await import("../snapshots/panel.tsx")).snapshotsView(lab);
    case "alerts":
    case "dashboard": {
      const { Monitoring, AlertsView, DashboardView } = await import("./monitoring.ts");
      const monitoring = new Monitoring(lab);
      return () => h(panel === "alerts" ? AlertsView : DashboardView, { monitoring });
    }
  }
}

/** Where a panel's script is that has not arrived: asked for once each time the panel is chosen, so that a lost connection is not asked again and again. */
const arrivals = signal<Readonly<Partial<Record<Panel, "loading" | "failed" | "there">>>>({});

function arrival(panel: Panel, is: "loading" | "failed" | "there"): void {
  arrivals.value = { ...arrivals.value, [panel]: is };
}

export function PanelView({ dock, panel }: { dock: Dock; panel: Panel }) {
  const view = dock.viewOf(panel);
  if (view === null) {
    const is = arrivals.value[panel];
    if (is === undefined) {
      queueMicrotask(() => {
        if (arrivals.peek()[panel] !== undefined) {
          return;
        }
        arrival(panel, "loading");
        dock.fetch(panel).then(
          () => arrival(panel, "there"),
          () => arrival(panel, "failed"),
        );
      });
    }
    return <p class="panel-empty">{is === "failed" ? strings.panelFailed : strings.panelLoading}</p>;
  }
  return <>{view()}</>;
}
