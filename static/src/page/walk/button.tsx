/** The buttons that start a walkthrough. Everything else loads when one is pressed. */

import { computed, signal } from "@preact/signals";
import { render } from "preact";
import { element, tell } from "../course/dialog.ts";
import { requestDialog } from "../course/pending.ts";
import { text } from "../strings/walkbutton.ts";
import { walkPresented } from "./address.ts";
import type { Surroundings, Walker } from "./walker.tsx";

/** Set while the run has something to walk through, and may be explained. */
const starter = signal<((start: (walker: Walker) => Promise<void>) => void) | null>(null);

export function bindWalks(around: Surroundings, explainer: { readonly withholds: boolean }): void {
  const { lab } = around;
  let walker: Walker | undefined;
  const use = async (start: (walker: Walker) => Promise<void>, isWanted = () => true): Promise<void> => {
    const loaded = await import("./walker.tsx").catch(() => (isWanted() ? tell(text.button, text.failed) : undefined));
    if (loaded !== undefined && isWanted()) {
      walker ??= new loaded.Walker(around, () => explainer.withholds);
      await start(walker);
    }
  };
  const request: typeof use = (start) => (lab.typingBlock ? tell(text.button, text.busy) : use(start, requestDialog()));
  computed(() => {
    lab.watched();
    const elected = lab.chronicle.marks.some(({ kind }) => kind === "leader" || kind === "election");
    const hasEveryMessage = !lab.relayed.value && lab.runs.preview.value === null;
    return elected && !explainer.withholds && hasEveryMessage;
  }).subscribe((offered) => {
    starter.value = offered ? request : null;
  });
  walkPresented.subscribe((address) => {
    if (walker !== undefined) {
      void walker.follow();
    } else if (address !== "") {
      void use((one) => one.follow());
    }
  });
  const place = element("div", "walk-start");
  around.area.querySelector("#stage-head")?.after(place);
  render(<WalkButton />, place);
}

function WalkButton() {
  const start = starter.value;
  return (
    start && (
      <button
        type="button"
        class="button is-small"
        aria-haspopup="dialog"
        onClick={() => start((walker) => walker.choose())}
      >
        {text.button}
      </button>
    )
  );
}

/** Starts the walkthrough of the last election that was won by an instant. `leave` closes what contains the button. */
export function WalkElection({ micros, leave }: { micros: number; leave: () => void }) {
  const start = starter.value;
  const onClick = (): void => {
    leave();
    start?.((walker) => walker.showElection(micros));
  };
  return (
    start && (
      <button type="button" class="button is-small walk-election" onClick={onClick}>
        {text.button}
      </button>
    )
  );
}
