/** Keeps an editor's text as a draft for as long as it differs from the file in the lab. */

import type { Editing } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import type { Drafts } from "../runs/drafts.ts";
import { blocks } from "../strings/blocks.ts";
import type { EditorPane } from "./pane.ts";

export class DraftBinding {
  private readonly view: EditorPane["view"];
  private readonly observer = new MutationObserver(() => this.store());
  /** What the lab has. A save counts only once the lab confirms it, because it can fail or wait in a paused lab. */
  private file: string | null;
  private unsaved = false;

  constructor(
    pane: EditorPane,
    editing: Editing,
    private readonly id: string,
    private readonly drafts: Drafts,
    private readonly lab: Lab,
  ) {
    // biome-ignore lint/complexity/useLiteralKeys: the pane has no public access to its text
    const [view, say] = [pane["view"], pane["say"].bind(pane)];
    this.view = view;
    this.file = textOf(editing);
    const draft = drafts.editorDraft(id);
    if (draft !== undefined && draft !== this.file) {
      // As an edit, it leaves the buffer modified, and undo returns to the file.
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: draft } });
      say(blocks.draftRestored);
    }
    this.observer.observe(view.contentDOM, { childList: true, characterData: true, subtree: true });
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
    this.observer.disconnect();
    removeEventListener("beforeunload", this.warn);
  }

  private store(): void {
    // Once another run is on its way, the draft would be filed under that one.
    if (!this.lab.arriving.peek()) {
      const text = this.view.state.doc.toString();
      this.unsaved = text !== this.file;
      this.drafts.setEditorDraft(this.id, this.unsaved ? text : null);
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
