/**
 * One session's terminal: the screen shows it (screen.ts), LineEditor edits the
 * line, the world answers by events.
 *
 * Keyboard: Tab completes; Shift-Tab, or Escape and then Tab, leaves.
 */

import { computed, effect } from "@preact/signals";
import type { Event, EventOf } from "../../core/event.ts";
import type { Piece, State } from "../../core/state.ts";
import { motionReduced } from "../appearance.ts";
import { element } from "../course/dialog.ts";
import { linesOf } from "../course/runner.ts";
import type { Lab } from "../lab.ts";
import type { Drafts } from "../runs/drafts.ts";
import { read, write } from "../storage.ts";
import { limitText } from "../strings/limits.ts";
import { strings } from "../strings.ts";
import { coloured } from "./levels.ts";
import { EditorOverlay } from "./editing.ts";
import { LogFolds } from "./folds.ts";
import { type Key, sequenceOf, takeCtrl } from "./keyrow.ts";
import { type Effect, LineEditor, MAX_LINE_CHARS } from "./editor.ts";
import type { Edited, Screen } from "./screen.ts";
import { Typist } from "./typist.ts";
import { textWidth } from "./width.ts";

export { Screen } from "./screen.ts";

const KEPT_HISTORY = 200;
/** Longer than this a Tab holds up nobody: time may stand still. */
const ANSWER_MS = { paused: 300, playing: 3_000 };

const accent = (text: string): string => `\x1b[34m${text}\x1b[39m`;

export class Console {
  /** Called when the learner types or presses a key: who plays something into the terminal steps back. */
  onTyped: (() => void) | null = null;
  readonly folds: LogFolds;
  private readonly editor = new LineEditor(keptHistory());
  private readonly typist: Typist;
  private readonly overlay: EditorOverlay;
  private prompt = "";
  /** The newest piece of the transcript that is on the screen. */
  private shownPiece = 0;
  /** The world waits for a line at its prompt; otherwise a command runs and lines are its stdin. */
  private idle = false;
  /** Lines sent at a prompt whose `command` has not come: they are on the screen already. */
  private sent = 0;
  /** Lines sent to a running command whose `stdin` has not come: they too are on the screen already. */
  private unread: string[] = [];
  /** The running command waits for a line. */
  private reading = false;
  /** The latest command is a line of a block, not one that the learner entered. */
  private runsBlock = false;
  private escaped = false;
  /** The history may have lines of a confidential run, which can contain real values and passwords. */
  private confidential = false;
  /** What was typed behind a Tab that the world has not answered; null when none waits. */
  private behind: string[] | null = null;

  constructor(
    private readonly screen: Screen,
    private readonly lab: Lab,
    drafts: Drafts,
    private readonly session = 1,
  ) {
    const { editor } = this;
    this.folds = new LogFolds(screen);
    this.typist = new Typist({
      ready: () => this.idle && !lab.runs.awaited.value,
      get text() {
        return editor.text;
      },
      show: (text) => this.edit(() => editor.set(text)),
      enter: (text, remember) => {
        screen.unpaint();
        if (remember) {
          editor.remember(text);
          this.keepHistory();
        }
        this.send(text);
        this.runsBlock = remember;
      },
      type: (data) => this.type(data),
    });
    screen.edited = () => this.edited();
    this.prepareInput();
    screen.resize();
    this.replay(lab.state);
    this.overlay = new EditorOverlay(screen.container, lab, session, drafts, () => this.typist.busy, () => screen.term.focus());
    lab.onEvent((event) => this.happen(event));
    lab.onReset(() => this.reset());
    this.awaitWorlds();
    // Failed commands get their buttons when an incident ends, and lose them if an exam's results are withheld again.
    let offered = lab.explains;
    computed(() => lab.explains).subscribe((explains) => {
      const pieces = lab.state.sessions.get(session)?.pieces;
      if (explains !== offered && pieces?.some(({ explanation }) => explanation !== undefined)) {
        this.redraw();
      }
      offered = explains;
    });
  }

