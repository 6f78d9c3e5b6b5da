/** Loads the workshop client on the pages of a workshop member. */

import { names } from "../storage.ts";
import { member, OUTBOX } from "./member.ts";

/** Shows the workshop in the header and sends waiting work. Other visitors do not download that code. */
export function bindWorkshop(): void {
  if (member() !== "" || names(OUTBOX).length > 0) {
    import("./bar.tsx").then(({ showBar }) => showBar()).catch(() => undefined); // the next page tries again
  }
}
