/** All keys that the page knows, by where they work. */

import { strings } from "../strings.ts";
import { element } from "./dialog.ts";

export function showKeys(): void {
  const dialog = element("dialog", "dialog keys");
  const title = element("h2", "dialog-title", strings.keysTitle);
  title.id = "keys-title";
  dialog.setAttribute("aria-labelledby", title.id);
  const groups = element("div", "keys-groups");
  groups.append(...strings.keyGroups.map(group));
  const close = element("button", "button is-main", strings.close);
  close.addEventListener("click", () => dialog.close());
  dialog.append(title, groups, close);
  document.body.append(dialog);
  dialog.addEventListener("close", () => dialog.remove());
  dialog.showModal();
  close.focus();
}

function group({ where, keys }: (typeof strings.keyGroups)[number]): HTMLElement {
  const part = element("section", "");
  const list = element("dl", "");
  for (const [names, does] of keys) {
    const row = element("div", "");
    const term = element("dt", "");
    term.append(...names.split(" ").map((name) => element("kbd", "", name)));
    row.append(term, element("dd", "", does));
    list.append(row);
  }
  part.append(element("h3", "", where), list);
  return part;
}
