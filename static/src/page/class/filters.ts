/** Applies a page's filters as they change. Without this script, each form has a button for that. */

import { element } from "../course/dialog.ts";
import { strings } from "../strings.ts";
import { reloadInPlace } from "./refresh.ts";

const TYPING_PAUSE_MS = 200;

export function bindFilters(form: HTMLFormElement): void {
  const status = element("span", "visually-hidden");
  status.setAttribute("role", "status");
  form.append(status);
  let timer = 0;
  const apply = async (): Promise<void> => {
    clearTimeout(timer);
    const address = new URL(location.pathname, location.href);
    for (const [name, value] of new FormData(form)) {
      if (value !== "") {
        address.searchParams.append(name, String(value));
      }
    }
    history.replaceState(null, "", address);
    await reloadInPlace();
    status.textContent = strings.rowsShown(document.querySelectorAll("#class-content tbody tr").length);
  };
  form.addEventListener("input", ({ target }) => {
    clearTimeout(timer);
    timer = window.setTimeout(apply, target instanceof HTMLSelectElement ? 0 : TYPING_PAUSE_MS);
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    void apply();
  });
  form.querySelector("button:not([type], [name])")?.setAttribute("hidden", "");
}
