/** Reports answers to marked questions, so that staff can see which ones the class missed. */

import { effect } from "@preact/signals";
import { read } from "../storage.ts";
import { member, OUTBOX } from "./member.ts";
import { enqueue } from "./outbox.ts";
import { itemOf } from "./status.ts";

/**
 * Queues an answer once its lesson is known to be in the workshop. Only the first answer counts: the server ignores
 * later ones, and they must not replace one that is still waiting.
 */
export function reportAnswer(id: string, right: boolean, choice: number): void {
  const [lesson, question = ""] = id.split(".");
  const [key, upload] = [`lesson:${lesson}`, `${member()}.answer.${id}`];
  let queued = false;
  effect(() => {
    if (!queued && itemOf(key) !== undefined) {
      queued = true;
      if (read(OUTBOX + upload) === null) {
        enqueue(key, { kind: "answers", body: { question, choice, right } }, upload);
      }
    }
  });
}
