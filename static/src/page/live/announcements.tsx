/** Messages from staff to the whole workshop. Each browser remembers which ones were dismissed. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { scoped } from "../class/member.ts";
import { read, write } from "../storage.ts";
import { live as text } from "../strings/live.ts";
import { strings } from "../strings.ts";
import { Action } from "./parts.tsx";

export interface Announcement {
  readonly id: string;
  readonly from?: string;
  /** Replaces the heading that names the sender. */
  readonly title?: string;
  readonly message: string;
  readonly sent: string;
}

const DISMISSED = "live.announcements";
const MAX_SHOWN = 2;

/** Shows the newest first, because a phone has room for about one. */
export function Announcements({ all }: { all: readonly Announcement[] }) {
  const dismissed = useSignal(read(scoped(DISMISSED)) ?? "");
  const newest = useRef<HTMLDivElement>(null);
  const lostFocus = useRef(false);
  useLayoutEffect(() => {
    if (lostFocus.current) {
      lostFocus.current = false;
      (newest.current ?? taskOrPage())?.focus({ preventScroll: newest.current === null });
    }
  });
  const isDismissed = ({ id }: Announcement): boolean => dismissed.value.includes(id);
  const dismiss = (one: Announcement): void => {
    lostFocus.current = true;
    dismissed.value = [...all.filter(isDismissed), one].map(({ id }) => id).join(" ");
    write(scoped(DISMISSED), dismissed.value);
  };
  const unread = all.filter((one) => !isDismissed(one)).sort((a, b) => Date.parse(b.sent) - Date.parse(a.sent));
  return (
    <>
      {unread.slice(0, MAX_SHOWN).map((one, i) => (
        <div key={one.id} ref={i === 0 ? newest : null} tabIndex={-1}>
          <strong>{one.title ?? strings.announcementFrom(one.from ?? "")}</strong>
          <p class="user-text">{one.message}</p>
          <Action onClick={() => dismiss(one)}>{text.dismiss}</Action>
        </div>
      ))}
      {unread.length > MAX_SHOWN && <p>{text.earlierMessages(unread.length - MAX_SHOWN)}</p>}
    </>
  );
}

/** Returns the task's text if it is shown, or else the page's content, ready to take the focus. */
function taskOrPage(): HTMLElement | null {
  const task = document.getElementById("text");
  if (task?.offsetParent) {
    return task;
  }
  const page = document.querySelector("main");
  page?.setAttribute("tabindex", "-1");
  return page;
}
