/**
 * What xterm.js shows of one session. The line that is being edited is the last
 * thing on the screen: whatever is printed meanwhile goes above it.
 */

import { FitAddon } from "@xterm/addon-fit";
import { WebLinksAddon } from "@xterm/addon-web-links";
import { Terminal } from "@xterm/xterm";
import { effect, signal } from "@preact/signals";
import { motionReduced, theme } from "../appearance.ts";
import { LineButtons } from "./buttons.ts";
import { terminalColours } from "./colours.ts";
import { redirectStyles } from "./stylesheets.ts";
import { HEADING, lastTable, type Table, tableButton, withAsciiBorders } from "./table.ts";
import { breakRows, textWidth } from "./width.ts";

const FALLBACK = 'ui-monospace, "SF Mono", "Cascadia Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace';
const FONT = `"IBM Plex Mono", ${FALLBACK}`;
/** Of the root's size, which grows with the screen. */
const FONT_PART = 0.8125;
const SCROLLBACK_LINES = 5_000;
/** Tables are not broken but scrolled sideways, up to this width. */
const MAX_TABLE_COLUMNS = 320;
/** How much of a command's output is searched for a table. */
const TABLE_CHARS = 20_000;
/** Lines kept for screen readers. */
const SPOKEN_LINES = 60;

/** The line that is being edited. */
export interface Edited {
  /** Lines that were entered and wait for a prompt. */
  readonly early: readonly string[];
  readonly prompt: string;
  readonly text: string;
  /** The part of text before the cursor. */
  readonly before: readonly string[];
}

function fontSize(): number {
  return FONT_PART * parseFloat(getComputedStyle(document.documentElement).fontSize);
}

export class Screen {
  readonly term: Terminal;
  /** Asked for whenever the line is to be drawn; null while there is none. */
  edited: () => Edited | null = () => null;
  /** The size for whatever is written next; the terminal itself follows. */
  cols = 80;
  /** The last boxed table that a command printed. */
  readonly table = signal<Table | null>(null);
  private output = "";
  private printedTable = false;
  private visibleCols = 80;
  private rows = 24;
  private readonly fit = new FitAddon();
  private readonly buttons: LineButtons;
  private column = 0;
  /** The widest table shown, in columns. */
  private widest = 0;
  /** What is printed are the rows of a table without lines, until the next prompt. */
  private columns = false;
  /** Rows of the edited line above the cursor, as painted; null when none is painted. */
  private painted: number | null = null;

  constructor(
    readonly container: HTMLElement,
    private readonly spoken: HTMLElement,
  ) {
    redirectStyles();
    // xterm measures letters when its font is named: that has to be there by then.
    const hasFont = document.fonts.check(`1em ${FONT}`);
    this.term = new Terminal({
      fontFamily: hasFont ? FONT : FALLBACK,
      fontSize: fontSize(),
      lineHeight: 1.05, // css/workspace.css reserves the height of 14 rows
      scrollback: SCROLLBACK_LINES,
      convertEol: true,
      cursorBlink: !motionReduced(),
      cursorStyle: "bar",
      cursorWidth: 2,
      theme: terminalColours[theme.value],
      drawBoldTextInBrightColors: false,
      minimumContrastRatio: 4.5,
      allowProposedApi: true, // decorations, for LineButtons
    });
    this.buttons = new LineButtons(this.term);
    this.term.loadAddon(this.fit);
    this.term.loadAddon(new WebLinksAddon());
    if (!hasFont) {
      void document.fonts.load(`1em ${FONT}`).then(() => {
        this.term.options.fontFamily = FONT;
        this.resize();
      });
    }
  }

  /** open puts the terminal into its container: as much work again as making it. */
  open(): this {
    let shown = theme.value;
    this.term.open(this.container);
    effect(() => {
      if (theme.value !== shown) {
        shown = theme.value;
        this.term.options.theme = terminalColours[shown];
      }
    });
    new ResizeObserver(() => this.resize()).observe(this.container);
    return this;
  }

  get isPainted(): boolean {
    return this.painted !== null;
  }

  /** print shows text above the edited line; words are the same without colours. */
  print(text: string, words: string, stream?: string): void {
    this.unpaint();
    this.widen(words);
    this.output = (this.output + words).slice(-TABLE_CHARS);
    this.put(text);
    this.speak(words, stream);
    this.paint();
  }

