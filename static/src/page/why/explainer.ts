/** Opens the explanations of the page's run, after asking if that counts as a hint. */

import { ask, tell } from "../course/dialog.ts";
import type { Explaining, Lab } from "../lab.ts";
import { loaded } from "../runs/loaded.ts";
import { strings } from "../strings.ts";
import { type Rules, type Terms, WhyHints } from "./hints.ts";

export class Explainer implements Explaining {
  private readonly hints: WhyHints;
  /** A second click while the panel's script loads must not ask about the hint twice. */
  private opening = false;

  constructor(
    private readonly lab: Lab,
    rules: Rules,
  ) {
    this.hints = new WhyHints(lab, rules);
  }

  /** During a replay, the explanation opens when the replay ends, unless another run has taken its place. */
  async open(id: number): Promise<void> {
    const { lab, hints } = this;
    const explanation = lab.chronicle.explanations.get(id);
    if (explanation === undefined || !lab.explains || this.opening) {
      return;
    }
    this.opening = true;
    const { generation } = lab.journal;
    await loaded(lab);
    if (lab.arriving.value || lab.journal.generation !== generation) {
      this.opening = false;
      return;
    }
    // Loaded first, so that no hint is charged for an explanation that cannot be shown.
    const panel = await import("./explanation.tsx").catch(() => tell(strings.why, strings.whyFailed));
    const accepted = panel && (await accept(hints.termsFor(explanation[0])));
    this.opening = false;
    if (panel && accepted && lab.chronicle.explanations.get(id) === explanation) {
      hints.count(explanation[0]);
      panel.showExplanation(lab, explanation);
    }
  }

  /** Whether the page must not volunteer what has happened in the run. */
  get withholds(): boolean {
    return !this.lab.explains || this.hints.guardsRun();
  }

  permit(line: string): Promise<boolean> | null {
    const terms = this.hints.termsForLine(line);
    return terms === "free" || (terms !== "off" && terms.cost === 0) ? null : accept(terms);
  }
}

async function accept(terms: Terms): Promise<boolean> {
  if (terms === "free") {
    return true;
  }
  if (terms === "off") {
    await tell(strings.whyOffTitle, strings.whyOff);
    return false;
  }
  const cost = terms.cost > 0 ? ` ${strings.hintCost(terms.cost)}` : "";
  return ask({ title: strings.hintTitle, text: strings.whyIsHint + cost, yes: strings.hintYes });
}
