/** The script of a page that has only the cluster diagram and its other forms. browser/diagram.test.ts loads it. */

import { signal } from "@preact/signals";
import { render } from "preact";
import { project } from "../../src/core/projection.ts";
import type { Layout } from "../../src/page/dock/layout.ts";
import type { Lab } from "../../src/page/lab.ts";
import { Legend } from "../../src/page/panels/legend.tsx";
import { StageTwin } from "../../src/page/panels/summary.tsx";
import { CompactDiagram } from "../../src/page/stage/compact.tsx";
import { Stage } from "../../src/page/stage/stage.ts";
import { generateCluster } from "./clusters.ts";
import { findOverlaps, isShown } from "./overlaps.ts";
import type { Case, DiagramPage, Drawing } from "./protocol.ts";

const ignore = (): void => undefined;
const frame = (): Promise<number> => new Promise(requestAnimationFrame);

function add(parent: Element, className: string): HTMLElement {
  const element = parent.appendChild(document.createElement("div"));
  element.className = className;
  return element;
}

/** Mounts a cluster, and returns a function that draws the next frame. The diagram needs one to learn its size. */
function mount(root: HTMLElement, { seed, width, height }: Case): () => void {
  const state = project(generateCluster(seed).events);
  let draw: (now: number, elapsedMs: number) => void = ignore;
  const onFrame = (listener: typeof draw) => {
    draw = listener;
  };
  const parts = { state, watched: () => state, spotlight: signal(null), onEvent: ignore, onReset: ignore, onFrame };
  const lab = parts as unknown as Lab;
  const box = add(root, "stage-box");
  root.style.width = `${width}px`;
  root.style.background = "var(--sheet)";
  box.style.height = `${height}px`;
  new Stage(add(box, "stage"), lab, ignore, ignore);
  const layout = { compact: signal(true) } as unknown as Layout;
  render(<CompactDiagram lab={lab} layout={layout} openMenu={ignore} />, add(root, "compact"));
  render(<StageTwin lab={lab} />, add(root, "table"));
  return () => draw(1_500_000, 1000);
}

/** Maps the name in each element to its text. */
function texts(root: Element, selector: string, name: string): Record<string, string> {
  const textOf = (element: Element) => [...element.children].map(({ textContent }) => textContent).join(" ");
  const all = [...root.querySelectorAll(selector)];
  return Object.fromEntries(all.map((element) => [element.querySelector(name)?.textContent, textOf(element)]));
}

function describe(root: HTMLElement): Drawing {
  const members = [...root.querySelectorAll(".member")].map((member) => ({
    name: member.getAttribute("data-member") ?? "",
    label: member.querySelector(".member-role")?.textContent ?? "",
    spoken: member.querySelector(".member-role")?.checkVisibility({ visibilityProperty: true }) === true,
    shape: member.querySelector(".member-shape")?.getAttribute("d") ?? "",
    badge: member.querySelector('.badge[visibility="visible"] path')?.getAttribute("d") ?? "",
    timer: isShown(member.querySelector(".window-track") as Element),
  }));
  return {
    overlaps: [...root.querySelectorAll(".stage-box, .compact")].flatMap(findOverlaps),
    tiled: root.querySelector(".stage .tiles") !== null,
    members,
    tiles: texts(root, ".compact .tile", "strong"),
    rows: texts(root, ".table table:first-child tbody tr", "th"),
  };
}

const page: DiagramPage = {
  async draw(cases) {
    document.body.replaceChildren();
    const roots = cases.map(() => add(document.body, "case"));
    const draws = cases.map((one, i) => mount(roots[i] as HTMLElement, one));
    await frame();
    await frame();
    for (const draw of [...draws, ...draws]) {
      draw();
    }
    await frame();
    return roots.map(describe);
  },

  legend() {
    const root = add(document.body, "legend-root");
    render(<Legend kubernetes sites />, root);
    return [...root.querySelectorAll("li")].map((item) => ({
      text: item.textContent ?? "",
      path: item.querySelector("path")?.getAttribute("d") ?? "",
    }));
  },
};

await Promise.all(["400", "600"].map((weight) => document.fonts.load(`${weight} 1em "IBM Plex Sans"`)));
Object.assign(window, { diagram: page });