  /** What is typed while a world is on its way waits for it; what was typed at the world before goes with that. */
  private awaitWorlds(): void {
    let before = this.lab.arriving.value;
    effect(() => {
      const arriving = this.lab.arriving.value;
      if (arriving && !before && !this.lab.runs.replay.running) {
        this.stop();
        this.screen.unpaint();
        this.editor.set("");
      }
      before = arriving;
      if (!this.lab.runs.awaited.value) {
        this.typist.next();
      }
    });
  }

  /** The line that is being typed; what is secret is told to nobody. */
  get draft(): string {
    return this.editor.secret ? "" : this.editor.text;
  }

  /** write types for the learner what the terminal has not heard itself. */
  write(text: string): void {
    if (text !== "") {
      this.type(text.replaceAll("\n", "\r"));
    }
  }

  focus(): void {
    if (!this.overlay.focus()) {
      this.screen.term.focus();
    }
  }

  /** run types lines and runs them, each when the world is ready for it. The result withdraws those that still wait. */
  run(text: string, done?: (entered: boolean) => void): () => void {
    const lines = linesOf(text).map((line) => ({ text: line, shown: !motionReduced(), ...(done && { done }) }));
    this.typist.add(...lines);
    this.typist.next();
    return () => this.typist.withdraw(lines);
  }

  /** Presses Ctrl+C. */
  cancel(): void {
    this.type("\x03");
  }

  /** typeLine types one line at a pace of its own and runs it; false if it was stopped before it ran. */
  typeLine(text: string, pace: () => number): Promise<boolean> {
    return new Promise((done) => {
      this.typist.add({ text, shown: !motionReduced(), pace, done });
      this.typist.next();
    });
  }

  /** stop takes back what has not been run: a line half typed, and lines that wait. */
  stop(): void {
    this.typist.stop();
  }

  /** Lines are still to be typed, or a command runs. */
  get busy(): boolean {
    return !this.idle || this.typist.busy;
  }

  /** press feeds a key as the terminal would: for the keys that a phone lacks. */
  press(key: Key): void {
    this.onTyped?.();
    if (!this.overlay.press(key)) {
      this.type(sequenceOf(key));
      this.focus();
    }
  }

  get table(): Screen["table"] {
    return this.screen.table;
  }

  /** Whether an editor covers this terminal. */
  get hasEditor(): boolean {
    return this.overlay.shown.value;
  }

  private prepareInput(): void {
    const { term } = this.screen;
    term.textarea?.setAttribute("aria-label", strings.terminalInput);
    term.textarea?.setAttribute("aria-describedby", "terminal-help");
    term.attachCustomKeyEventHandler((event) => this.allows(event));
    term.onData((data) => {
      this.onTyped?.();
      this.type(data.length === 1 ? sequenceOf({ key: data, ctrlKey: takeCtrl() }) : data);
    });
  }

  /** False leaves a key to the browser. */
  private allows(event: KeyboardEvent): boolean {
    if (event.type !== "keydown") {
      return true;
    }
    if (event.shiftKey && (event.key === "ArrowLeft" || event.key === "ArrowRight")) {
      event.preventDefault();
      this.screen.scrollSideways(event.key === "ArrowLeft" ? -1 : 1);
      return false;
    }
    const leaves = event.key === "Tab" && (event.shiftKey || this.escaped);
    this.escaped = event.key === "Escape";
    const copies = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "c" && this.screen.term.hasSelection();
    const browser = event.ctrlKey && !event.shiftKey && event.key.toLowerCase() === "v";
    return !leaves && !copies && !browser;
  }

  private type(data: string): void {
    this.lab.leaveEvidence(); // before the key is read, because the prompt of the past may not be that of the present
    if (this.lab.following.value?.controls === false) {
      this.lab.following.value.confirm();
      return;
    }
    if (this.lab.archive.value !== null || this.typist.held(data)) {
      return; // nobody is there to answer, or a line is being typed
    }
    if (this.behind !== null) {
      this.behind.push(data);
      return;
    }
    this.screen.term.clearSelection();
    this.screen.unpaint();
    const wasIdle = this.idle;
    const fits = this.editor.fits(data); // if not, none of it runs: its other lines may depend on the long one
    if (!fits) {
      this.screen.put(`${limitText.line(MAX_LINE_CHARS)}\n`);
    }
    for (const line of fits ? splitKeeping(data) : []) {
      for (const effect of this.editor.feed(line)) {
        this.act(effect, wasIdle);
      }
    }
    if (!this.screen.isPainted) {
      this.screen.paint();
    }
  }

