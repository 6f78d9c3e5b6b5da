/** Messages from staff to the whole workshop. Each browser remembers which ones were dismissed. */

import { useSignal } from "@preact/signals";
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
}

const DISMISSED = "live.announcements";
const MAX_SHOWN = 2;

export function Announcements({ all }: { all: readonly Announcement[] }) {
  const dismissed = useSignal(read(scoped(DISMISSED)) ?? "");
  const isDismissed = ({ id }: Announcement): boolean => dismissed.value.includes(id);
  const dismiss = (one: Announcement): void => {
    dismissed.value = [...all.filter(isDismissed), one].map(({ id }) => id).join(" ");
    write(scoped(DISMISSED), dismissed.value);
  };
  const unread = all.filter((one) => !isDismissed(one));
  return (
    <>
      {unread.length > MAX_SHOWN && <p>{text.earlierMessages(unread.length - MAX_SHOWN)}</p>}
      {unread.slice(-MAX_SHOWN).map((one) => (
        <div key={one.id}>
          <strong>{one.title ?? strings.announcementFrom(one.from ?? "")}</strong>
          <p class="user-text">{one.message}</p>
          <Action onClick={() => dismiss(one)}>{text.dismiss}</Action>
        </div>
      ))}
    </>
  );
}
