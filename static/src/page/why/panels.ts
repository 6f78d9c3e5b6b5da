/** Opens the panel that holds the evidence, and restores the earlier one when the learner leaves the evidence. */

import type { Dock, Shown } from "../dock/dock.tsx";
import type { Layout } from "../dock/layout.ts";

export function bindEvidence(dock: Dock, layout: Layout): void {
  const { lab } = dock;
  let before: Shown | null = null;
  lab.spotlight.subscribe((spotlight) => {
    if (spotlight?.evidence !== undefined) {
      before ??= dock.shown.value;
      if (spotlight.evidence.panel === null) {
        layout.maximized.value = false;
      } else {
        dock.show(spotlight.evidence.panel);
      }
    } else if (before !== null) {
      if (document.activeElement?.closest(".terminal") == null) {
        dock.show(before); // unless the learner has left by typing, and needs that terminal
      }
      before = null;
      requestAnimationFrame(() => rescueFocus(dock));
    }
  });
  lab.live.subscribe((live) => {
    if (live && lab.spotlight.value?.evidence !== undefined) {
      lab.spotlight.value = null;
    }
  });
}

/** The button that left the evidence has disappeared. On a phone, focusing the terminal would raise the keyboard. */
function rescueFocus(dock: Dock): void {
  if (document.activeElement === document.body) {
    const terminal = matchMedia("(pointer: fine)").matches ? dock.terminal : undefined;
    (terminal ?? document.querySelector<HTMLElement>('.dock-tabs [aria-selected="true"]'))?.focus();
  }
}
