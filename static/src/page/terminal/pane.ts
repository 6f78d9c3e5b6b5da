/**
 * The editor that lies over a terminal while vi or nano waits: keys stay in the
 * page, and the world gets the text when it is saved. It stands in a shadow
 * root, where CodeMirror's styles are no inline ones.
 */

import { defaultKeymap, deleteLine, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { shell } from "@codemirror/legacy-modes/mode/shell";
import { yaml } from "@codemirror/legacy-modes/mode/yaml";
import { openSearchPanel, search, searchKeymap } from "@codemirror/search";
import { EditorState, type Extension, Prec } from "@codemirror/state";
import { drawSelection, EditorView, type KeyBinding, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { strings } from "../strings.ts";
import { type Key, takeCtrl } from "./keyrow.ts";
import { Vi } from "./vi.ts";

/** What the editor is asked to show. */
export interface Edited {
  /** The command that was typed: vi, vim, nano, … */
  readonly name: string;
  readonly path: string;
  readonly text: string;
}

export interface PaneActions {
  /** Writes the text; null leaves without writing. */
  save(text: string | null, close: boolean): void;
  /** Gives way to the colon of the terminal. */
  byLines(): void;
}

const theme = EditorView.theme({
  "&": { height: "100%", fontSize: "var(--type-note)", color: "var(--ink)", backgroundColor: "var(--sheet)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.5" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-cursor": { borderLeftColor: "var(--ink)", borderLeftWidth: "2px" },
  ".cm-gutters": { color: "var(--ink-faint)", backgroundColor: "var(--ground)", border: "0" },
  ".cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground": { backgroundColor: "var(--accent-soft)" },
  ".cm-fat-cursor": { background: "var(--ink) !important", color: "var(--sheet) !important" },
  "&:not(.cm-focused) .cm-fat-cursor": { background: "none !important", outline: "1px solid var(--ink) !important" },
  ".cm-panels": { color: "var(--ink)", backgroundColor: "var(--ground)", borderTop: "1px solid var(--line)" },
  ".cm-panel input, .cm-panel button": { font: "inherit", color: "inherit", background: "var(--raised)", border: "1px solid var(--line-strong)", borderRadius: "var(--round-1)" },
  ".cm-vim-panel": { padding: "2px 10px", fontFamily: "var(--mono)", fontSize: "var(--type-note)", minHeight: "1.6em" },
  ".cm-vim-panel input": { border: "0", outline: "none", background: "none", color: "inherit" },
  ".cm-searchMatch": { backgroundColor: "var(--warn-soft)" },
});

const colours = HighlightStyle.define([
  { tag: [tags.comment, tags.meta], color: "var(--ink-faint)" },
  { tag: [tags.atom, tags.keyword, tags.propertyName, tags.definition(tags.propertyName)], color: "var(--ink)", fontWeight: "600" },
  { tag: [tags.string, tags.number], color: "var(--ink-soft)" },
]);

export class EditorPane {
  /** Hears the text after each change. */
  onChange: (text: string) => void = () => undefined;
  private readonly root = document.createElement("section");
  private readonly view: EditorView;
  private readonly note: HTMLElement;
  private readonly nano: boolean;
  private saved: string;
  /** The lab has not yet answered a request to close, perhaps because it is paused. Further edits would be lost. */
  private closing = false;
  private saving = false;

  constructor(
    container: HTMLElement,
    private readonly file: Edited,
    private readonly actions: PaneActions,
  ) {
    const shown = file.text.replace(/\n$/, ""); // vi has no line behind the last line's end, and G goes to the last one
    this.saved = shown;
    this.root.className = "editor";
    this.root.setAttribute("aria-label", strings.editorOf(file.path));
    const head = this.bar("editor-head");
    const title = document.createElement("strong");
    title.className = "figure";
    title.textContent = file.path;
    this.note = document.createElement("span");
    this.note.setAttribute("role", "status");
    head.append(title, this.note);
    this.button(head, strings.editorSave, () => this.write(false));
    this.button(head, strings.editorClose, () => this.leave());
    const place = document.createElement("div");
    place.className = "editor-text";
    this.root.append(place);
    const nano = file.name.endsWith("nano") || file.name === "pico";
    this.nano = nano;
    if (nano) {
      this.nanoKeys();
    }
    this.button(this.bar("editor-foot"), strings.editorByLines, () => actions.byLines());
    container.append(this.root);
    const root = place.attachShadow({ mode: "open" });
    const vi = nano ? null : new Vi({
      changed: () => this.changed,
      write: (close) => this.write(close),
      quit: () => this.leave(true),
      say: (text) => this.say(text),
    });
    this.view = new EditorView({ parent: root, root, state: EditorState.create({ doc: shown, extensions: this.extensions(vi) }) });
    vi?.attach(this.view);
  }

  /** Delivers a key from the key row to the text, or to the command line if that has focus. */
  press(key: Key): void {
    if (this.view.root.activeElement === null) {
      this.focus();
    }
    const target = this.view.root.activeElement;
    const keyCode = key.key === "Escape" ? 27 : 0; // the command line of codemirror-vim reads keyCode
    const event = new KeyboardEvent("keydown", { ...key, keyCode, bubbles: true, cancelable: true });
    if (!target?.dispatchEvent(event) || key.key.length > 1 || key.ctrlKey) {
      return;
    }
    if (target instanceof HTMLInputElement) {
      target.setRangeText(key.key, target.selectionStart ?? 0, target.selectionEnd ?? 0, "end");
    } else {
      this.view.dispatch(this.view.state.replaceSelection(key.key), { userEvent: "input.type" });
    }
  }

  /** Applies the key row's Ctrl to a typed character. Android reports it only as input, not as a key. */
  private withCtrl(key: string): boolean {
    const latched = key.length === 1 && takeCtrl();
    if (latched) {
      queueMicrotask(() => this.press({ key: key.toLowerCase(), ctrlKey: true }));
    }
    return latched;
  }

  focus(): void {
    this.view.focus();
  }

  /** told hears why the last save failed, or that it did not. */
  told(error: string): void {
    if (error !== "") {
      this.saved = "\0"; // it is not
      this.say(error);
    }
  }

  /** Takes the lab's answer to a save. An error follows through `told`. */
  answered(): void {
    if (this.saving) {
      this.say(strings.editorSaved);
    }
    this.saving = false;
    this.resume();
  }

  /** Allows edits again after a request to close. */
  resume(): void {
    this.closing = false;
  }

  /** Replaces the text as an edit would, so that it counts as modified, and undo returns to the file. */
  restore(text: string, note: string): void {
    this.view.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert: text } });
    this.say(note);
  }

  remove(): void {
    this.view.destroy();
    this.root.remove();
  }

  /** A file ends with a line's end, as vi writes it. */
  private get text(): string {
    const text = this.view.state.doc.toString();
    return text === "" ? text : `${text}\n`;
  }

  private get changed(): boolean {
    return this.view.state.doc.toString() !== this.saved;
  }

  private extensions(vi: Vi | null): Extension[] {
    const language = /\.ya?ml$/.test(this.file.path) ? yaml : /\.(sh|env|service|conf)$/.test(this.file.path) ? shell : null;
    return [
      EditorState.changeFilter.of(() => !this.closing),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && this.onChange(state.doc.toString())),
      Prec.highest([
        EditorView.domEventHandlers({ keydown: ({ key }) => this.withCtrl(key) }),
        EditorView.inputHandler.of((_view, _from, _to, text) => this.withCtrl(text) || this.answer(text)),
      ]),
      vi?.extension ?? [keymap.of(this.nanoMap()), lineNumbers()],
      history(),
      drawSelection(),
      search({ top: false }),
      keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap, indentWithTab]),
      EditorState.tabSize.of(8),
      EditorView.contentAttributes.of({ "aria-label": strings.editorOf(this.file.path), tabindex: "0" }),
      ...(language === null ? [] : [StreamLanguage.define(language)]),
      syntaxHighlighting(colours),
      theme,
    ];
  }

  private write(close: boolean): void {
    const text = this.text;
    this.saved = this.view.state.doc.toString();
    this.closing = close;
    this.saving = true;
    this.say("");
    this.actions.save(text, close);
  }

  /** leave asks once before changes are lost. */
  private leave(sure = false): void {
    if (this.changed && !sure && this.root.dataset["asked"] === undefined) {
      this.root.dataset["asked"] = "";
      this.say(this.nano ? strings.editorUnsavedNano : strings.editorUnsaved);
      this.focus();
      return;
    }
    this.saved = this.view.state.doc.toString(); // discarded on purpose
    this.closing = true;
    this.actions.save(null, true);
  }

  /** Handles the reply to nano's question on exit. Any other text cancels it. */
  private answer(text: string): boolean {
    if (!this.nano || this.root.dataset["asked"] === undefined) {
      return false;
    }
    delete this.root.dataset["asked"];
    this.say("");
    if (text.toLowerCase() === "y") {
      this.write(true);
    } else if (text.toLowerCase() === "n") {
      this.leave(true);
    }
    return true;
  }

  private say(text: string): void {
    this.note.textContent = text;
  }

  /** A browser keeps ^W, ^N and ^T for itself: nano has F6 for the first. */
  private nanoMap(): KeyBinding[] {
    return [
      { key: "Ctrl-o", run: () => (this.write(false), true), preventDefault: true },
      { key: "F3", run: () => (this.write(false), true) },
      { key: "Ctrl-x", run: () => (this.leave(), true), preventDefault: true },
      { key: "F2", run: () => (this.leave(), true) },
      { key: "Ctrl-k", run: deleteLine, preventDefault: true },
      { key: "F6", run: openSearchPanel },
    ];
  }

  private nanoKeys(): void {
    const keys = this.bar("editor-keys");
    const press = (run: () => unknown) => () => {
      run();
      this.focus();
    };
    this.button(keys, "^O Write Out", press(() => this.write(false)));
    this.button(keys, "^X Exit", () => this.leave());
    this.button(keys, "F6 Where Is", () => openSearchPanel(this.view));
    this.button(keys, "^K Cut", press(() => deleteLine(this.view)));
  }

  private bar(name: string): HTMLElement {
    const bar = document.createElement("div");
    bar.className = name;
    this.root.append(bar);
    return bar;
  }

  private button(bar: HTMLElement, text: string, press: () => void): void {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "button is-small";
    button.textContent = text;
    button.addEventListener("click", press);
    bar.append(button);
  }
}
