/** The one place where an answer to a marked question is recorded. */

import { keepAnswer } from "../storage.ts";

/** The index counts the choices in the order of their source, not of the page. */
export function recordAnswer(id: string, right: boolean, _choiceIndex: number): void {
  keepAnswer(id, right);
}
