/** What the site builder tells the page, from the JSON in #layout-config. */

import type { Preset } from "../../core/layout/types.ts";
import type { LabSource } from "../../core/protocol.ts";
import { at } from "../site.ts";

export interface LayoutConfig {
  readonly lab: LabSource;
  /** tools.wasm. */
  readonly module: LabSource;
  readonly worker: string;
  readonly presets: readonly [Preset, ...Preset[]];
}

export function readConfig(): LayoutConfig {
  const text = document.getElementById("layout-config")?.textContent ?? "";
  return JSON.parse(text, (name, value) => (name === "url" || name === "worker" ? at(value) : value));
}
