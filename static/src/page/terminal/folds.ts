/** Prints each warning of etcdctl as one short line, which opens the original in a dialog. */

import { element } from "../course/dialog.ts";
import { strings } from "../strings.ts";
import { coloured, faint } from "./levels.ts";
import type { Screen } from "./screen.ts";
import { showOutput } from "./table.ts";
import { splitWarnings, type Warning } from "./warnings.ts";

export class WarningFolds {
  /** Those of the latest command that printed any. */
  private latest: Warning[] = [];
  private prompted = false;
  /** The warning on the screen's last line, which further attempts with the same cause join. */
  private open: Warning | null = null;

  constructor(private readonly screen: Screen) {}

  /** Prints a piece of standard error. */
  print(text: string): void {
    for (const part of splitWarnings(text)) {
      if (typeof part === "string") {
        this.screen.print(coloured(part, "err"), part, "err");
        this.close();
      } else {
        this.fold(part);
      }
    }
  }

  /** Something else was printed, so the next warning needs its own line. */
  close(): void {
    this.open = null;
  }

  endCommand(): void {
    this.close();
    this.prompted = true;
  }

  forget(): void {
    this.close();
    this.latest = [];
  }

  /** Returns false if there is no warning to show. */
  showLatest(): boolean {
    if (this.latest.length > 0) {
      show(this.latest);
    }
    return this.latest.length > 0;
  }

  private fold(warning: Warning): void {
    if (this.open?.cause === warning.cause) {
      this.open.lines += `\n${warning.lines}`;
      return;
    }
    this.latest = [...(this.prompted ? [] : this.latest), warning];
    this.prompted = false;
    this.open = warning;
    const label = `[+] ${strings.warning(warning.cause)}`;
    const button = element("button", "warning-fold");
    button.style.setProperty("--characters", String(label.length));
    button.setAttribute("aria-label", strings.warning(warning.cause));
    button.title = strings.warningTitle;
    button.setAttribute("aria-haspopup", "dialog");
    button.addEventListener("click", () => show([warning]));
    this.screen.printButton(button, faint(label));
    this.screen.speak(`${strings.warning(warning.cause)}\n`, "err");
  }
}

function show(warnings: readonly Warning[]): void {
  const lines = element("p", "warning-lines", warnings.map(({ lines }) => lines).join("\n"));
  lines.dir = "ltr";
  showOutput(lines);
}
