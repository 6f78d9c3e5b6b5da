/** The bar above the sandbox: how many members, with which keys, how they talk. The choice is kept, and a link may make it: /lab/?members=5&data=shop or /lab/?machines=kubeadm */

import type { World } from "../../core/recording.ts";
import { enable, onClick } from "../controls.ts";
import { readScenario, scriptOf } from "../puzzles/scenario.ts";
import { read, write } from "../storage.ts";
import { badCase } from "../strings/sandbox.ts";
import { data, type DataName, greetings, topologyOf, type TransportName, worldOf } from "./presets.ts";

export interface Choice {
  readonly world: World;
  /** Shell lines to begin with; may be empty. */
  readonly script: string;
}

/** bindSandbox gives the choice to begin with and calls open for each one made later; null on a page that is no sandbox. */
export function bindSandbox(open: (choice: Choice) => void): Choice | null {
  const form = document.getElementById("sandbox");
  const size = document.getElementById("size") as HTMLSelectElement | null;
  if (form === null || size === null) {
    return null;
  }
  const [keys, transport, machines] = ["data", "transport", "machines"].map((id) => document.getElementById(id)) as [HTMLSelectElement, HTMLSelectElement, HTMLSelectElement];
  const selects = { size, data: keys, transport, machines };
  const asked = new URLSearchParams(location.search);
  const scenario = readScenario(asked);
  if (scenario === null) {
    set(machines, asked.get("machines") ?? read("sandbox.machines"));
    set(keys, asked.get("data") ?? read("sandbox.data"));
    set(transport, asked.get("transport") ?? read("sandbox.transport"));
  }
  set(size, asked.get("members") ?? read("size"));
  const choose = (): Choice => choice(selects);
  const settle = (): void => {
    const alone = topologyOf(machines.value) === null;
    for (const select of [size, keys, transport]) {
      select.disabled = !alone; // the machines say what there is
    }
    document.documentElement.classList.toggle("machines-chosen", !alone);
  };
  settle();
  form.addEventListener("change", () => {
    settle();
    write("sandbox.machines", machines.value);
    write("size", size.value);
    write("sandbox.data", keys.value);
    write("sandbox.transport", transport.value);
    open(choose());
  });
  form.addEventListener("submit", (event) => event.preventDefault());
  enable(machines);
  onClick(document.getElementById("fresh"), () => open(choose()));
  if (scenario === null) {
    return choose();
  }
  return "invalid" in scenario
    ? { ...choose(), script: `echo '${badCase(scenario.invalid)}'` }
    : { world: { members: scenario.members }, script: scriptOf(scenario) };
}

function choice(selects: Readonly<Record<"size" | "data" | "transport" | "machines", HTMLSelectElement>>): Choice {
  const machines = topologyOf(selects.machines.value);
  if (machines !== null) {
    return { world: machines, script: "" };
  }
  const members = Number(selects.size.value) || 3;
  const transport = (selects.transport.value || "plain") as TransportName;
  const lines = [greetings[transport], data[selects.data.value as DataName] ?? ""];
  return { world: worldOf(members, transport) ?? { members }, script: lines.filter((text) => text !== "").join("\n") };
}

function set(select: HTMLSelectElement, value: string | null): void {
  if (value !== null && [...select.options].some((option) => option.value === value)) {
    select.value = value;
  }
}
