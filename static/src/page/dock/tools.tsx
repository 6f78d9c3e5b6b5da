/** The buttons and shortcuts at the end of the dock's tab bar. */

import { isShown } from "../panels/visibility.ts";
import { altLetter } from "../shortcuts.ts";
import { strings } from "../strings.ts";
import { showTable } from "../terminal/table.ts";
import type { Dock, Shown } from "./dock.tsx";
import type { Layout } from "./layout.ts";
import { focusTab, labelOf } from "./tabs.tsx";

export const MAXIMIZE_BUTTON = '[aria-keyshortcuts="Alt+M"]';

const ICONS = {
  add: "M8 3.5v9M3.5 8h9",
  diagram: "M2.5 2.5h11v11h-11zM2.5 8h11",
  maximize: "M9.5 2.5h4v4M13.5 2.5L9 7M6.5 13.5h-4v-4M2.5 13.5L7 9",
  restore: "M13 7H9V3M13.5 2.5L9 7M3 9h4v4M2.5 13.5L7 9",
};

export function DockTools({ dock, layout }: { dock: Dock; layout: Layout }) {
  const maximized = layout.maximized.value;
  return (
    <div class="dock-tools">
      {!dock.full && isShown("terminals") && (
        <button
          type="button"
          class="icon-button"
          aria-label={strings.newTerminal}
          title={strings.newTerminal}
          disabled={dock.lab.health.value.is !== "running"}
          onClick={() => dock.open()}
        >
          <Icon name="add" />
        </button>
      )}
      {isShown("layout") && (
        <>
          <button
            type="button"
            class="icon-button diagram-toggle"
            aria-label={strings.showDiagram}
            title={strings.showDiagram}
            aria-pressed={!maximized && !layout.compact.value}
            onClick={() => layout.toggleDiagram()}
          >
            <Icon name="diagram" />
          </button>
          <MaximizeButton panel={dock.shown.value} pressed={maximized} toggle={() => toggleMaximized(dock, layout)} />
        </>
      )}
    </div>
  );
}

export function MaximizeButton({ panel, pressed, toggle }: { panel: Shown; pressed: boolean; toggle: () => void }) {
  const label = strings.maximize(labelOf(panel));
  return (
    <button
      type="button"
      class="icon-button"
      aria-label={label}
      title={`${label} (Alt+M)`}
      aria-keyshortcuts="Alt+M"
      aria-pressed={pressed}
      onClick={toggle}
    >
      <Icon name={pressed ? "restore" : "maximize"} />
    </button>
  );
}

function Icon({ name }: { name: keyof typeof ICONS }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}

/** Also moves the focus into the dock, because the element that had it may no longer be visible. */
function toggleMaximized(dock: Dock, layout: Layout): void {
  layout.toggleMaximized();
  if (dock.terminal === undefined) {
    focusTab();
  } else if (matchMedia("(pointer: fine)").matches) {
    dock.terminal.focus();
  }
}

/** Handles Alt+L, Alt+M, Alt+W and Alt+Y in the capture phase, before the terminal or an editor consumes them. */
export function bindDockKeys(dock: Dock, layout: Layout): void {
  const onKey = (event: KeyboardEvent): void => {
    const letter = altLetter(event);
    if (letter === "" || document.querySelector("dialog[open]") !== null) {
      return;
    }
    const table = dock.terminal?.table.value;
    if (letter === "m" && document.querySelector(".is-stage-only") === null) {
      // The section that has the focus may have its own button.
      const own = document.activeElement?.closest("section:not(#lab)")?.querySelector<HTMLElement>(MAXIMIZE_BUTTON);
      own ? own.click() : toggleMaximized(dock, layout);
    } else if (letter === "w" && table) {
      showTable(table);
    } else if (letter === "y") {
      explainLatest(dock);
    } else if (letter !== "l" || dock.terminal?.folds.showLatest() !== true) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("keydown", onKey, true);
}

/** Opens the latest explanation of the visible terminal, or of the first one if a panel has its place. */
function explainLatest({ lab, shown }: Dock): void {
  const pieces = lab.state.sessions.get(typeof shown.value === "number" ? shown.value : 1)?.pieces;
  const id = pieces?.findLast(({ explanation }) => explanation !== undefined)?.explanation;
  if (id !== undefined) {
    void lab.explainer?.open(id);
  }
}
