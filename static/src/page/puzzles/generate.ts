import type { PuzzleKind, Question } from "../../core/question.ts";
import { Draw } from "./draw.ts";
import { commitQuestion, electionQuestion, repairQuestion, riskQuestion } from "./logquestions.ts";
import { commitCase, electionCase, overwriteCase } from "./logs.ts";
import { partitionCase, quorumCase } from "./majorities.ts";
import { partitionQuestion, quorumQuestion } from "./majorityquestions.ts";

/** Returns the same question for the same kind and seed. The caller must shuffle its choices. */
export function generate(kind: PuzzleKind, seed: number): Question {
  const draw = new Draw(seed);
  switch (kind) {
    case "quorum":
      return quorumQuestion(quorumCase(draw));
    case "partition":
      return partitionQuestion(partitionCase(draw));
    case "election":
      return electionQuestion(electionCase(draw));
    case "commit":
      return commitQuestion(commitCase(draw));
    case "overwrite": {
      const puzzle = overwriteCase(draw);
      return puzzle.ask === "risk" ? riskQuestion(puzzle) : repairQuestion(puzzle);
    }
  }
}
