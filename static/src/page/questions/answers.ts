/** The one place where an answer to a marked question is recorded. */

import { member } from "../class/member.ts";
import { keepAnswer } from "../storage.ts";

/** The index counts the choices in the order of their source, not of the page. */
export function recordAnswer(id: string, right: boolean, choiceIndex: number): void {
  keepAnswer(id, right);
  if (member() !== "") {
    import("../class/answers.ts").then(
      ({ reportAnswer }) => reportAnswer(id, right, choiceIndex),
      () => undefined,
    );
  }
}
