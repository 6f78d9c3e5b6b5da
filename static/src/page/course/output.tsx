/** Shows a code block's output under it, in the layout where the terminal is on another tab. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { render } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Lab } from "../lab.ts";
import { blocks as text } from "../strings/blocks.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";
import { FoldedOutput } from "./folded.tsx";
import { type BlockObserver, type BlockProgress, hasEnded, type Ran } from "./runner.ts";

interface Host {
  readonly lab: Lab;
  /** Not null while the page shows a recorded startup in place of the lab. */
  readonly downloading: ReadonlySignal<unknown>;
  run(observer: BlockObserver): Promise<Ran>;
  showTerminal(): void;
}

const outputs = new WeakMap<HTMLElement, BlockOutput>();

/** Runs a block and replaces its earlier output. While it runs, another call joins that run, as a double tap should. */
export function runInPlace(figure: HTMLElement, host: Host): Promise<Ran> {
  const earlier = outputs.get(figure);
  if (earlier?.active) {
    return earlier.ran;
  }
  removeOutput(figure);
  const output = new BlockOutput(host);
  outputs.set(figure, output);
  figure.append(output.root);
  render(<OutputView output={output} />, output.root);
  output.root.scrollIntoView({ block: "nearest" });
  return output.ran;
}

export function removeOutput(figure: HTMLElement): void {
  const root = outputs.get(figure)?.root;
  if (root !== undefined) {
    render(null, root);
    root.remove();
    outputs.delete(figure);
  }
}

class BlockOutput {
  readonly root = element("div", "run-output");
  /** Null until the terminal has the block. */
  readonly progress = signal<BlockProgress | null>(null);
  /** The terminal's script could not be loaded. */
  readonly unavailable = signal(false);
  readonly ran: Promise<Ran>;
  /** The simulation in which the block ended. */
  generation = Infinity;
  private readonly controller = new AbortController();

  constructor(readonly host: Host) {
    const nothing: Ran = { output: "", whole: false };
    this.ran = host
      .run({ abort: this.controller.signal, changed: (progress) => this.change(progress) })
      .catch(() => {
        this.unavailable.value = true;
        return nothing;
      })
      .finally(() => this.withdraw());
  }

  get active(): boolean {
    return this.progress.value === null || !hasEnded(this.progress.value);
  }

  interrupt(): void {
    this.controller.abort();
    this.withdraw();
    if (this.active && this.host.lab.live.value && !this.host.lab.playing.value) {
      this.host.lab.play(); // a paused lab would not receive the interrupt
    }
  }

  /** Ends a block that never reached the terminal. */
  private withdraw(): void {
    this.progress.value ??= { state: "stopped", output: "", status: 0 };
  }

  private change(progress: BlockProgress): void {
    if (hasEnded(progress) && (progress.output !== "" || progress.explanation !== undefined)) {
      this.generation = Math.min(this.generation, this.host.lab.journal.generation);
    }
    this.progress.value = progress;
  }
}

function stateOf({ host, progress, unavailable, active }: BlockOutput): keyof typeof text.states {
  const { lab } = host;
  const health = lab.health.value.is;
  if (unavailable.value || (active && (health === "failed" || health === "crashed"))) {
    return "broken";
  }
  if (progress.value === null || (active && (lab.arriving.value || host.downloading.value !== null))) {
    return "loading";
  }
  return progress.value.state === "running" && !lab.playing.value ? "paused" : progress.value.state;
}

function OutputView({ output }: { output: BlockOutput }) {
  const { lab } = output.host;
  const state = stateOf(output);
  const { status = 0, output: printed = "", explanation } = output.progress.value ?? {};
  const failed = state === "finished" && status !== 0;
  const silent = state === "finished" && printed === "";
  const outdated = !lab.arriving.value && lab.journal.generation > output.generation;
  const needsLab = ["broken", "paused", "input", "editor"].includes(state);
  const link = useRef<HTMLButtonElement>(null);
  const interrupt = (): void => {
    link.current?.focus(); // this button is about to be removed
    output.interrupt();
  };
  return (
    <>
      <div class={`run-state is-${failed ? "failed" : state}`}>
        <p role="status">
          {outdated ? text.earlier : failed ? text.failed(status) : silent ? text.silent : text.states[state]}
        </p>
        {output.active && state !== "editor" && (
          <button type="button" class="button is-small" onClick={interrupt}>
            {state === "running" || state === "input" || state === "paused" ? text.interrupt : text.cancel}
          </button>
        )}
        <button
          type="button"
          class={`${needsLab ? "button is-small is-main" : "text-button"} run-to-lab`}
          ref={link}
          onClick={() => output.host.showTerminal()}
        >
          {text.toLab}
        </button>
      </div>
      {printed !== "" && <Printed printed={printed} />}
      {explanation !== undefined && !outdated && lab.explains && (
        <button
          type="button"
          class="button is-small run-why"
          aria-haspopup="dialog"
          onClick={() => void lab.explainer?.open(explanation)}
        >
          {lab.chronicle.explanations.get(explanation)?.[0].verb === "asked" ? strings.whyEvidence : strings.why}
        </button>
      )}
    </>
  );
}

/** Follows the end of the output, unless the reader has scrolled up. */
function Printed({ printed }: { printed: string }) {
  const box = useRef<HTMLPreElement>(null);
  const old = box.current;
  const atEnd = old === null || old.scrollHeight - old.scrollTop - old.clientHeight < 8;
  useLayoutEffect(() => {
    if (atEnd && box.current !== null) {
      box.current.scrollTop = box.current.scrollHeight;
    }
  });
  return (
    // biome-ignore lint/a11y: a box that scrolls must be reachable by keyboard, and needs a name
    <pre ref={box} tabIndex={0} dir="ltr" role="group" aria-label={text.output}>
      <FoldedOutput output={printed.trimEnd()} />
    </pre>
  );
}
