/** The dock's tab bar. Tabs that do not fit move into a menu, so that none is cut off. */

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { strings } from "../strings.ts";
import type { Dock, Shown } from "./dock.tsx";
import { fitting } from "./overflow.ts";

/** In rem, from css/dock.css: the size of a tab's text, its padding and gap, and the width of the menu. */
const FONT_SIZE = 0.8125;
const PADDING = 1.125;
const MENU = 4.25;

export const labelOf = (what: Shown): string =>
  typeof what === "number" ? strings.terminalN(what) : strings.dockTabs[what];

export function DockTabs({ dock, children }: { dock: Dock; children?: ComponentChildren }) {
  const shown = dock.shown.value;
  const all: Shown[] = [...dock.terminals.value, ...dock.panels.value];
  const place = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState(Infinity);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
      setRoom((entry?.contentRect.width || Infinity) / rem);
    });
    if (place.current !== null) {
      observer.observe(place.current);
    }
    return () => observer.disconnect();
  }, []);
  const tabs = fitting(all, shown, (what) => widthOf(labelOf(what)), room, MENU);
  const others = all.filter((what) => !tabs.includes(what));
  const move = (event: KeyboardEvent): void => {
    const at = all.indexOf(shown);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1 + all.length, Home: 0, End: all.length - 1 }[event.key];
    if (to !== undefined) {
      event.preventDefault();
      dock.show(all[to % all.length] as Shown);
      focusTab();
    }
  };
  const choose = (menu: HTMLSelectElement): void => {
    dock.show(others.find((what) => String(what) === menu.value) ?? shown);
    menu.value = "";
  };
  return (
    <div class="dock-bar">
      <div class="dock-choices" ref={place}>
        <div class="dock-tabs" role="tablist" aria-label={strings.dock} onKeyDown={move}>
          {tabs.map((what) => (
            <button
              type="button"
              role="tab"
              key={what}
              aria-selected={what === shown}
              tabIndex={what === shown ? 0 : -1}
              onClick={() => dock.show(what)}
            >
              {labelOf(what)}
            </button>
          ))}
        </div>
        {others.length > 0 && (
          <select aria-label={strings.morePanels} value="" onChange={(event) => choose(event.currentTarget)}>
            <option value="" hidden>
              {strings.more}
            </option>
            {others.map((what) => (
              <option key={what} value={what}>
                {labelOf(what)}
              </option>
            ))}
          </select>
        )}
      </div>
      {children}
    </div>
  );
}

/** Focuses the selected tab once it has been drawn. */
export function focusTab(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.dock-tabs [aria-selected="true"]')?.focus());
}

let ruler: CanvasRenderingContext2D | null = null;

/** Returns the width of a tab in rem, without laying out the page. */
function widthOf(label: string): number {
  ruler ??= document.createElement("canvas").getContext("2d");
  if (ruler === null) {
    return 0;
  }
  ruler.font = `600 100px ${getComputedStyle(document.body).fontFamily}`;
  return (ruler.measureText(label).width / 100) * FONT_SIZE + PADDING;
}
