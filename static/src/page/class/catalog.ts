/** Search and bulk selection in the list of lessons and exercises. */

import { strings } from "../strings.ts";

/** Folds the catalog of a new workshop when a plan is chosen, unless that would hide selected items. */
export function foldForPlan(details: HTMLDetailsElement): void {
  details.closest("form")?.addEventListener("change", ({ target }) => {
    if (target instanceof HTMLInputElement && target.name === "plan") {
      details.open = target.value === "" || details.querySelector(":checked") !== null;
    }
  });
}

export function bindCatalog(root: HTMLElement): void {
  const search = root.querySelector('input[type="search"]') as HTMLInputElement;
  const boxes = [...root.querySelectorAll<HTMLInputElement>(".choice input")];
  const shown = (): HTMLInputElement[] => boxes.filter((box) => box.closest("[hidden]") === null);
  const update = (): void => {
    const words = search.value.toLowerCase().split(/\s+/);
    for (const topic of root.querySelectorAll("fieldset")) {
      for (const choice of topic.querySelectorAll<HTMLElement>(".choice")) {
        const texts = [topic.querySelector("legend"), choice.querySelector("label")].map((part) => part?.textContent);
        const text = `${texts.join(" ")} ${choice.querySelector("input")?.value}`.toLowerCase();
        choice.hidden = !words.every((word) => text.includes(word));
      }
      topic.hidden = topic.querySelector(".choice:not([hidden])") === null;
    }
    const count = strings.catalogSelection(shown().length, boxes.filter(({ checked }) => checked).length);
    root.querySelector('[role="status"]')?.replaceChildren(count);
  };
  for (const button of root.querySelectorAll("[data-select]")) {
    const all = button.getAttribute("data-select") === "all";
    button.toggleAttribute("hidden", boxes[0]?.type === "radio");
    button.addEventListener("click", () => {
      for (const box of all ? shown() : boxes) {
        box.checked = all;
      }
      update();
    });
  }
  search.addEventListener("keydown", (event) => event.key === "Enter" && event.preventDefault());
  root.addEventListener("input", update);
  root.querySelector(".filters")?.removeAttribute("hidden");
  update();
}
