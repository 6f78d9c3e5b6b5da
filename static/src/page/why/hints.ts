/** Applies the rules for hints to explanations that give away an exercise's hidden fault. */

import type { WhyEvent } from "../../core/event.ts";
import type { Recording } from "../../core/recording.ts";
import { type Spec, specOf } from "../../core/spec.ts";
import type { Lab } from "../lab.ts";

/** What it takes to see an explanation: nothing, a hint that costs a percentage of the points, or it is refused. */
export type Terms = "free" | "off" | { readonly cost: number };

export interface Rules {
  /** Returns the workshop's policy for an exercise. */
  allowed(id: string): { readonly hints: boolean; readonly hintCost: number };
  /** Reports whether a run came from a link or a file, and the learner has not added to it. */
  isGuest(recording: Recording): boolean;
}

/** Matches any line that mentions the command. A script that runs it is counted, but cannot be refused. */
const ASKS_WHY = /\blab\s+why\b(?!\s+(?:-h|--help))/;

/** All explanations of a run are one hint, because the first already gives the fault away. No step can have this ID. */
const STEP = "why:";

export class WhyHints {
  /** The generation of the journal to which the hint is on its way. */
  private sentTo = -1;

  constructor(
    private readonly lab: Lab,
    private readonly rules: Rules,
  ) {
    // The server reads only inputs, so a typed `lab why` needs one as well.
    lab.onNews((event) => event.type === "why" && event.verb === "asked" && this.count(event));
  }

  /** Returns the terms for opening the explanation that a sentence belongs to. */
  termsFor(sentence: WhyEvent): Terms {
    return sentence.granted === true ? this.terms() : "free";
  }

  /** Returns the terms for running a command line. */
  termsForLine(line: string): Terms {
    const recording = ASKS_WHY.test(line) ? this.lab.journal.recording() : null;
    const spec = recording && specOf(recording);
    return spec && !spec.exam && this.hidesFault(spec) ? this.terms(true) : "free";
  }

  /** Reports whether the run is an exam task, or has a hidden fault whose explanation would still be a hint. */
  guardsRun(): boolean {
    const recording = this.lab.archive.value ?? this.lab.journal.recording();
    const spec = recording && specOf(recording);
    return spec !== null && (spec.exam === true || (this.hidesFault(spec) && this.terms() !== "free"));
  }

  /** If it was the start script that broke the cluster, the lab says so by explaining that outage as a hint. */
  private hidesFault(spec: Spec): boolean {
    return Boolean(spec.fault) || this.lab.chronicle.explanations.hasHints;
  }

  /** Records that the learner has seen an explanation, if that is a hint. Does nothing the second time. */
  count(sentence: WhyEvent): void {
    if (this.termsFor(sentence) !== "free" && this.isOwnRun() && !this.isCounted()) {
      this.sentTo = this.lab.journal.generation;
      this.lab.record({ type: "hint", step: STEP });
    }
  }

  /** A typed line makes any run the learner's own. */
  private terms(typed = false): Terms {
    const { lab } = this;
    const recording = lab.archive.value ?? lab.journal.recording();
    if (recording?.exercise === undefined || specOf(recording)?.incident !== undefined) {
      return "free"; // an incident shows no explanations until its debrief has named the cause
    }
    // A command at a rewound instant starts a branch, which has not passed.
    const passed = lab.chronicle.marks.some(({ kind, text }) => kind === "verdict" && text === "passed");
    if ((passed && (lab.live.value || !typed)) || recording.inputs.some(([, { type }]) => type === "reveal")) {
      return "free";
    }
    const { hints, hintCost } = this.rules.allowed(recording.exercise.id);
    if (!hints) {
      return "off";
    }
    return (typed || this.isOwnRun()) && !this.isCounted() ? { cost: hintCost } : "free";
  }

  private isOwnRun(): boolean {
    const { lab } = this;
    const recording = lab.journal.recording();
    const watching = lab.following.value !== null || lab.archive.value !== null;
    return recording !== null && !watching && !this.rules.isGuest(recording);
  }

  private isCounted(): boolean {
    const { journal } = this.lab;
    const recorded = journal.recording()?.inputs.some(([, input]) => input.type === "hint" && input.step === STEP);
    return recorded === true || this.sentTo === journal.generation;
  }
}
