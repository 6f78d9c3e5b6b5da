/** The state of the page: one or two layouts, their results, and the address that holds them. */

import { batch, computed, signal } from "@preact/signals";
import { type Outcome, testLayout } from "../../core/layout/loop.ts";
import type { Layout, Problem } from "../../core/layout/types.ts";
import { text } from "../strings/layout.ts";
import { type Draft, draftOf, keyOf, layoutOf, nonIntegers, nonNumbers } from "./draft.ts";
import type { Pool, Workers } from "./workers.ts";

/** Separates two layouts in a link. */
export const VERSUS = "&vs&";
const FIRST_PRESET = "tiebreaker";
/** Typing must pause for this long before a layout is validated. */
const CHECK_AFTER_MS = 200;

/** One of the layouts on the page. */
export class Side {
  readonly draft;
  readonly problems = signal<readonly Problem[]>([]);
  /** The latest test, finished or not, and the key of the draft that it tested. */
  readonly tested = signal<{ readonly key: string; readonly outcome: Outcome } | null>(null);
  readonly outdated = computed(() => this.tested.value !== null && this.tested.value.key !== keyOf(this.draft.value));
  /** The link of the latest valid draft, once that is known. */
  link: string | undefined;

  constructor(layout: Layout, link?: string) {
    this.draft = signal(draftOf(layout));
    this.link = link;
  }
}

export type Status =
  /** `loading` means that a link or a test is waiting for tools.wasm. */
  | { readonly is: "loading" | "idle" | "running" | "finished" | "canceled" }
  /** `unavailable` means that tools.wasm did not load. */
  | { readonly is: "unavailable" | "failed"; readonly why: string };

export class Comparison {
  readonly status = signal<Status>({ is: "loading" });
  readonly sides = signal<readonly Side[]>([]);
  /** Why the address could not be opened. */
  readonly badLink = signal<string | null>(null);
  /** The running test. It changes with every trial, so the chart and the table do not depend on it. */
  readonly current = signal<{ readonly side: Side; readonly done: number; readonly total: number } | null>(null);
  /** Complete results, by key. A test is deterministic, so going back to a layout need not repeat it. */
  private readonly finished = new Map<string, Outcome>();
  /** Aborts the running test. */
  private running = new AbortController();
  /** The address has been tested or was opened, so Back must return to it after the next change. */
  private keepAddress = true;
  private checking: ReturnType<typeof setTimeout> | undefined;
  /** Resolves to whether tools.wasm has loaded. The form works before that, but is not validated. */
  private loaded = Promise.resolve(false);

  constructor(readonly workers: Workers) {}

  async start(): Promise<void> {
    const isUnopened = this.sides.value.length === 0;
    this.status.value = { is: isUnopened ? "loading" : "idle" };
    const fail = (error: Error): boolean => {
      this.status.value = { is: "unavailable", why: error.message };
      return false;
    };
    this.loaded = this.workers.load().then(() => true, fail);
    if (isUnopened) {
      await this.openLink().catch(fail);
    }
  }

  /** Shows and tests the layouts in the address. Without any, it shows a preset. */
  async openLink(): Promise<void> {
    const { presets } = this.workers.config;
    const preset = presets.find(({ id }) => id === FIRST_PRESET) ?? presets[0];
    const fragment = location.hash.slice(1);
    const isAnchor = fragment !== "" && document.getElementById(fragment) !== null; // such as the skip link's
    if (this.status.value.is === "unavailable") {
      return;
    }
    if (isAnchor && this.sides.value.length > 0) {
      this.keepAddress = false;
      await this.check();
      return;
    }
    const links = fragment === "" || isAnchor ? [] : fragment.split(VERSUS);
    if (links.length > 0 && !(await this.loaded)) {
      return;
    }
    const answers = await Promise.all(links.map((link) => this.workers.ask({ type: "parse", link })));
    const problem = links.length > 2 ? text.tooManyLayouts : answers.find((answer) => answer.type === "error")?.text;
    const layouts = answers.flatMap((answer) => (answer.type === "error" || problem ? [] : [answer.layout]));
    this.running.abort();
    clearTimeout(this.checking);
    this.keepAddress = true;
    batch(() => {
      this.badLink.value = problem ?? null;
      this.sides.value =
        layouts.length > 0 ? layouts.map((of, i) => new Side(of, links[i])) : [new Side(preset.layout)];
      this.status.value = { is: "idle" };
    });
    if (layouts.length > 0) {
      await this.run();
    }
  }

  edit(side: Side, draft: Draft): void {
    side.draft.value = draft;
    this.checkSoon();
  }

  /** Puts a layout next to `side`, in place of the other one. */
  compare(side: Side, layout: Layout): void {
    const other = new Side(layout);
    this.replaceSides(this.sides.value[0] === side ? [side, other] : [other, side]);
  }

