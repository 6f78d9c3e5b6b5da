/** Gives runs away and takes them in: by link, by file, as the text of a report. */

import { h, render } from "preact";
import { isConfidential } from "../../core/confidential.ts";
import type { DownloadEvent, Event } from "../../core/event.ts";
import { settled } from "../../core/grace.ts";
import { type Recording, TICK_MICROS, writeRecording } from "../../core/recording.ts";
import { copier } from "../copying.ts";
import { element, tell as inform } from "../course/dialog.ts";
import { requestDialog, showWhenLoaded } from "../course/pending.ts";
import type { Lab } from "../lab.ts";
import { Reigns } from "../panels/reigns.tsx";
import type { Received } from "../runs/store.ts";
import { stopwatch, strings } from "../strings.ts";
import { ARCHIVE_NAME, isArchive, readArchive, writeArchive } from "./archive.ts";
import { embedPart } from "./embedding.ts";
import { chooseFile, isSnapshot, readRecording, save as saveFile, saveRecording, takeDrops } from "./files.ts";
import { linkTo, MAX_LINK_CHARS, momentOf, readFragment } from "./link.ts";
import { storyOf } from "./story.ts";

/** Shows a run at an instant; null is its end. */
export type OpenRun = (recording: Recording, at: number | null, from: Received["from"]) => void;

const snapshots = () => import("../snapshots/index.ts").catch(() => inform(strings.dockTabs.snapshots, strings.panelFailed));

export class Sharing {
  /** Is offered each recording that the learner opens from a file, and returns true if it takes care of it. */
  claim: (recording: Recording) => boolean = () => false;

  constructor(
    private readonly lab: Lab,
    private readonly open: OpenRun,
    private readonly place: { readonly lesson?: string },
  ) {
    takeDrops((file) => void this.take(file));
    addEventListener("hashchange", () => void this.openLink());
    let pieces: DownloadEvent[] = [];
    lab.onNews((event) => {
      // A presenter's download is not for the followers.
      if (event.type === "download" && lab.following.value?.controls !== false) {
        const all = event.first ? [...pieces, event] : [event];
        const last = (event.first ?? 0) + atob(event.text).length === event.bytes;
        pieces = last ? [] : all;
        if (last && !this.refusesInExam()) {
          void snapshots().then((loaded) => loaded?.deliver(lab, all, event));
        }
      }
    });
  }

  /** openLink shows the run in the address; false if there is none that can be shown. */
  async openLink(): Promise<boolean> {
    try {
      const shared = await readFragment(location.hash);
      return shared !== null && !this.refusesInExam() && this.show(shared.recording, shared.at, [], "link");
    } catch (error) {
      this.refuse(strings.openedBroken(error instanceof Error ? error.message : String(error)), null);
      return false;
    }
  }

  /** dialog offers the run that is shown, up to its end, and takes another. */
  async dialog(): Promise<void> {
    const isWanted = requestDialog();
    const recording = await this.lab.recording();
    if (isConfidential(recording.inputs)) {
      const offer = (chosen: Recording, whole: boolean): void => void this.offer(chosen, whole, requestDialog());
      await showWhenLoaded(import("../snapshots/index.ts"), ({ release }) => release(this.lab, offer), isWanted);
    } else {
      await this.offer(recording, true, isWanted);
    }
  }

