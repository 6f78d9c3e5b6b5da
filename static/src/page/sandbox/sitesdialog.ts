/** The dialog in which a person declares the sandbox's sites. Its styles are in css/sandbox.css. */

import type { World } from "../../core/recording.ts";
import { element } from "../course/dialog.ts";
import { text } from "../strings/sandbox.ts";
import { sitePresets } from "./presets.ts";
import { type Declaration, errorOf, machinesOf } from "./sites.ts";

/** Calls `apply` with a declaration that is valid in the world, unless the dialog is canceled. */
export function askSites(world: World, current: Declaration, apply: (declaration: Declaration) => void): void {
  const dialog = element("dialog", "dialog sites-dialog");
  const title = element("h2", "dialog-title", text.title);
  title.id = "sites-title";
  dialog.setAttribute("aria-labelledby", title.id);
  const machines = machinesOf(world);
  const fields = {
    site: field("site", text.sites, text.sitesHelp(machines.slice(-2).join(), machines), current.site),
    rtt: field("rtt", text.roundTrips, text.roundTripsHelp, current.rtt),
  };
  const entered = (): Declaration => ({ site: fields.site.input.value.trim(), rtt: fields.rtt.input.value.trim() });
  const validate = (): boolean => {
    const error = errorOf(world, entered());
    for (const [name, { input, problem }] of Object.entries(fields)) {
      problem.textContent = error?.field === name ? error.message : "";
      input.setAttribute("aria-invalid", String(error?.field === name));
    }
    if (error !== null) {
      fields[error.field].input.focus();
    }
    return error === null;
  };

  const presets = element("div", "sites-presets");
  presets.setAttribute("role", "group");
  presets.setAttribute("aria-label", text.presetsLabel);
  for (const [name, preset] of Object.entries(sitePresets).filter(([, one]) => errorOf(world, one) === null)) {
    const button = element("button", "button is-small", text.presets[name as keyof typeof sitePresets]);
    button.addEventListener("click", () => {
      fields.site.input.value = preset.site;
      fields.rtt.input.value = preset.rtt;
      validate();
    });
    presets.append(button);
  }

  const start = element("button", "button is-main", text.start);
  start.type = "submit";
  const cancel = element("button", "button", text.cancel);
  cancel.addEventListener("click", () => dialog.close());
  const row = element("div", "button-row");
  row.append(start, cancel);
  const form = element("form", "");
  form.append(presets, fields.site.row, fields.rtt.row, row);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (validate()) {
      dialog.close();
      apply(entered());
    }
  });
  dialog.append(title, element("p", "dialog-text", text.intro), form);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  validate();
}

function field(name: keyof Declaration, title: string, hint: string, value: string) {
  const input = element("input", "");
  Object.assign(input, { id: `sites-${name}`, value, spellcheck: false, autocapitalize: "off", autocomplete: "off" });
  const label = element("label", "", title);
  label.htmlFor = input.id;
  const help = element("p", "", hint);
  help.id = `${input.id}-help`;
  const problem = element("p", "sites-problem");
  problem.id = `${input.id}-problem`;
  problem.setAttribute("role", "alert");
  input.setAttribute("aria-describedby", `${problem.id} ${help.id}`);
  const row = element("div", "sites-field");
  row.append(label, input, problem, help);
  return { row, input, problem };
}
