/** The filters of the exercise catalog. They are mirrored in the URL, so a filtered list can be shared. */

import { search, type SearchPage } from "../../core/search.ts";
import { enable } from "../controls.ts";
import { onProgress, readProgress } from "../storage.ts";
import { strings } from "../strings.ts";

export function bindCatalog(form: HTMLFormElement): void {
  const fields = [...form.querySelectorAll<HTMLInputElement | HTMLSelectElement>("[name]")];
  const rows = [...document.querySelectorAll<HTMLElement>(".catalog-list li")];
  const requested = new URLSearchParams(location.search);
  for (const field of fields) {
    field.value = requested.get(field.name) ?? field.value;
    field.value ||= ""; // a select shows nothing for an unknown value
  }
  const update = (): void => {
    const filters = fields.filter(({ value }) => value.trim() !== "");
    const { exercises } = readProgress();
    for (const row of rows) {
      row.dataset.status = exercises[row.dataset.exercise ?? ""]?.passed ? "passed" : "open";
      row.hidden = !filters.every(({ name, value }) =>
        name === "q" ? mentions(row, value) : row.dataset[name] === value,
      );
    }
    const shown = rows.filter(({ hidden }) => !hidden).length;
    document.getElementById("catalog-count")?.replaceChildren(strings.catalogCount(shown, rows.length));
    const query = new URLSearchParams(filters.map(({ name, value }) => [name, value])).toString();
    history.replaceState(null, "", location.pathname + (query && `?${query}`));
  };
  form.addEventListener("input", update);
  form.addEventListener("reset", () => setTimeout(update)); // the fields are reset after the event
  form.addEventListener("submit", (event) => event.preventDefault());
  addEventListener("pageshow", update);
  onProgress(update);
  form.querySelectorAll<HTMLElement>(":disabled").forEach(enable);
  update();
}

/** Uses the site search, so that the same synonyms apply. */
function mentions(row: HTMLElement, query: string): boolean {
  const text = [...row.querySelectorAll("a")].map((link) => link.textContent).join(" ");
  const page: SearchPage = { u: "", k: "exercise", t: row.dataset.exercise ?? "", p: [{ x: text }] };
  return search([page], query).length > 0;
}
