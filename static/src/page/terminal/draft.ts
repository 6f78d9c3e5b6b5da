/** Keeps an editor's text as a draft for as long as it differs from the file in the lab. */

import type { Editing } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import type { Drafts } from "../runs/drafts.ts";
import { blocks } from "../strings/blocks.ts";
import type { EditorPane } from "./pane.ts";

export class DraftBinding {
  private text: string;
  /** What the lab has. A save counts only once the lab confirms it, because it can fail or wait in a paused lab. */
  private file: string | null;
  private unsaved = false;

  constructor(
    private readonly pane: EditorPane,
    editing: Editing,
    private readonly id: string,
    private readonly drafts: Drafts,
    private readonly lab: Lab,
  ) {
    this.file = textOf(editing);
    this.text = editing.text.replace(/\n$/, "");
    pane.onChange = (text) => {
      this.text = text;
      this.store();
    };
    const draft = drafts.editorDraft(id);
    if (draft !== undefined && draft !== this.file) {
      pane.restore(draft, blocks.draftRestored);
    }
    addEventListener("beforeunload", this.warn);
  }

  /** Takes the lab's state after a save. Null means that the editor was closed, which discards the draft. */
  confirm(editing: Editing | null): void {
    if (editing === null) {
      this.release();
      this.drafts.setEditorDraft(this.id, null);
    } else {
      this.file = textOf(editing);
      this.store();
    }
  }

  /** Stops watching the editor, and keeps the draft. */
  release(): void {
    this.pane.onChange = () => undefined;
    removeEventListener("beforeunload", this.warn);
  }

  private store(): void {
    // Once another run is on its way, the draft would be filed under that one.
    if (!this.lab.arriving.peek()) {
      this.unsaved = this.text !== this.file;
      this.drafts.setEditorDraft(this.id, this.unsaved ? this.text : null);
    }
  }

  /** The browser asks before leaving only if the text would be lost. */
  private readonly warn = (event: Event): void => {
    if (this.unsaved && !this.drafts.save()) {
      event.preventDefault();
    }
  };
}

/** Returns the file as the editor shows it, or null after a failed save. */
function textOf({ text, error }: Editing): string | null {
  return error === "" ? text.replace(/\n$/, "") : null;
}
