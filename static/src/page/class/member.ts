/** Which workshop member this tab works as. A page without one never contacts a workshop server. */

import { read, write } from "../storage.ts";

const MEMBER = "class.member";
/** The member whose data an earlier release stored without a scope. */
const UNSCOPED = "class.unscoped";
export const OUTBOX = "class.outbox.";
/** The submission queue of release c7c4cfd. */
export const OLD_QUEUE = "class.waiting";

let current: string | null = null;

/** Returns the learner's ID, or "". It stays the same while the page is open, whatever other tabs do. */
export function member(): string {
  if (read("class") === "1") {
    const id = read("learner") ?? "";
    write(UNSCOPED, id);
    write(MEMBER, id);
    write("class", "");
    write("learner", "");
  }
  if (current === null) {
    const query = new URLSearchParams(location.search);
    const linked = query.has("class") ? query.get("learner") : null;
    if (linked !== null && /^[a-z0-9]{1,64}$/.test(linked)) {
      write(MEMBER, linked);
    }
    current = read(MEMBER) ?? "";
  }
  return current;
}

/** Sets the member for this page, and for later pages whose address names none. */
export function setMember(id: string): void {
  member();
  current = id;
  write(MEMBER, id);
}

/** Makes a storage name specific to the member, because each has different versions of the exercises. */
export function scoped(name: string): string {
  const id = member();
  return id === "" || id === read(UNSCOPED) ? name : `${name}@${id}`;
}

/** Returns who made the submissions in OLD_QUEUE. */
export function oldQueueOwner(): string {
  const id = member();
  return read(UNSCOPED) ?? id;
}
