/** Conceals the faults of an exam task as the on-call page does. An incident has monitoring in the diagram's place. */

import { effect } from "@preact/signals";
import { render } from "preact";
import { element } from "../course/dialog.ts";
import type { Dock } from "../dock/dock.tsx";
import type { Layout } from "../dock/layout.ts";
import { Monitors, offerPanels } from "../oncall/monitors.tsx";

export function bindConcealment(dock: Dock, layout: Layout): void {
  const monitors = element("div", "");
  document.getElementById("overlay")?.before(monitors);
  effect(() => {
    document.body.classList.toggle("is-concealed", dock.lab.concealed.value);
    document.body.classList.toggle("is-exam-task", dock.lab.examTask.value);
  });
  offerPanels(dock, layout);
  render(<Monitors dock={dock} layout={layout} />, monitors);
}
