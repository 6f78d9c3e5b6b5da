/**
 * Which controls a lesson or an exercise shows. Those that it does not use (server/site/build/controls.go) are hidden,
 * until the learner turns on "Show all controls" or needs one. The template and theme.ts set the first state before the
 * page is painted, and css/controls.css hides the parts that no component draws.
 */

import { batch, computed, effect, signal } from "@preact/signals";
import { onClick } from "../controls.ts";
import type { Lab } from "../lab.ts";
import { presentationPath } from "../live/presenting.ts";
import { write } from "../storage.ts";
import { showTab } from "../tabs.ts";

export type Control =
  | "timeline"
  | "network"
  | "table"
  | "terminals"
  | "layout"
  | "logs"
  | "messages"
  | "keys"
  | "objects"
  | "raft-log"
  | "charts"
  | "alerts"
  | "dashboard"
  | "snapshots"
  | "menu-network"
  | "menu-latency"
  | "menu-timeouts"
  | "menu-disk"
  | "menu-firewall";

/** A pause that is shorter, such as between leaving evidence and playing again, does not bring up the timeline. */
const BRIEF_PAUSE_MS = 250;

const bench = document.getElementById("bench");
const unused = (bench?.dataset.hiddenControls?.split(" ").filter((name) => name !== "") ?? []) as Control[];
const all = signal(document.documentElement.classList.contains("all-controls"));
/** The learner has used these, so they stay: a control must not vanish from under the pointer or the focus. */
const used = signal<readonly Control[]>([]);
/** These are shown for as long as the state of the page requires them. */
const needed = signal<readonly Control[]>([]);
const hidden = computed(() =>
  all.value ? [] : unused.filter((control) => !used.value.includes(control) && !needed.value.includes(control)),
);

export function isShown(control: Control): boolean {
  return !hidden.value.includes(control);
}

/** Shows a control until the page is left or the switch is turned off. */
export function reveal(control: Control): void {
  if (!used.peek().includes(control)) {
    used.value = [...used.peek(), control];
  }
}

export function setNeeded(control: Control, on: boolean): void {
  if (needed.peek().includes(control) !== on) {
    needed.value = on ? [...needed.peek(), control] : needed.peek().filter((other) => other !== control);
  }
}

/** Turns the switch on for this page only, for a run that the lesson's author did not plan for. */
export function showAllControls(): void {
  all.value = true;
}

export function bindControls(lab: Lab): void {
  if (bench === null || unused.length === 0) {
    return;
  }
  if (presentationPath() !== "") {
    showAllControls();
  }
  bindSwitches();
  bindTimeline(lab);
  document.getElementById("dock-tabs")?.addEventListener("focusin", ({ target }) => {
    if ((target as Element).closest(".dock-tools") !== null) {
      reveal("layout");
    }
  });
  effect(() => {
    bench.dataset.hiddenControls = hidden.value.join(" ");
  });
}

/** The page has one switch for each layout, and displays one of them. */
function bindSwitches(): void {
  const switches = document.querySelectorAll<HTMLElement>(".controls-switch");
  const toggle = (): void => {
    batch(() => {
      all.value = !all.value;
      used.value = [];
    });
    write("controls", all.value ? "all" : "lesson");
    showTab("lab"); // on a phone, nothing changes on the other tabs
  };
  for (const button of switches) {
    onClick(button, toggle);
  }
  effect(() => {
    document.documentElement.classList.toggle("all-controls", all.value);
    for (const button of switches) {
      button.setAttribute("aria-checked", String(all.value));
    }
  });
}

/** The timeline is the way back to normal time, unless a caption or a reload, which have their own buttons, has stopped it. */
function bindTimeline(lab: Lab): void {
  const stopped = computed(
    () => !(lab.playing.value && lab.live.value) && lab.spotlight.value === null && !lab.pace.returned.value,
  );
  effect(() => {
    if (!stopped.value || lab.arriving.value) {
      setNeeded("timeline", false);
      return undefined;
    }
    const timer = setTimeout(() => setNeeded("timeline", true), BRIEF_PAUSE_MS);
    return () => clearTimeout(timer);
  });
  lab.pace.speed.subscribe((speed) => speed !== 1 && reveal("timeline"));
  for (const type of ["focusin", "pointerdown"]) {
    // Not for Share and Rewind, which would move from under the pointer.
    for (const id of ["timebar", "timeline"]) {
      document.getElementById(id)?.addEventListener(type, () => reveal("timeline"));
    }
  }
}
