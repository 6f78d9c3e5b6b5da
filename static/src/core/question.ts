/** A marked question: written in a lesson, or generated from a seed. All HTML comes from the site's own build. */

export interface Choice {
  readonly html: string;
  /** Explains why the choice is right, or which misconception it is. Empty if the author gave no explanation. */
  readonly why: string;
  readonly right: boolean;
}

export interface Question {
  readonly html: string;
  /** Exactly one is right. */
  readonly choices: readonly Choice[];
  /** The address, from the site's root, of a sandbox that runs this case. */
  readonly run?: string;
}

/** The kinds of question that `page/puzzles` generates. */
export type PuzzleKind = "quorum" | "partition" | "election" | "commit" | "overwrite";

/** An entry of the site's question bank. */
export type BankEntry = {
  /** `LESSON.N` for a prediction, `LESSON.qHASH` for a question, and `LESSON.KIND` for a puzzle. */
  readonly id: string;
  readonly lesson: string;
  /** The anchor of the section that contains it, or "" before the first heading. */
  readonly anchor: string;
} & ({ readonly question: Question } | { readonly puzzle: PuzzleKind });
