/** Live teaching on a learner's pages: their hand, who is watching, notes, and the way to a presentation. */

import { signal, useSignal } from "@preact/signals";
import { recentCorrections, refreshCorrections } from "../class/corrections.ts";
import { member } from "../class/member.ts";
import { observed } from "../class/observed.ts";
import { refreshStatus } from "../class/status.ts";
import { at } from "../site.ts";
import { read, write } from "../storage.ts";
import { live as text } from "../strings/live.ts";
import { strings } from "../strings.ts";
import { type Announcement, Announcements } from "./announcements.tsx";
import { call, LIMITS, type Note, sleep } from "./api.ts";
import { Action, Field, Form, showDialog, timeOf } from "./parts.tsx";

/** Polling instead of a stream leaves the browser's few connections, and the proxy's, to presentations. */
const POLL_MS = 5_000;
const EXPECTANT_POLL_MS = 1_500;
const FAILED_POLL_MS = 15_000;

interface HelpStatus {
  readonly presentation?: { readonly id: string; readonly title: string };
  readonly hand?: { readonly message: string; readonly place: number };
  readonly watchers: readonly string[];
  readonly notes?: readonly Note[] | null;
  readonly announcements?: readonly Announcement[] | null;
  /** Changes when staff change the learner's exam attempt. */
  readonly exam?: string;
  /** Changes when staff apply or undo a correction. */
  readonly corrections?: string;
}

const help = signal<HelpStatus>({ watchers: [] });
let changes = 0;

/** Sends a request whose response is the status, and returns its problem. */
async function update(path: string, body?: unknown): Promise<string> {
  const before = changes;
  const result = await call<HelpStatus>(`/my/${path}.json`, body);
  if (result.body !== null && (body !== undefined || before === changes)) {
    if (result.body.exam !== help.value.exam || result.body.corrections !== help.value.corrections) {
      void refreshStatus();
    }
    if (result.body.corrections !== undefined) {
      void refreshCorrections(`${result.body.corrections} ${result.body.exam}`); // an attempt has its own tasks
    }
    help.value = result.body;
    observed.watched.value = result.body.watchers.length > 0;
  }
  changes += body === undefined ? 0 : 1;
  return result.problem;
}

export async function pollHelp(): Promise<void> {
  document.addEventListener("visibilitychange", () => document.hidden || update("help"));
  for (;;) {
    const failed = !document.hidden && (await update("help")) !== "";
    await sleep(observed.watched.value || help.value.hand ? EXPECTANT_POLL_MS : failed ? FAILED_POLL_MS : POLL_MS);
  }
}

const livePage = (query: string): string => at(`/live/?learner=${member()}&class=1&${query}`);

export function HandButton() {
  const { hand } = help.value;
  return (
    <button
      type="button"
      class={`hand-button${hand ? " is-raised" : ""}`}
      aria-haspopup="dialog"
      onClick={() => showDialog(text.askForHelp, (close) => <HandForm close={close} />)}
    >
      <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
        <path d="M5.5 10V3.5M8 7.5V2M10.5 7.5V3M13 5v5a4.3 4.3 0 0 1-8 2L2.7 8.3" />
      </svg>
      <span>{hand ? text.handRaised(hand.place) : text.raiseHand}</span>
    </button>
  );
}

export function Messages() {
  const { presentation, watchers, notes } = help.value;
  const dismissed = useSignal(read("live.dismissed"));
  const elsewhere = presentation && !location.search.includes(`follow=${presentation.id}`) ? presentation : undefined;
  const dismiss = (): void => {
    dismissed.value = presentation?.id ?? "";
    write("live.dismissed", dismissed.value);
  };
  return (
    <>
      {watchers.length > 0 && <p class="is-watching">{text.watching(watchers)}</p>}
      <Announcements all={[...(help.value.announcements ?? []), ...recentCorrections.value]} />
      {notes?.slice(-3).map((note) => (
        <NoteCard key={note.id} note={note} />
      ))}
      {elsewhere && elsewhere.id !== dismissed.value && (
        <div>
          <p>{text.nowPresenting(elsewhere.title)}</p>
          <div class="button-row">
            <a class="button is-small is-main" href={livePage(`follow=${elsewhere.id}`)}>
              {text.follow}
            </a>
            <Action onClick={dismiss}>{text.notNow}</Action>
          </div>
        </div>
      )}
    </>
  );
}

function NoteCard({ note }: { note: Note }) {
  const show = (): void => {
    if (!observed.show(note.run, note.tick)) {
      location.assign(livePage(`note=${note.id}`));
    }
  };
  return (
    <Form submit={() => update(`notes/${note.id}/dismiss`, {})}>
      <strong>{text.noteFrom(note.from)}</strong>
      <p class="user-text">{note.message}</p>
      <div class="button-row">
        {note.replayable ? (
          <Action main onClick={show}>
            {text.showMoment(timeOf(note.tick))}
          </Action>
        ) : (
          note.run && text.pinnedTo(timeOf(note.tick))
        )}
        <button type="submit" class="button is-small">
          {text.dismiss}
        </button>
      </div>
    </Form>
  );
}

function HandForm({ close }: { close: () => void }) {
  const { hand } = help.value;
  const message = useSignal(hand?.message ?? "");
  const submit = async (button: string): Promise<string> => {
    const problem = await update("hand", button === "lower" ? {} : { raised: true, message: message.value });
    if (problem === "") {
      close();
    }
    return problem;
  };
  return (
    <Form submit={submit}>
      <p>{text.handHelp}</p>
      <Field label={text.handMessage} value={message} limit={LIMITS.hand} />
      <div class="button-row">
        <button type="submit" class="button is-small is-main">
          {hand ? text.updateMessage : text.raiseHand}
        </button>
        {hand && (
          <button type="submit" class="button is-small" value="lower">
            {text.lowerHand}
          </button>
        )}
        <Action onClick={close}>{strings.cancel}</Action>
      </div>
    </Form>
  );
}
