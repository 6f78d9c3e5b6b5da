/** Shows an incident in a sealed exam as the on-call page does: with monitoring in place of the cluster diagram. */

import { effect } from "@preact/signals";
import { render } from "preact";
import { element } from "../course/dialog.ts";
import type { Dock } from "../dock/dock.tsx";
import type { Layout } from "../dock/layout.ts";
import { Monitors, offerPanels } from "../oncall/monitors.tsx";

export function bindIncidents(dock: Dock, layout: Layout): void {
  const monitors = element("div", "");
  document.getElementById("overlay")?.before(monitors);
  effect(() => void document.body.classList.toggle("is-concealed", dock.lab.concealed.value));
  offerPanels(dock, layout);
  render(<Monitors dock={dock} layout={layout} />, monitors);
}