  /** put writes and remembers whether the cursor stands at the start of a line. */
  put(text: string): void {
    if (text !== "") {
      this.column = text.replace(/\x1b\[[0-9;]*m/g, "").endsWith("\n") || /\x1b\[H$/.test(text) ? 0 : 1;
      this.term.write(text);
    }
  }

  /** Shows a button on a line of its own, above the edited line. It covers `text`. */
  printButton(button: HTMLButtonElement, text = ""): void {
    this.unpaint();
    this.freshLine();
    this.buttons.add(button);
    this.put(`${text}\n`);
    this.paint();
  }

  clear(): void {
    this.buttons.clear();
    this.put("\x1b[2J\x1b[3J\x1b[H");
  }

  /** prompted ends a line that is open, and a table. */
  prompted(): void {
    this.freshLine();
    this.columns = false;
    this.printedTable = false;
    const table = lastTable(this.output);
    this.output = "";
    if (table !== null) {
      this.table.value = table;
      if (this.widest > this.visibleCols) {
        this.buttons.add(tableButton(table));
        this.put("\n");
      }
    }
  }

  /** Scrolls wide output by half the visible width. */
  scrollSideways(direction: 1 | -1): void {
    this.container.scrollLeft += (direction * this.container.clientWidth) / 2;
  }

  /** blank begins anew. */
  blank(): void {
    this.painted = null;
    this.column = 0;
    this.widest = 0;
    this.output = "";
    this.table.value = null;
    this.buttons.clear();
    this.term.write("\x1bc"); // in its turn: what was written before may not have been read yet
    this.resize();
    this.spoken.replaceChildren();
  }

  freshLine(): void {
    if (this.column !== 0) {
      this.put("\n");
    }
  }

  /** Draws the edited line with the cursor in its place. It wraps where the view ends, even below a wider table. */
  paint(): void {
    const edited = this.edited();
    if (edited === null) {
      return;
    }
    this.freshLine();
    const cols = Math.min(this.cols, this.visibleCols);
    const { early, text, before } = edited;
    const above = early.map((line, i) => (i === 0 ? edited.prompt + line : line));
    const rowsAbove = above.reduce((rows, line) => rows + Math.max(1, Math.ceil(textWidth(line) / this.cols)), 0);
    const prompt = above.length === 0 ? edited.prompt : "";
    const total = textWidth(prompt) + textWidth(text);
    const at = textWidth(prompt) + textWidth(before);
    const wrap = total > 0 && total % cols === 0 ? " \x1b[D" : "";
    const typed = cols < this.cols ? breakRows(prompt + text, cols) : prompt + text + wrap;
    const up = Math.floor(total / cols) - Math.floor(at / cols);
    const right = at % cols;
    this.term.write(
      `${above.map((line) => `${line}\n`).join("")}${typed}${up > 0 ? `\x1b[${up}A` : ""}\r${right > 0 ? `\x1b[${right}C` : ""}`,
    );
    this.painted = rowsAbove + Math.floor(at / cols);
    if (cols < this.cols) {
      this.container.scrollLeft = 0;
    }
  }

  unpaint(): void {
    if (this.painted !== null) {
      this.term.write(`${this.painted > 0 ? `\x1b[${this.painted}A` : ""}\r\x1b[J`);
      this.painted = null;
    }
  }

  /** Adds lines to the log for screen readers. Only the output of a command has a stream. */
  speak(words: string, stream?: string): void {
    for (const line of words.split("\n")) {
      if (line.trim() !== "") {
        const element = document.createElement("div");
        element.textContent = line;
        if (stream !== undefined) {
          element.dataset["stream"] = stream;
        }
        this.spoken.append(element);
      }
    }
    while (this.spoken.childElementCount > SPOKEN_LINES) {
      this.spoken.firstElementChild?.remove();
    }
  }

  /** resize fits the terminal to its place. The edited line is taken off while the width changes. */
  resize(): void {
    // A new font size empties xterm's cache of character widths, and a hidden terminal cannot refill it. It would force
    // a layout for every cell on its screen.
    if (this.container.clientWidth === 0) {
      return;
    }
    if (this.term.options.fontSize !== fontSize()) {
      this.term.options.fontSize = fontSize();
    }
    const size = this.fit.proposeDimensions();
    if (size === undefined || !Number.isFinite(size.cols)) {
      return;
    }
    this.visibleCols = size.cols;
    const cols = Math.max(size.cols, this.widest);
    if (cols === this.cols && size.rows === this.rows) {
      return;
    }
    const painted = this.painted !== null;
    this.unpaint();
    this.cols = cols;
    this.rows = size.rows;
    this.container.classList.toggle("is-wide", cols > size.cols);
    // Writing takes its time: the width changes after what was written before, and before what comes.
    this.term.write("", () => this.term.resize(cols, size.rows));
    if (painted) {
      this.paint();
    }
  }

  /** widen makes room for a table, so that its rows stay rows. */
  private widen(text: string): void {
    const lines = withAsciiBorders(text).split("\n");
    const rows = lines.filter((line) => {
      this.columns ||= HEADING.test(line);
      return this.columns || line.startsWith("| ") || line.startsWith("+-");
    });
    const columns = Math.min(MAX_TABLE_COLUMNS, Math.max(0, ...rows.map((row) => textWidth(row))));
    this.printedTable ||= rows.length > 0;
    const overflows = (line: string): boolean => textWidth(line) > this.visibleCols;
    // A later command's long lines, such as logs and errors, matter more than an earlier table, so they wrap again.
    if (columns > this.widest || (this.widest > 0 && !this.printedTable && text.split("\n").some(overflows))) {
      this.widest = columns;
      this.resize();
    }
  }
}