  private act(effect: Effect, wasIdle: boolean): void {
    switch (effect.type) {
      case "submit":
        this.submit(effect.text, wasIdle);
        break;
      case "interrupt":
        this.interrupt(effect.text);
        break;
      case "eof":
        if (!this.idle && !this.lab.runs.awaited.value) {
          while (this.giveInput()) {
            // The end of the input must not overtake its lines.
          }
          this.lab.input({ type: "eof", session: this.session });
        }
        break;
      case "complete":
        this.complete();
        break;
      case "clear":
        this.screen.clear();
        break;
    }
  }

  /** What was pasted at a prompt waits for the next one, line by line; what is typed at a running command is its input. */
  private submit(text: string, wasIdle: boolean): void {
    this.keepHistory();
    if (this.lab.runs.awaited.value || (wasIdle && !this.idle)) {
      this.typist.add({ text, shown: false, entered: true });
    } else if (this.wouldOvertake) {
      this.typist.add({ text, shown: false, entered: true, input: true });
    } else {
      this.send(text);
    }
  }

  private keepHistory(): void {
    this.trackConfidentialRun();
    if (!this.confidential) {
      write("history", JSON.stringify(this.editor.history.slice(-KEPT_HISTORY)));
    }
  }

  /** Returns to the stored history once a confidential run has been replaced. */
  private trackConfidentialRun(): void {
    const { confidential } = this.lab.journal;
    if (this.confidential && !confidential) {
      this.editor.setHistory(keptHistory());
    }
    this.confidential = confidential;
  }

  /** Whether a line sent now would run before those that wait. An earlier lab cannot say that it is input instead. */
  private get wouldOvertake(): boolean {
    return this.typist.busy && !this.idle && !this.reading && this.lab.runs.made.value === null;
  }

  /** Sends the running command a line that was held back. Returns false if there is none. */
  private giveInput(): boolean {
    const text = this.typist.takeInput();
    if (text !== undefined) {
      this.edit(() => this.send(text));
    }
    return text !== undefined;
  }

  /** send puts a line on the screen for good and gives it to the world. */
  private send(text: string): void {
    if (!this.editor.secret) {
      this.screen.put(`${this.idle ? this.prompt : ""}${text}\n`);
    }
    const question = this.idle ? this.lab.explainer?.permit(text) : null;
    if (this.idle) {
      this.sent++;
      this.runsBlock = false;
    } else if (!this.editor.secret) {
      this.unread.push(text);
    }
    this.idle = false;
    this.reading = false;
    const enter = (line: string): void => this.lab.input({ type: "line", session: this.session, text: line });
    if (question) {
      void question.then((permitted) => enter(permitted ? text : "")); // an empty line brings the next prompt
    } else {
      enter(text);
    }
  }

  /** At the first prompt there is nothing to interrupt but the line; else the world answers, and shows ^C itself. */
  private interrupt(line: string): void {
    if (this.idle || this.runsBlock || this.lab.runs.awaited.value) {
      this.typist.drop();
    } else {
      this.typist.dropEntered(); // the learner stops their own command, to make way for the blocks that wait
    }
    if (this.lab.runs.awaited.value) {
      return; // the line is gone, and nothing runs yet
    }
    if (this.idle && !this.prompt.startsWith(">")) {
      this.screen.put(`${this.prompt}${line}^C\n`);
      return;
    }
    this.screen.put(this.idle ? `${this.prompt}${line}` : this.editor.secret ? "" : line);
    this.lab.input({ type: "interrupt", session: this.session });
  }

