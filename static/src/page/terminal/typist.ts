/** Types the lines that wait for a prompt: pasted ones, a lesson's, and what the learner enters before there is one. */

/** A line that waits for its prompt. */
interface Waiting {
  readonly text: string;
  /** It is seen being typed. */
  readonly shown: boolean;
  /** The learner has entered it before there was a prompt for it: it is in the history, and on the screen while it waits. */
  readonly entered?: true;
  /** It was entered while a command ran, so it is the input of the first command that asks for any. */
  readonly input?: true;
  /** Milliseconds a letter, asked again all the time; Infinity holds still. Absent: all of it in TYPING_MS. */
  readonly pace?: () => number;
  /** Hears whether the line was run, or stopped before. */
  readonly done?: (ran: boolean) => void;
}

/** Where the lines go. */
export interface Keyboard {
  /** The world waits for a line. */
  ready(): boolean;
  /** The line being edited. */
  readonly text: string;
  /** Puts another text into its place. */
  show(text: string): void;
  /** Runs a line; it is remembered unless the learner entered it. */
  enter(text: string, remember: boolean): void;
  /** Feeds keys as the learner would. */
  type(data: string): void;
}

/** A block that a lesson runs is typed within this time, so that one sees what is typed. */
const TYPING_MS = 260;
/** Of lines that wait for a prompt, the last ones are shown. */
const MAX_EARLY_LINES = 5;

export class Typist {
  private waiting: Waiting[] = [];
  private typing = false;
  /** What is being typed, to be stopped. */
  private typed: { readonly line: Waiting; stop(): void } | null = null;
  /** What the learner types while a line is being typed: it comes after that. */
  private ahead = "";

  constructor(private readonly keyboard: Keyboard) {}

  get busy(): boolean {
    return this.typing || this.waiting.length > 0;
  }

  /** The lines that the learner entered and that still wait. */
  get early(): readonly string[] {
    return this.waiting.filter((line) => line.entered).slice(-MAX_EARLY_LINES).map((line) => line.text);
  }

  add(...lines: readonly Waiting[]): void {
    this.waiting.push(...lines);
  }

  /** held keeps keys that the learner presses while a line is being typed; false if none is. */
  held(data: string): boolean {
    if (this.typing) {
      this.ahead += data;
    }
    return this.typing;
  }

  /** Removes and returns the oldest line that can be a command's input. */
  takeInput(): string | undefined {
    const index = this.waiting.findIndex((line) => line.input);
    return index < 0 ? undefined : this.waiting.splice(index, 1)[0]?.text;
  }

  /** drop forgets the lines that wait. */
  drop(): void {
    this.waiting.splice(0).forEach((line) => line.done?.(false));
  }

  /** Forgets only the waiting lines that the learner entered. */
  dropEntered(): void {
    this.withdraw(this.waiting.filter((line) => line.entered));
  }

  /** stop takes back what has not been run: a line half typed, and lines that wait. */
  stop(): void {
    this.drop();
    this.typed?.stop();
  }

  /** withdraw is stop for some lines only. */
  withdraw(lines: readonly Waiting[]): void {
    const dropped = this.waiting.filter((line) => lines.includes(line));
    this.waiting = this.waiting.filter((line) => !lines.includes(line));
    dropped.forEach((line) => line.done?.(false));
    if (this.typed !== null && lines.includes(this.typed.line)) {
      this.typed.stop();
      this.next();
    }
  }

  /** forget is stop for another world, which nothing typed before is meant for. */
  forget(): void {
    this.ahead = "";
    this.typed?.stop();
  }

  /** next types the line that waits longest, if the world is ready for it. */
  next(): void {
    const line = this.waiting[0];
    if (line === undefined || this.typing || !this.keyboard.ready()) {
      return;
    }
    this.waiting.shift();
    const draft = this.keyboard.text;
    if (line.shown) {
      this.typeOut(line, draft);
    } else {
      this.enter(line, draft);
      line.done?.(true);
    }
  }

  /** Typed letter by letter; the line counts only when it is complete. */
  private typeOut(line: Waiting, draft: string): void {
    const pace = line.pace ?? (() => TYPING_MS / Math.max(1, line.text.length));
    let letters = 0;
    let last = performance.now();
    let stopped = false;
    this.typing = true;
    this.typed = {
      line,
      stop: () => {
        stopped = true;
        this.end();
        this.keyboard.show(draft);
        this.catchUp();
        line.done?.(false);
      },
    };
    const step = (): void => {
      if (stopped || !this.typing) {
        return; // stopped, or another world has begun
      }
      const now = performance.now();
      const each = pace();
      letters = each > 0 ? letters + (now - last) / each : Infinity;
      last = now;
      if (letters < line.text.length && (!document.hidden || each === Infinity)) {
        this.keyboard.show(line.text.slice(0, Math.ceil(letters)));
        requestAnimationFrame(step);
        return;
      }
      this.end();
      this.enter(line, draft);
      line.done?.(true);
    };
    step();
  }

  private end(): void {
    this.typing = false;
    this.typed = null;
  }

  /** What the learner had begun to type stays, and what was typed meanwhile follows. */
  private enter(line: Waiting, draft: string): void {
    this.keyboard.enter(line.text, line.entered !== true);
    this.keyboard.show(draft);
    this.catchUp();
  }

  private catchUp(): void {
    const { ahead } = this;
    this.ahead = "";
    if (ahead !== "") {
      this.keyboard.type(ahead);
    }
  }
}
