/** The entry point of the on-call page. server/site/build/weight.go knows this file's name. */

import { effect } from "@preact/signals";
import { render } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { LabConfig } from "../config.ts";
import { element } from "../course/dialog.ts";
import type { Dock } from "../dock/dock.tsx";
import type { Layout } from "../dock/layout.ts";
import { text } from "../strings/oncallpage.ts";
import { showTab } from "../tabs.ts";
import { DebriefView } from "./debrief.tsx";
import { Monitors, offerPanels } from "./monitors.tsx";
import { Reference } from "./reference.ts";
import { Response } from "./response.tsx";
import { Shift, type Workbench } from "./shift.ts";
import { StartScreen } from "./start.tsx";

export function bindOnCall(config: LabConfig, bench: Workbench, dock: Dock, layout: Layout): void {
  const place = document.getElementById("on-call");
  if (place === null) {
    throw new Error("the page has no #on-call");
  }
  const { lab } = bench;
  const shift = new Shift(config, bench);
  const monitors = element("div", "");
  document.getElementById("overlay")?.before(monitors);
  effect(() => {
    document.body.classList.toggle("is-off-duty", !shift.onDuty.value);
    document.body.classList.toggle("is-concealed", lab.concealed.value);
  });
  offerPanels(dock, layout);
  render(<Monitors shift={shift} dock={dock} layout={layout} />, monitors);
  render(<OnCall shift={shift} reference={new Reference(shift)} />, place);
  void shift.arrive();
}

function OnCall({ shift, reference }: { shift: Shift; reference: Reference }) {
  const { lab, incident } = shift;
  const onDuty = shift.onDuty.value;
  const identity = incident.identity.value;
  const debrief = incident.debrief.value;
  useLayoutEffect(() => {
    showTab("text");
    document.getElementById("text")?.scrollTo(0, 0);
  }, [onDuty, debrief === null]);
  if (!onDuty || (identity === null && !lab.arriving.value)) {
    return <StartScreen shift={shift} />;
  }
  if (identity === null) {
    const restoring = lab.runs.replay.running;
    return (
      <>
        <h1 id="incident-wait">{restoring ? text.restoring : text.preparing}</h1>
        <p class="incident-note">{!restoring && text.preparingNote}</p>
        {lab.health.value.is !== "failed" && <progress aria-labelledby="incident-wait" />}
      </>
    );
  }
  if (debrief === null) {
    return <Response shift={shift} identity={identity} />;
  }
  return <DebriefView shift={shift} identity={identity} debrief={debrief} reference={reference} />;
}