  private complete(): void {
    if (this.idle && !this.lab.arriving.value) {
      this.lab.input({ type: "complete", session: this.session, text: this.editor.text, cursor: this.editor.cursorBytes });
      const behind: string[] = [];
      this.behind = behind;
      const patience = this.lab.playing.value ? ANSWER_MS.playing : ANSWER_MS.paused;
      setTimeout(() => this.behind === behind && this.completed(), patience);
    }
  }

  /** completed lets the keys come that were typed behind a Tab. */
  private completed(): void {
    const behind = this.behind ?? [];
    this.behind = null;
    behind.forEach((data) => this.type(data));
  }

  /** edited is the line as it is to be drawn: without a prompt only what was typed, and nothing of a secret. */
  private edited(): Edited | null {
    const { early } = this.typist;
    const { text, before, secret, search } = this.editor;
    if (secret || (!this.idle && text === "" && early.length === 0)) {
      return null;
    }
    const prompt = search === null ? this.prompt : `${strings.search} '${search}': `;
    return { early, prompt: this.idle ? prompt : "", text, before };
  }

  /** edit changes what the edited line shows. */
  private edit(change: () => void): void {
    this.screen.unpaint();
    change();
    this.screen.paint();
  }

  // What the world says.

  private happen(event: Event): void {
    if (!("session" in event) || event.session !== this.session) {
      return;
    }
    const before = this.shownPiece;
    this.shownPiece = this.lastPiece();
    // An exam or an incident shows what a real terminal would.
    if (event.type === "output" && event.stream === "err" && this.lab.explains) {
      this.folds.print(event.text ?? "");
      return;
    }
    this.folds.close();
    switch (event.type) {
      case "prompt":
        this.showPrompt(event.text ?? "");
        break;
      case "command":
        this.showCommand(event.text ?? "");
        break;
      case "stdin":
        this.showInput(event.text ?? "");
        break;
      case "output":
        this.screen.print(coloured(event.text ?? "", event.stream ?? "out"), event.text ?? "", event.stream ?? "out");
        break;
      case "echo":
        this.showEcho(event.text ?? "");
        break;
      case "typing":
        this.edit(() => (this.editor.secret = event.what === "hidden"));
        break;
      case "read":
        this.reading = !this.giveInput();
        break;
      case "clear":
        this.edit(() => this.screen.clear());
        break;
      case "why":
      case "exit": {
        const id = this.lab.state.sessions.get(this.session)?.pieces.at(-1)?.explanation;
        if (id !== undefined && this.shownPiece !== before) {
          this.offerExplanation(id);
        }
        break;
      }
      case "completion":
        this.showCompletion(event);
        this.completed();
        break;
    }
  }

  private showPrompt(text: string): void {
    this.trackConfidentialRun();
    this.edit(() => {
      this.screen.prompted();
      this.folds.endCommand();
      this.prompt = text;
      this.editor.secret = false;
      this.idle = true;
      this.sent = 0;
    });
    this.typist.next();
  }

  /** A command that nobody typed here (a start script, a recording) is shown as if somebody had. */
  private showCommand(text: string): void {
    if (this.sent > 0) {
      this.sent--;
    } else {
      this.screen.print(`${this.prompt || "$ "}${text}\n`, `${text}\n`);
    }
    this.edit(() => (this.idle = false));
  }

  private showInput(text: string): void {
    const typedHere = this.unread.splice(0, this.unread.indexOf(text) + 1).length > 0;
    if (!typedHere) {
      this.screen.print(`${text}\n`, `${text}\n`);
    }
  }

  private offerExplanation(id: number): void {
    const { lab } = this;
    if (!lab.explains) {
      return;
    }
    const asked = lab.chronicle.explanations.get(id)?.[0].verb === "asked";
    const button = element("button", "why-button", asked ? strings.whyEvidence : strings.why);
    button.title = strings.whyTitle;
    button.setAttribute("aria-haspopup", "dialog");
    button.addEventListener("click", () => void lab.explainer?.open(id));
    this.screen.printButton(button);
    this.screen.speak(strings.whySpoken);
  }

  private showEcho(text: string): void {
    this.screen.unpaint();
    this.screen.freshLine();
    this.screen.print(`${accent(`$ ${text}`)}\n`, text);
  }

