/** A track's introduction: one idea at a time, under the running cluster. */

import { render } from "preact";
import { text } from "../strings/intro.ts";
import { type Bench, Player, type Typed } from "./player.ts";
import { SCENES } from "./scenes.ts";

export function bindIntro(bench: Bench): void {
  const place = document.getElementById("intro") as HTMLElement;
  const firstStep = (document.getElementById("intro-skip") as HTMLAnchorElement).href;
  const player = new Player(bench);
  place.replaceChildren();
  render(<Intro player={player} firstStep={firstStep} />, place);
  addEventListener("keydown", (event) => {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const taken = event.altKey || event.metaKey || (event.target as Element).closest("dialog, .lab") !== null;
    if (by !== undefined && !taken) {
      void player.show(player.index.value + by);
    }
  });
}

function Intro({ player, firstStep }: { player: Player; firstStep: string }) {
  const index = player.index.value;
  const isLast = index === SCENES.length - 1;
  const next = (): void => (isLast ? location.assign(firstStep) : void player.show(index + 1));
  const parts = player.scene.idea.split("*");
  return (
    <>
      <p class="intro-idea" role="status">
        {parts.map((part, i) => (i % 2 === 0 ? part : <strong key={part}>{part}</strong>))}
      </p>
      <Commands typed={player.typed.value} />
      <div class="intro-buttons">
        <button type="button" class="button" aria-disabled={index === 0} onClick={() => void player.show(index - 1)}>
          {text.back}
        </button>
        <span class="intro-dots" role="img" aria-label={text.place(index + 1, SCENES.length)}>
          {SCENES.map((scene, i) => (
            <i key={scene.idea} class={i <= index ? "is-seen" : ""} />
          ))}
        </span>
        <button type="button" class="button is-main" id="intro-next" onClick={next}>
          {isLast ? text.finish : text.next}
        </button>
      </div>
    </>
  );
}

/** Leaves out the JSON warnings of etcdctl, which the terminal folds. */
function Commands({ typed }: { typed: readonly Typed[] }) {
  const lines = typed.flatMap(({ command, output }) => [`$ ${command}`, ...output.split("\n")]);
  return (
    <pre class="intro-commands" dir="ltr" role="log" aria-label={text.commands}>
      {lines.filter((line) => line !== "" && !line.startsWith("{")).join("\n")}
    </pre>
  );
}
