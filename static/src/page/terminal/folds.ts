/** Prints the logs of etcdctl and etcdutl as short lines, which open the original in a dialog. */

import { element } from "../course/dialog.ts";
import { strings } from "../strings.ts";
import { coloured, faint } from "./levels.ts";
import type { Screen } from "./screen.ts";
import { showOutput } from "./table.ts";
import { splitLogs, type Fold } from "./logs.ts";

export class LogFolds {
  /** Those of the latest command that printed any. */
  private latest: Fold[] = [];
  private prompted = false;
  /** The fold on the screen's last line, which further lines with the same summary join. */
  private open: Fold | null = null;

  constructor(private readonly screen: Screen) {}

  /** Prints a piece of standard error. */
  print(text: string): void {
    for (const part of splitLogs(text)) {
      if (typeof part === "string") {
        this.screen.print(coloured(part, "err"), part, "err");
        this.close();
      } else {
        this.fold(part);
      }
    }
  }

  /** Something else was printed, so the next fold needs its own line. */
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

  /** Returns false if there is no fold to show. */
  showLatest(): boolean {
    if (this.latest.length > 0) {
      show(this.latest);
    }
    return this.latest.length > 0;
  }

  private fold(fold: Fold): void {
    if (this.open?.summary === fold.summary) {
      this.open.lines += `\n${fold.lines}`;
      return;
    }
    this.latest = [...(this.prompted ? [] : this.latest), fold];
    this.prompted = false;
    this.open = fold;
    const label = `[+] ${fold.summary}`;
    const button = element("button", "warning-fold");
    button.style.setProperty("--characters", String(label.length));
    button.setAttribute("aria-label", fold.summary);
    button.title = strings.logTitle;
    button.setAttribute("aria-haspopup", "dialog");
    button.addEventListener("click", () => show([fold]));
    this.screen.printButton(button, faint(label));
    this.screen.speak(`${fold.summary}\n`, "err");
  }
}

function show(folds: readonly Fold[]): void {
  const lines = element("p", "warning-lines", folds.map(({ lines }) => lines).join("\n"));
  lines.dir = "ltr";
  showOutput(lines);
}
