/** Shell blocks in a text get a button that types them into the terminal and runs them. */

import { strings } from "./strings.ts";

/** The layout in which the text and the lab are on separate tabs. */
export const ONE_PANE = "(max-width: 860px)";

/** Returns the commands of a block. Its visible text may have been translated. */
export function commandOf(block: Element | null): string {
  return block?.getAttribute("data-command") ?? "";
}

/** Includes the label of an unsafe block, which a screen reader skips when it moves from button to button. */
export function buttonName(action: string, block: HTMLElement): string {
  const lines = commandOf(block).split("\n");
  const firstLine = lines.find((line) => /\w/.test(line))?.trim() ?? ""; // a subshell starts with only a parenthesis
  const label = block.querySelector(".run-unsafe")?.textContent;
  return `${action}: ${firstLine}${label ? ` (${label})` : ""}`;
}

/** bindRunButtons adds the buttons; run is given a block's text and its element. */
export function bindRunButtons(run: (text: string, figure: HTMLElement) => void): void {
  for (const figure of document.querySelectorAll<HTMLElement>("[data-run]")) {
    const text = commandOf(figure);
    const button = document.createElement("button");
    button.type = "button";
    button.className = "run-button";
    button.textContent = strings.run;
    button.title = strings.runTitle;
    button.setAttribute("aria-label", buttonName(strings.run, figure));
    button.addEventListener("click", () => run(text, figure));
    figure.append(button);
  }
}

/** bindReading notes when a lesson has been read to its end: its exercises or its last links come into view. */
export function bindReading(read: () => void): void {
  const observer = new IntersectionObserver((entries) => {
    if (entries.some((entry) => entry.isIntersecting)) {
      observer.disconnect();
      read();
    }
  });
  for (const end of document.querySelectorAll("#practice, #lesson-end")) {
    observer.observe(end);
  }
}
