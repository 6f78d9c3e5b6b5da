/** Finds the confirmed uploads that the server has lost, as after a restore from a backup, and queues them again. */

import { eraseCheckpoints } from "../../download/database.ts";
import { randomId, request } from "./api.ts";
import { copies, forgetCopy } from "./copies.ts";
import { member } from "./member.ts";
import { enqueue, waiting } from "./outbox.ts";
import { connection, unknownMember } from "./status.ts";

const CHECK_MS = 30_000;

/** Checks now, regularly, and whenever the connection changes, since a restore usually interrupts it. */
export function watchForLostWork(): void {
  connection.subscribe((state) => state !== "offline" && void resendLostWork());
  setInterval(() => void resendLostWork(), CHECK_MS);
  // After erasing their data, the learner is no member, and no later page would ask about the copies.
  const erased = document.querySelector<HTMLInputElement>('form[data-confirmation] [name="erases"]');
  erased?.form?.addEventListener("submit", () => copies(erased.value).map(forgetCopy));
}

export async function resendLostWork(): Promise<void> {
  const receipts = copies(member()).map(({ receipt }) => receipt);
  if (receipts.length === 0 && connection.peek() !== "signed out" && !unknownMember.peek()) {
    return;
  }
  const { status, body, error } = await request<{ lost?: string[]; obsolete?: string[] }>("receipts", { receipts });
  const unknown = error?.code === "unknown-learner";
  if (unknown || body !== null || status === 401) {
    unknownMember.value = unknown;
  }
  if (unknown) {
    eraseCheckpoints(); // staff may have erased the learner
  }
  // The copies of an unknown member stay, because the administrator may have restored the wrong backup.
  const { lost = [], obsolete = [] } = body ?? {};
  // Reads the copies again, because this tab or another may have replaced some during the request.
  for (const copy of copies(member())) {
    const { receipt, id, key, learner } = copy;
    if (lost.includes(receipt) || obsolete.includes(receipt)) {
      forgetCopy(copy);
    }
    // A waiting upload with the same ID is a newer draft.
    if (lost.includes(receipt) && !waiting.peek().some((upload) => upload.id === id)) {
      enqueue(key, copy, copy.kind === "work" ? randomId() : id, learner);
    }
  }
}
