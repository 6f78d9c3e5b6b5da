/** Shows the output of `-w table` transposed. `endpoint status` has few rows, but is wider than any terminal. */

import { element } from "../course/dialog.ts";
import { strings } from "../strings.ts";

/** The header and then the rows. */
export type Table = readonly (readonly string[])[];

/** The names of a table's columns: MEMBER  STATE  ROLE. */
export const HEADING = /^[A-Z][\w%()#]*(?: [\w%()#]+)*(?: {2,}|\t)(?:[A-Z][A-Z\d%()# ]+(?: {2,}|\t)?)+$/;

/** Reports whether output has a table, boxed or not, whose rows would be unreadable if they wrapped. */
export function hasTable(output: string): boolean {
  return withAsciiBorders(output)
    .split("\n")
    .some((line) => HEADING.test(line) || line.startsWith("+-"));
}

/** Replaces the box-drawing characters of etcd 3.7's tables with those of earlier versions. */
export function withAsciiBorders(text: string): string {
  return text
    .replace(/[┌┬┐├┼┤└┴┘]/g, "+")
    .replace(/─/g, "-")
    .replace(/│/g, "|");
}

/** Returns the last complete boxed table in a command's output, or null. */
export function lastTable(output: string): Table | null {
  const boxed = /^\+[-+]+\n(\|.*\n)\+[-+]+\n((?:\|.*\n)+)\+[-+]+$/gm;
  const [, header, body] = [...withAsciiBorders(output).matchAll(boxed)].at(-1) ?? [];
  const cells = (line: string): string[] =>
    line
      .slice(1, -1)
      .split("|")
      .map((cell) => cell.trim());
  return header === undefined ? null : `${header}${body}`.trimEnd().split("\n").map(cells);
}

/** Returns a button that shows a table of which some columns are off screen. */
export function tableButton(table: Table): HTMLButtonElement {
  const button = element("button", "why-button is-table", strings.viewTable(table[0]?.length ?? 0));
  button.title = strings.viewTableTitle;
  button.setAttribute("aria-haspopup", "dialog");
  button.addEventListener("click", () => showTable(table));
  return button;
}

/** An address wraps after its scheme and before its port, and not inside a number. */
function cellOf(text: string): HTMLElement {
  const cell = element("td", text === "true" ? "is-true" : "");
  for (const part of text.match(/[^/:]*[/:]*/g) ?? []) {
    cell.append(part, document.createElement("wbr"));
  }
  return cell;
}

export function showTable([header = [], ...rows]: Table): void {
  const table = element("table", "panel-table");
  header.forEach((name, column) => {
    const cells = rows.map((row) => cellOf(row[column] ?? ""));
    table.insertRow().append(Object.assign(element("th", "", name), { scope: "row" }), ...cells);
  });
  showOutput(table);
}

/** Shows a part of a command's output in a dialog. */
export function showOutput(content: HTMLElement): void {
  const dialog = element("dialog", "dialog table-dialog");
  const close = element("button", "button is-small", strings.close);
  close.addEventListener("click", () => dialog.close());
  dialog.setAttribute("aria-label", strings.tableTitle);
  dialog.append(close, element("h2", "dialog-title", strings.tableTitle), content);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}
