/** Buttons that scroll with a terminal's output. */

import type { IMarker, Terminal } from "@xterm/xterm";

export class LineButtons {
  private readonly markers = new Set<IMarker>();

  constructor(private readonly term: Terminal) {}

  /** Places a button on the line where the cursor is after the pending output. The caller leaves that line to it. */
  add(button: HTMLButtonElement): void {
    // Otherwise the terminal would start a selection and take the focus.
    for (const type of ["mousedown", "click"]) {
      button.addEventListener(type, (event) => event.stopPropagation());
    }
    this.term.write("", () => {
      const marker = this.term.registerMarker();
      this.markers.add(marker);
      marker.onDispose(() => this.markers.delete(marker));
      this.term.registerDecoration({ marker })?.onRender((line) => line.contains(button) || line.append(button));
    });
  }

  /** Removes all buttons, including those that wait for pending output. */
  clear(): void {
    this.term.write("", () => {
      for (const marker of [...this.markers]) {
        marker.dispose();
      }
    });
  }
}
