/** Shows one explanation beside the diagram, and leaves the lab usable. It loads when the first one is opened. */

import { effect } from "@preact/signals";
import { render } from "preact";
import type { WhyEvent } from "../../core/event.ts";
import type { Explanation } from "../../core/explanations.ts";
import { element } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import { text } from "../strings/why.ts";
import { stopwatch, strings } from "../strings.ts";
import { WalkElection } from "../walk/button.tsx";
import { showEvidence } from "./evidence.ts";
import { isDocked, keepBesideDiagram } from "./placement.ts";
import { Sentences } from "./sentences.tsx";

let current: ExplanationPanel | null = null;

/** Replaces the explanation that is open. */
export function showExplanation(lab: Lab, explanation: Explanation): void {
  current?.close();
  lab.leaveEvidence();
  current = new ExplanationPanel(lab, explanation);
}

class ExplanationPanel {
  private readonly root = element("section", "why-panel");
  private readonly opener = document.activeElement;
  private readonly cleanups: (() => void)[];
  /** While its evidence is shown: the instant to return to, or null for the present, and the link to focus. */
  private away: { readonly from: number | null; readonly link: Element | null } | null = null;

  constructor(
    private readonly lab: Lab,
    private readonly explanation: Explanation,
  ) {
    const { root } = this;
    root.setAttribute("role", "dialog");
    root.setAttribute("aria-labelledby", "why-title");
    root.addEventListener("keydown", (event) => {
      if (event.key === "Escape") {
        event.preventDefault();
        this.close();
      }
    });
    render(this.view(), root);
    this.cleanups = [
      keepBesideDiagram(root),
      lab.spotlight.subscribe((spotlight) => spotlight?.evidence === undefined && this.evidenceEnded()),
      // The sentences belong to this run, and a presenter or a finished task can replace it.
      effect(() => {
        if (lab.arriving.value || !lab.explains) {
          queueMicrotask(() => this.remove());
        }
      }),
    ];
    root.querySelector("h2")?.focus(); // so that a screen reader starts at the top, not at the first link
  }

  /** Also returns from the evidence, and gives the focus back. */
  close(): void {
    const hadFocus = this.root.contains(document.activeElement);
    this.back();
    this.remove();
    if (hadFocus) {
      this.focusOpener();
    }
  }

  private view() {
    const [{ verb, t, at = t }] = this.explanation; // `lab why` can be about an earlier failure
    const close = (): void => this.close();
    return (
      <>
        <div class="why-head">
          <h2 id="why-title" tabIndex={-1}>
            {text.titles[verb]}
          </h2>
          <button type="button" class="button is-small" onClick={close}>
            {strings.close}
          </button>
        </div>
        <div class="why-body">
          <p class="why-time">{text.asOf(stopwatch(at).slice(0, -2))}</p>
          <Sentences lab={this.lab} sentences={this.explanation} show={(one) => this.follow(one)} leave={close} />
          {verb === "election" && <WalkElection micros={t} leave={close} />}
        </div>
      </>
    );
  }

  private follow(sentence: WhyEvent): void {
    const { lab } = this;
    const { from } = this.away ?? { from: lab.live.value || lab.spotlight.value?.evidence ? null : lab.now };
    const link = document.activeElement;
    this.away = null; // evidence at the end of the run first ends the previous evidence
    showEvidence(lab, sentence, () => this.back());
    if (lab.spotlight.value?.evidence !== undefined) {
      this.away = { from, link };
      this.root.classList.add("is-away");
    }
  }

  private back(): void {
    const { lab, root, away } = this;
    if (away === null) {
      return;
    }
    this.away = null;
    root.classList.remove("is-away");
    lab.leaveEvidence();
    if (away.from !== null) {
      lab.turnTo(away.from);
    }
    (away.link instanceof HTMLElement && root.contains(away.link) ? away.link : root.querySelector("h2"))?.focus();
  }

  /** The learner has gone back to work, so a docked explanation must not reappear over the terminal. */
  private evidenceEnded(): void {
    if (this.away !== null && isDocked(this.root)) {
      this.remove();
    }
    this.away = null;
    this.root.classList.remove("is-away");
  }

  private remove(): void {
    for (const cleanup of this.cleanups.splice(0)) {
      cleanup();
    }
    this.away = null;
    render(null, this.root);
    this.root.remove();
  }

  /** Rewinding redraws the terminal and the timeline, so the control that opened the explanation may be gone. */
  private focusOpener(): void {
    const { opener } = this;
    const [{ session }] = this.explanation;
    if (opener instanceof HTMLElement && opener.closest(".xterm") === null) {
      opener.focus();
    }
    if (document.activeElement === document.body && matchMedia("(pointer: fine)").matches) {
      const place = session === undefined ? ".timeline-track" : ".terminal:not([hidden], .xterm) textarea";
      document.querySelector<HTMLElement>(place)?.focus();
    }
  }
}