  private showCompletion(event: EventOf<"completion">): void {
    const candidates = event.candidates ?? [];
    if ((event.text ?? "") !== this.editor.text || (event.cursor ?? 0) !== this.editor.cursorBytes || candidates.length === 0) {
      return;
    }
    const [only] = candidates;
    this.edit(() => {
      if (candidates.length === 1 && only !== undefined) {
        this.editor.replace(event.start ?? 0, /[/= ]$/.test(only) ? only : `${only} `);
      } else {
        this.offer(candidates, event);
      }
    });
  }

  /** As far as all candidates agree, then a list of them. */
  private offer(candidates: readonly string[], event: EventOf<"completion">): void {
    const common = commonPrefix(candidates);
    const typed = new TextDecoder().decode(new TextEncoder().encode(event.text ?? "").subarray(event.start ?? 0, event.cursor ?? 0));
    if (common.length > typed.length) {
      this.editor.replace(event.start ?? 0, common);
      return;
    }
    this.screen.put(`${this.prompt}${this.editor.text}\n${columns(candidates, this.screen.cols)}`);
    this.screen.speak(candidates.join(" "));
  }

  private replay(state: State): void {
    const session = state.sessions.get(this.session);
    for (const piece of session?.pieces ?? []) {
      this.replayPiece(piece);
    }
    this.editor.secret = session?.hidden ?? false;
    this.reading = session?.reads ?? false;
  }

  private replayPiece(piece: Piece): void {
    const session = this.session;
    const { kind, text, explanation } = piece;
    if (explanation !== undefined) {
      this.offerExplanation(explanation);
    } else if (kind === "out" || kind === "err") {
      this.happen({ type: "output", t: 0, session, stream: kind, text });
    } else {
      this.happen({ type: kind, t: 0, session, text });
    }
  }

  /** The newest piece of the transcript at the instant that is shown; 0 if there is none. */
  private lastPiece(): number {
    return this.lab.state.sessions.get(this.session)?.pieces.at(-1)?.n ?? 0;
  }

  /** Another world begins, or another instant is shown: then the screen may be the same. A line half typed stays. */
  private reset(): void {
    const last = this.lastPiece();
    if (last === 0 || last !== this.shownPiece) {
      this.redraw();
    }
  }

  private redraw(): void {
    const draft = this.editor.text;
    this.blank();
    this.shownPiece = this.lastPiece();
    this.replay(this.lab.state);
    this.edit(() => this.editor.set(draft));
  }

  private blank(): void {
    this.behind = null;
    if (!this.lab.arriving.value) {
      this.typist.drop();
    }
    this.typist.forget();
    this.idle = false;
    this.runsBlock = false;
    this.sent = 0;
    this.unread = [];
    this.prompt = "";
    this.editor.set("");
    this.editor.secret = false;
    this.screen.blank();
    this.folds.forget();
  }
}

/** A paste of several lines is fed line by line, so that each is submitted in its turn. */
function splitKeeping(data: string): string[] {
  return data.startsWith("\x1b") || data.length === 1 ? [data] : (data.match(/[^\r\n]*[\r\n]|[^\r\n]+/g) ?? []);
}

function commonPrefix(words: readonly string[]): string {
  let prefix = words[0] ?? "";
  for (const word of words) {
    while (!word.startsWith(prefix)) {
      prefix = prefix.slice(0, -1);
    }
  }
  return prefix;
}

function columns(words: readonly string[], width: number): string {
  const cell = Math.max(...words.map((word) => textWidth(word))) + 2;
  const perRow = Math.max(1, Math.floor(width / cell));
  let text = "";
  words.forEach((word, i) => {
    const last = i % perRow === perRow - 1 || i === words.length - 1;
    text += last ? `${word}\n` : word + " ".repeat(cell - textWidth(word));
  });
  return text;
}

function keptHistory(): string[] {
  try {
    const kept: unknown = JSON.parse(read("history") ?? "[]");
    return Array.isArray(kept) ? kept.filter((line): line is string => typeof line === "string") : [];
  } catch {
    return [];
  }
}