  /** Adds a copy of the only layout. */
  duplicate(side: Side): void {
    const copy = new Side(layoutOf(side.draft.value), side.link);
    copy.draft.value = side.draft.value;
    this.replaceSides([side, copy]);
  }

  remove(side: Side): void {
    this.replaceSides(this.sides.value.filter((other) => other !== side));
    void this.check();
  }

  /** Starts to test the layouts in the forms. Returns false if one is invalid. */
  async test(): Promise<boolean> {
    if (this.status.value.is === "idle") {
      this.status.value = { is: "loading" };
    }
    const valid = await this.check();
    if (valid) {
      this.keepAddress = true;
      void this.run();
    } else if (this.status.value.is === "loading") {
      this.status.value = { is: "idle" };
    }
    return valid;
  }

  cancel(): void {
    if (this.status.value.is === "running") {
      this.running.abort();
      this.status.value = { is: "canceled" };
    }
  }

  private replaceSides(sides: readonly Side[]): void {
    this.cancel();
    this.sides.value = sides;
    this.checkSoon();
  }

  private checkSoon(): void {
    clearTimeout(this.checking);
    this.checking = setTimeout(() => void this.check(), CHECK_AFTER_MS);
  }

  /** Validates the forms, and writes the latest valid state of each to the address. */
  private async check(): Promise<boolean> {
    clearTimeout(this.checking);
    if (!(await this.loaded)) {
      return false;
    }
    const sides = this.sides.value;
    const valid = (await Promise.all(sides.map((side) => this.validate(side)))).every(Boolean);
    if (sides !== this.sides.value) {
      return false;
    }
    const hash = `#${sides.map(({ link }) => link).join(VERSUS)}`;
    if (hash !== location.hash && sides.every(({ link }) => link !== undefined)) {
      history[this.keepAddress ? "pushState" : "replaceState"](null, "", hash);
      this.keepAddress = false;
    }
    if (valid) {
      this.badLink.value = null;
    }
    return valid;
  }

  /** Sets the side's problems, or its link if the draft is valid. */
  private async validate(side: Side): Promise<boolean> {
    const layout = layoutOf(side.draft.value);
    const unreadable = [
      ...nonIntegers(layout).map((field) => ({ field, text: text.notWhole })),
      ...nonNumbers(side.draft.value).map((field) => ({ field, text: text.notMillis })),
    ];
    const refuse = (problems: readonly Problem[]) => ({ type: "error" as const, problems });
    const answer = await (unreadable.length > 0
      ? refuse(unreadable)
      : this.workers
          .ask({ type: "test", layout, results: [] })
          .catch((error: Error) => refuse([{ field: "", text: error.message }])));
    const problems = answer.type === "error" ? answer.problems : [];
    // Round trips refer to sites by name, so a wrong name makes them look wrong too.
    const badName = problems.some(({ field }) => field.endsWith(".name"));
    side.problems.value = problems.filter(({ field }) => !(badName && field.startsWith("roundTrips")));
    side.link = answer.type === "error" ? side.link : answer.report.link;
    return answer.type !== "error";
  }

  private async run(): Promise<void> {
    this.running.abort();
    this.running = new AbortController();
    const { signal: stopped } = this.running;
    // The forms can change while an earlier side is tested.
    const tests = this.sides.value.map((side) => ({ side, draft: side.draft.value, key: keyOf(side.draft.value) }));
    batch(() => {
      this.status.value = { is: "running" };
      this.current.value = null;
      for (const { side, key } of tests) {
        const outcome = this.finished.get(key);
        side.tested.value = outcome === undefined ? null : { key, outcome };
      }
    });
    let pool: Pool | undefined;
    stopped.addEventListener("abort", () => pool?.close());
    try {
      for (const { side, draft, key } of tests) {
        const show = (outcome: Outcome): void => {
          stopped.throwIfAborted();
          this.current.value = { side, done: outcome.done, total: outcome.total };
          if (outcome.report !== side.tested.value?.outcome.report) {
            side.tested.value = { key, outcome };
          }
        };
        let outcome = this.finished.get(key);
        if (outcome === undefined) {
          pool ??= await this.workers.openPool();
          stopped.throwIfAborted();
          const modules = { ask: this.workers.ask.bind(this.workers), simulate: pool.simulate.bind(pool) };
          outcome = await testLayout(layoutOf(draft), modules, show);
          this.finished.set(key, outcome);
        }
        show(outcome);
      }
      this.status.value = { is: "finished" };
    } catch (error) {
      if (!stopped.aborted) {
        this.running.abort(); // rows that are still being summarized must not appear later
        this.status.value = { is: "failed", why: (error as Error).message };
      }
    } finally {
      pool?.close();
    }
  }
}
