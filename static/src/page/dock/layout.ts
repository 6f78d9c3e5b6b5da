/** Divides the lab between the cluster diagram and the dock. css/workspace.css does the layout. */

import { computed, effect, signal } from "@preact/signals";
import { ONE_PANE } from "../blocks.ts";
import { setNeeded } from "../panels/visibility.ts";
import { rowsOf } from "../stage/racks.ts";
import { showTab } from "../tabs.ts";
import type { Dock } from "./dock.tsx";

/** Heights in rem. They approximate css/workspace.css, and only decide which diagram is shown. */
const DOCK = { reserved: 18, least: 9 };
/** The diagram's head and the time controls. A phone has a second row of those, and a row of keys. */
const CONTROLS = { wide: 5.5, phone: 10.5 };
/** In an exercise on machines, the learner edits files and reads logs, so the diagram only gets spare room. */
const DIAGRAM = { members: 10, machines: 12.5, machinesInExercise: 26 };

export class Layout {
  /** The dock fills the page. */
  readonly maximized = signal(false);
  /** The learner's choice, which lasts until an exercise starts or ends. */
  private readonly chosen = signal<boolean | null>(null);
  /** The number of machines in the longest column of the diagram. */
  private readonly machineRows = signal(0);
  private readonly inExercise = signal(false);
  private readonly room = signal({ height: Infinity, phone: false });
  /** The sandbox has the diagram next to the terminal. */
  private readonly sandbox = document.body.classList.contains("is-sandbox");
  /** The introduction has no terminal. */
  private readonly intro = document.body.classList.contains("is-intro");
  /** A debrief is read like a lesson. */
  private readonly onCall = document.body.classList.contains("is-on-call");
  private readonly working = computed(() => (this.onCall ? this.dock.lab.concealed.value : this.inExercise.value));
  /** On a phone, a small diagram is under the text, because a block that has been run is in view. */
  private readonly watching = signal(false);
  private readonly blockInView = new IntersectionObserver((entries) => {
    this.watching.value = entries.at(-1)?.isIntersecting === true;
  });
  /** Whether a row of tiles replaces the diagram. An incident has its monitoring in that place, and an exam task nothing. */
  readonly compact = computed(() => {
    if (this.dock.lab.concealed.value && !this.dock.lab.onCall.value) {
      return true;
    }
    if (this.watching.value) {
      return this.machineRows.value > 0 || this.dock.lab.watched().sites.size > 0;
    }
    const fixed = this.sandbox || this.intro || this.dock.lab.concealed.value;
    return this.chosen.value ?? (!fixed && !this.diagramFits());
  });

  constructor(
    private readonly dock: Dock,
    bench: HTMLElement,
    area: HTMLElement,
    exam: boolean,
  ) {
    const { lab } = dock;
    new ResizeObserver(() => this.measure(area.clientHeight)).observe(area);
    effect(() => {
      const { names, machines, exercise } = lab.watched();
      // The layout stays as it is while a run is starting or rewound.
      const settled = (lab.live.value && !lab.arriving.value) || lab.runs.preview.value !== null;
      if (names.length + machines.size > 0 && settled) {
        this.machineRows.value = rowsOf([...machines.values()]);
        this.inExercise.value = exam || exercise !== null;
      }
    });
    // A new task, a debrief or the exam's report must not stay hidden behind the dock.
    const restore = (): void => {
      this.maximized.value = false;
    };
    lab.arriving.subscribe((arriving) => arriving && restore());
    lab.concealed.subscribe(restore);
    new MutationObserver(() => bench.dataset.tab === "lab" || restore()).observe(bench, {
      attributeFilter: ["data-tab"],
    });
    this.working.subscribe(() => {
      this.chosen.value = null;
    });
    effect(() => setNeeded("layout", this.maximized.value || this.compact.value));
    effect(() => {
      const rows = lab.concealed.value ? 0 : this.machineRows.value;
      area.style.setProperty("--machine-rows", rows > 0 ? String(rows) : null);
      // Download progress and failures are reported in the diagram's place.
      const usable = ["running", "booting"].includes(lab.health.value.is);
      bench.classList.toggle("is-editing", usable && dock.terminal?.hasEditor === true);
      bench.classList.toggle("is-compact", usable && this.compact.value);
      bench.classList.toggle("is-maximized", usable && this.maximized.value);
      bench.classList.toggle("has-failed", ["failed", "crashed"].includes(lab.health.value.is));
      bench.classList.toggle("is-watching", this.watching.value);
      bench.classList.toggle("is-working", this.working.value && this.chosen.value !== false);
    });
  }

  /** Shows the small diagram for as long as a block and its output are in view. */
  watch(block: HTMLElement): void {
    this.blockInView.disconnect();
    this.blockInView.observe(block);
    this.watching.value = true;
  }

  toggleDiagram(): void {
    this.chosen.value = !this.maximized.value && !this.compact.value;
    this.maximized.value = false;
  }

  toggleMaximized(): void {
    this.maximized.value = !this.maximized.value;
    showTab("lab");
  }

  /** A lab in another tab has no height, and one above a phone's keyboard has a layout of its own. */
  private measure(pixels: number): void {
    const root = document.documentElement;
    if (pixels > 0 && !this.watching.peek() && !root.classList.contains("has-keyboard")) {
      const height = pixels / parseFloat(getComputedStyle(root).fontSize);
      this.room.value = { height, phone: matchMedia(ONE_PANE).matches };
    }
  }

  private diagramFits(): boolean {
    const { height, phone } = this.room.value;
    const working = this.working.value;
    const machines = working ? DIAGRAM.machinesInExercise : DIAGRAM.machines;
    const dock = working || !phone ? DOCK.reserved : DOCK.least;
    return (
      height >= dock + CONTROLS[phone ? "phone" : "wide"] + (this.machineRows.value > 0 ? machines : DIAGRAM.members)
    );
  }
}