  /** Unless the recording is that of the `shown` run, nothing of that run's events is offered. */
  private async offer(run: Recording, shown: boolean, isWanted: () => boolean): Promise<void> {
    const { lab } = this;
    const isWhole = shown && !lab.runs.replay.running;
    const at = shown ? this.instant() : null;
    // A link shows what the sender sees. A file is for a grader, so it has the time that the goals may still need.
    const moment = isWhole && at === null ? momentOf(run, lab.now - lab.journal.bootMicros) : run;
    const recording = isWhole ? settled(run, lab.history) : run;
    const opensAt = isWhole ? (at ?? lab.now) : at;
    const story = isWhole ? this.preview() : "";
    const dialog = element("dialog", "dialog share");
    const title = element("h2", "dialog-title", strings.shareTitle);
    title.id = "share-title";
    dialog.setAttribute("aria-labelledby", title.id);
    const close = closer(dialog);
    const link = await linkTo(location.href.replace(/#.*$/, ""), { recording: moment, at });
    if (!isWanted()) {
      return;
    }
    const long = link.length > MAX_LINK_CHARS;
    const open = (): void => {
      dialog.close();
      chooseFile((file) => void this.take(file));
    };
    const row = element("div", "share-more");
    row.append(
      ...(long ? [] : [button(strings.shareSave, () => saveRecording(recording), "link-button")]),
      ...(shown ? [this.archiver(recording)] : []),
      button(strings.shareOpen, open, "link-button"),
    );
    row.lastElementChild?.setAttribute("title", strings.shareDrop);
    const main = long ? filePart(recording, link.length) : linkPart(link, opensAt);
    const text = element("p", "dialog-text", shown ? strings.shareText : strings.shareKeysOnly);
    dialog.append(title, close, text, story, main, row, embedPart(this.place, recording, long ? "" : new URL(link).hash), reportPart(recording));
    if (shown && recording.exercise === undefined) {
      const note = element("p", "share-note", strings.shareExercise);
      note.append(element("code", "", "quorumlab exercise new DIR --from FILE"));
      row.after(note);
    }
    document.body.append(dialog);
    dialog.addEventListener("close", () => dialog.remove());
    dialog.showModal();
  }

  /** Returns the instant that the page shows or is waiting for; null is the run's end. */
  private instant(): number | null {
    const { lab } = this;
    const at = lab.runs.preview.value?.destination.value ?? (lab.live.value ? Infinity : lab.now);
    return at === Infinity ? null : at;
  }

  /** preview is the run in a sentence, and who led when. */
  private preview(): HTMLElement {
    const { reigns } = this.lab.chronicle;
    const { text, end } = storyOf(reigns, this.lab.playhead.now, this.lab.state.exercise?.verdict ?? null);
    const card = element("div", "share-preview");
    const strip = element("div", "");
    render(h(Reigns, { reigns, end }), strip);
    card.append(element("p", "", text), strip);
    return card;
  }

  /** archiver saves the run with its events; only a run that is held from its beginning has all of them. */
  private archiver(recording: Recording): HTMLButtonElement {
    const { history, journal, health } = this.lab;
    const { generation } = journal;
    const save = button(strings.shareArchive, async () => {
      save.disabled = true;
      save.textContent = strings.shareArchiving;
      const replaying = this.lab.runs.replay.running;
      await this.lab.historyComplete();
      if (journal.generation !== generation || history.begin > 0 || (replaying && health.value.is !== "running")) {
        save.textContent = strings.shareArchiveFailed; // the history does not have all events of this recording
        return;
      }
      let { count } = history;
      while (count > 0 && history.at(count - 1).t > journal.bootMicros + recording.ticks * TICK_MICROS) {
        count--; // the simulation has kept running behind the dialog
      }
      void writeArchive(recording, count, (place) => history.at(place))
        .then((file) => saveFile(file, recording, ARCHIVE_NAME))
        .then(
          () => {
            save.disabled = false;
            save.textContent = strings.shareArchive;
          },
          () => (save.textContent = strings.shareArchiveFailed),
        );
    }, "link-button");
    save.title = history.begin > 0 ? strings.shareArchiveLong : strings.shareArchiveTitle;
    save.disabled = history.begin > 0;
    return save;
  }

  private refusesInExam(): boolean {
    if (this.lab.confined.value) {
      void inform(strings.examConfinedTitle, strings.examConfined);
    }
    return this.lab.confined.value;
  }

  private async take(file: Blob): Promise<void> {
    if (this.refusesInExam()) {
      return;
    }
    try {
      if (await isSnapshot(file)) {
        await (await snapshots())?.openSnapshot(this.lab, file);
      } else if (await isArchive(file)) {
        const { recording, events } = await readArchive(file);
        this.show(recording, null, events);
      } else {
        const recording = await readRecording(file);
        if (!this.claim(recording)) {
          this.show(recording, null);
        }
      }
    } catch (error) {
      this.refuse(error instanceof Error ? error.message : String(error), null);
    }
  }

  /** show replays a run with the lab that made it; without that lab it can only be looked at, if its events came along. */
  private show(recording: Recording, at: number | null, events: readonly Event[] = [], from: Received["from"] = "file"): boolean {
    const { labs } = this.lab;
    if (labs.of(recording.lab) === null) {
      this.refuse(strings.openedOther(recording.lab.slice(0, 8), labs.today.sha256.slice(0, 8)), recording, events);
      return false;
    }
    this.open(recording, at, from);
    return true;
  }

  private watch(recording: Recording, events: readonly Event[]): void {
    try {
      this.lab.runs.watch(recording, events);
    } catch (error) {
      this.refuse(strings.openedBroken(error instanceof Error ? error.message : String(error)), recording);
    }
  }

  /** A run that cannot be shown is not lost: it can be saved. */
  private refuse(why: string, recording: Recording | null, events: readonly Event[] = []): void {
    const dialog = element("dialog", "dialog");
    const title = element("h2", "dialog-title", strings.openedTitle);
    title.id = "refused-title";
    dialog.setAttribute("aria-labelledby", title.id);
    const row = element("div", "button-row");
    if (recording !== null && events.length > 0) {
      const look = button(strings.openedLook, () => {
        dialog.close();
        this.watch(recording, events);
      });
      look.classList.add("is-main");
      row.append(look);
    } else if (recording !== null) {
      row.append(button(strings.shareSave, () => saveRecording(recording)));
    }
    row.append(button(strings.close, () => dialog.close()));
    const text = events.length > 0 ? strings.openedWithEvents(why) : why;
    dialog.append(title, element("p", "dialog-text", text), row);
    document.body.append(dialog);
    dialog.addEventListener("close", () => dialog.remove());
    dialog.showModal();
  }
}

/** closer is the sign in a dialog's corner. */
function closer(dialog: HTMLDialogElement): HTMLButtonElement {
  const made = button("", () => dialog.close(), "icon-button dialog-close");
  made.setAttribute("aria-label", strings.close);
  made.title = strings.close;
  made.innerHTML = `<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="M4 4l8 8m0-8l-8 8"/></svg>`;
  return made;
}

function button(text: string, act: () => void, kind = "button"): HTMLButtonElement {
  const made = element("button", kind, text);
  made.addEventListener("click", act);
  return made;
}

/** linkPart copies the link, and shows it. */
function linkPart(link: string, at: number | null): HTMLElement {
  const part = element("div", "share-link");
  const field = element("input", "share-field");
  field.readOnly = true;
  field.value = link;
  field.setAttribute("aria-label", strings.shareLink);
  field.addEventListener("focus", () => field.select());
  const copy = copier(strings.shareCopy, link, field);
  copy.querySelector("button")?.setAttribute("autofocus", "");
  part.append(copy, field);
  if (at !== null) {
    part.append(element("p", "share-note", strings.shareInstant(stopwatch(at))));
  }
  return part;
}

/** filePart is for a run whose link nobody could send. */
function filePart(recording: Recording, chars: number): HTMLElement {
  const part = element("div", "share-link");
  part.append(button(strings.shareSave, () => saveRecording(recording), "button is-main"), element("p", "share-note", strings.shareTooLong(Math.ceil(chars / 1000))));
  return part;
}

function reportPart(recording: Recording): HTMLElement {
  const part = element("details", "share-report");
  const text = `Quorum Lab ${recording.lab}\n${navigator.userAgent}\n${location.pathname}\n\n${writeRecording(recording)}\n`;
  const field = element("textarea", "share-field");
  field.readOnly = true;
  field.rows = 5;
  field.value = text;
  field.setAttribute("aria-label", strings.report);
  part.append(element("summary", "", strings.report), element("p", "share-note", strings.reportText), field, copier(strings.reportCopy, text, field));
  return part;
}
