/** Replaces the cluster diagram during an incident: the alerts, the dashboard and the state of the workload. */

import { effect } from "@preact/signals";
import { useState } from "preact/hooks";
import type { WorkloadEvent } from "../../core/event.ts";
import { SLOW } from "../../core/unusual.ts";
import { type Dock, type Panel, PanelView } from "../dock/dock.tsx";
import type { Layout } from "../dock/layout.ts";
import { focusTab } from "../dock/tabs.tsx";
import { MAXIMIZE_BUTTON, MaximizeButton } from "../dock/tools.tsx";
import { text } from "../strings/oncall.ts";
import { strings } from "../strings.ts";
import { ViewButton } from "./parts.tsx";
import type { Shift } from "./shift.ts";

const PANELS: readonly Panel[] = ["alerts", "dashboard"];
/** Requests complete about once per second, so a longer silence means that one is stuck. */
const STALLED_MICROS = 3_000_000;

/**
 * While faults are concealed, the dock offers only the logs and the monitoring. During an incident, it has the
 * monitoring only while it is maximized and hides its usual place.
 */
export function offerPanels(dock: Dock, layout: Layout): void {
  effect(() => {
    const hasMonitors = dock.lab.onCall.value && !layout.maximized.value;
    if (hasMonitors && PANELS.some((panel) => panel === dock.shown.peek())) {
      dock.show(1);
      requestAnimationFrame(() =>
        document.querySelector<HTMLElement>(`.incident-monitors ${MAXIMIZE_BUTTON}`)?.focus(),
      );
    }
    dock.offered.value = dock.lab.concealed.value ? ["logs", ...(hasMonitors ? [] : PANELS)] : null;
  });
}

/** Without a shift, as in an exam, the workload is only shown by `lab workload`. */
export function Monitors({ shift, dock, layout }: { shift?: Shift; dock: Dock; layout: Layout }) {
  const [shown, show] = useState<Panel>("alerts");
  if (!dock.lab.onCall.value || shift?.incident.identity.value === null || layout.maximized.value) {
    return null;
  }
  const maximize = (): void => {
    layout.toggleMaximized();
    dock.show(shown);
    focusTab();
  };
  return (
    <section class="incident-monitors" aria-label={text.monitoring}>
      <div class="dock-bar">
        {PANELS.map((panel) => (
          <ViewButton key={panel} label={strings.dockTabs[panel]} shown={panel === shown} show={() => show(panel)} />
        ))}
        {shift && <Workload shift={shift} />}
        <MaximizeButton panel={shown} pressed={false} toggle={maximize} />
      </div>
      <div class="dock-panel">
        <PanelView dock={dock} panel={shown} />
      </div>
    </section>
  );
}

function stateOf({ ok, latencyMicros = 0 }: WorkloadEvent): keyof typeof text.workloadStates {
  if (!ok) {
    return "failing";
  }
  return latencyMicros / 1e6 > (SLOW.workload ?? Infinity) ? "slow" : "ok";
}

function Workload({ shift }: { shift: Shift }) {
  const now = shift.lab.clock.value;
  const { recent, failed, requests } = shift.incident.report;
  const last = recent.at(-1);
  if (last === undefined) {
    return null;
  }
  const state = last.ok && now - last.t > STALLED_MICROS ? "slow" : stateOf(last);
  return (
    <section class="workload figure" aria-label={text.workload} title={last.error}>
      <strong class={`is-${state}`}>{text.workloadStates[state]}</strong>
      <span class="workload-bars" aria-hidden="true">
        {recent.map((request) => (
          <i key={request.t} class={`is-${stateOf(request)}`} />
        ))}
      </span>
      <span>{text.workloadCounts(failed, requests)}</span>
      {last.keys ? <strong class="is-failing">{text.workloadLost(last.keys)}</strong> : null}
    </section>
  );
}
