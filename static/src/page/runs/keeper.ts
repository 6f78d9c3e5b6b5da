/**
 * Keeps the run of a page while it goes on, so that it is there again after a
 * reload, the Back button or a tab that died. What enters is kept at once,
 * time that passes once a second; where a run is so long that writing it can
 * be felt, less often.
 */

import { signal } from "@preact/signals";
import { isConfidential } from "../../core/confidential.ts";
import type { Recording } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";
import { type Drafts, lastErasure } from "./drafts.ts";
import { isUntouched } from "./places.ts";
import { type Edits, entryOf, type Found, keep, type KeptRun, latestRun, newest, readRun, writeRun } from "./store.ts";

export type { Found };

/** In sessionStorage, with a place behind it. */
const POINTER = "quorumlab.run.";
const EVERY_MS = 1_000;
/** Writing may take one part in so many of the time. */
const SHARE = 50;
/** More drafts than this at one place belong to branches that were left long ago. */
const MAX_EDITS = 12;

export class Keeper implements Drafts {
  /** What is typed and not yet entered; the terminal gives it. */
  draft: () => string = () => "";
  /** Hears of every recording that was kept. */
  onSaved: (recording: Recording) => void = () => undefined;
  /** Set on an exercise's page. */
  startsOnArrival = false;
  /** Whether the page shows somebody else's run, to which the learner has added nothing. */
  readonly looking = signal(false);
  /** The entry of the run that goes on; null until there is something to keep. */
  private entry: string | null = null;
  /** The entry that the run was read from, which goes once the run has its own. */
  private origin: string | null = null;
  /** So many inputs has somebody else's run that is looked at: it is one's own, and kept, as soon as there are others. */
  private guest: number | null = null;
  /** Unsaved editor text by place. It outlives a switch of exam tasks even if the browser stores nothing. */
  private readonly edits = new Map<string, Edits>();
  private erasure = lastErasure();
  private stopped = false;
  private last = -Infinity;
  private cost = 0;
  /** An input is waiting to be saved, which is not possible while the lab starts. */
  private pending = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly lab: Lab,
    /** Names what belongs together: a lesson, the sandbox, a task. */
    private place: string,
  ) {
    lab.onJournal((entered) => this.hear(entered));
    addEventListener("pagehide", () => this.save());
    addEventListener("visibilitychange", () => document.hidden && this.save());
  }

  /**
   * Returns the run that this tab has left at the page's place, or else the newest there or at a place that earlier
   * releases used. Returns null if none of them is accepted.
   */
  findHere(former: readonly string[], accepts: (kept: KeptRun) => boolean = () => true): Found | null {
    const shelf = store();
    const own = pointer(this.place);
    if (shelf === null || own === "") {
      return null;
    }
    const pointed = own === null ? null : readEntry(own);
    if (pointed !== null && accepts(pointed.kept)) {
      return pointed;
    }
    const latest = [this.place, ...former].map((place) => latestRun(shelf, place, accepts));
    return latest.find((found) => found !== null) ?? null;
  }

  /** find gives the newest run of a place; null if there is none. */
  find(place: string): Found | null {
    const shelf = store();
    const name = shelf && newest(shelf, place);
    return name === null ? null : readEntry(name);
  }

  /** clear lets all runs of a place go. */
  clear(place: string): void {
    this.edits.delete(place);
    for (let found = this.find(place); found !== null; found = this.find(place)) {
      store()?.removeItem(found.name);
    }
  }

  /** goOn says that a run that was found is the one that goes on now. */
  goOn({ name, kept }: Found): void {
    this.edits.set(this.place, { ...kept.edits, ...this.editsHere() });
    this.forget();
    this.origin = name;
  }

  /** look says that a run of so many inputs is only looked at. One's own stays kept until there is another. */
  look(inputs: number): void {
    this.guest = inputs;
    this.looking.value = true;
  }

  /** Reports whether the page has started an exercise by itself, and the learner has done nothing in it. */
  isOnlyOpened(recording: Recording): boolean {
    return this.startsOnArrival && isUntouched(recording) && this.lab.runs.left.value.length === 0;
  }

  /** Reports whether the page only shows a run that it opened, without any input from the learner. */
  isGuest(recording: Recording): boolean {
    return this.guest !== null && this.lab.runs.shown.value.id === 1 && recording.inputs.length <= this.guest;
  }

  /** letGo says that the learner has begun anew, and the run so far is not wanted any more. */
  letGo(): void {
    const shelf = store();
    const names = [this.entry, this.origin].filter((name) => name !== null);
    if (this.guest === null && names.length > 0) {
      names.forEach((name) => shelf?.removeItem(name));
      point(this.place, "");
      this.edits.set(this.place, {});
    }
    this.forget();
  }

  /** Saves the run and leaves it stored, because the next one may never be. */
  setAside(): void {
    this.save();
    this.forget();
  }

  /** Stores nothing from now on. */
  stop(): void {
    this.stopped = true;
  }

  /** moveTo keeps what follows at another place. */
  moveTo(place: string): void {
    this.forget();
    this.place = place;
  }

  editorDraft(id: string): string | undefined {
    const key = this.draftKey(id);
    return key === null ? undefined : this.editsHere()[key];
  }

  setEditorDraft(id: string, text: string | null): void {
    const key = this.draftKey(id);
    if (key !== null && (this.editsHere()[key] ?? null) !== text) {
      const others = Object.entries(this.editsHere()).filter(([other]) => other !== key);
      this.edits.set(this.place, Object.fromEntries(text === null ? others : [...others, [key, text]].slice(-MAX_EDITS)));
      this.hear(true);
    }
  }

  /** A draft belongs to one branch. Returns null while somebody else's run is shown, which has no drafts. */
  private draftKey(id: string): string | null {
    const { lab } = this;
    const recording = lab.following.value === null && lab.archive.value === null ? lab.journal.recording() : null;
    return recording === null || this.isGuest(recording) ? null : `${lab.runs.shown.value.id} ${id}`;
  }

  /** A run from a workshop server has no entry of its own yet, so this starts with the drafts of the last one here. */
  private editsHere(): Edits {
    if (this.erasure !== lastErasure()) {
      this.erasure = lastErasure();
      this.edits.clear();
    }
    const edits = this.edits.get(this.place) ?? this.findHere([])?.kept.edits ?? {};
    this.edits.set(this.place, edits);
    return edits;
  }

  /** save keeps the run as it is at this moment, and reports whether it is stored with its drafts. */
  save(): boolean {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { lab } = this;
    const recording = lab.following.value === null ? lab.journal.recording() : null;
    const shelf = this.stopped ? null : store();
    if (shelf === null || recording === null || lab.arriving.value || lab.archive.value !== null || lab.health.value.is !== "running" || this.looksOn(recording)) {
      return false;
    }
    const draft = this.draft();
    if (draft === "" && (recording.inputs.length === 0 || this.isOnlyOpened(recording))) {
      return false;
    }
    const begun = performance.now();
    const edits = this.editsHere();
    const entry = (this.entry ??= entryOf(this.place, Date.now()));
    const branches = lab.runs.left.value.filter((branch) => !isConfidential(branch.recording.inputs));
    const kept = { saved: Date.now(), run: { ...lab.runs.shown.value, recording }, branches, draft, over: lab.judged };
    const fits = (run: KeptRun): boolean => keep(shelf, this.place, entry, writeRun(run));
    const withDrafts = fits({ ...kept, edits }) || fits({ ...kept, edits, branches: [] });
    if (withDrafts || fits({ ...kept, branches: [] })) {
      point(this.place, entry);
      if (this.origin !== null) {
        shelf.removeItem(this.origin);
        this.origin = null;
      }
      this.onSaved(recording);
    }
    this.pending = false;
    this.last = performance.now();
    this.cost = this.last - begun;
    return withDrafts;
  }

  private hear(entered: boolean): void {
    this.pending ||= entered;
    const since = performance.now() - this.last;
    const rest = this.cost * SHARE - since;
    if (rest <= 0 && (this.pending || since >= EVERY_MS)) {
      this.save();
    } else if (this.pending) {
      this.timer ??= setTimeout(() => this.save(), rest);
    }
  }

  /** looksOn is false once a run that was somebody else's has gone another way. Then the page's address is no longer that of theirs. */
  private looksOn(recording: Recording): boolean {
    if (this.guest === null) {
      return false;
    }
    if (this.isGuest(recording)) {
      return true;
    }
    this.forget();
    history.replaceState(history.state, "", location.pathname + location.search);
    return false;
  }

  private forget(): void {
    this.entry = null;
    this.origin = null;
    this.guest = null;
    this.looking.value = false;
  }
}

/** store is null where the browser keeps nothing. */
function store(): Storage | null {
  try {
    return localStorage;
  } catch {
    return null;
  }
}

function readEntry(name: string): Found | null {
  const kept = readRun(store()?.getItem(name) ?? "");
  return kept === null ? null : { name, kept };
}

/** pointer is the entry of the run that this tab had at a place; empty if it let that go, null if it had none. */
function pointer(place: string): string | null {
  try {
    return sessionStorage.getItem(POINTER + place);
  } catch {
    return null;
  }
}

function point(place: string, entry: string): void {
  try {
    sessionStorage.setItem(POINTER + place, entry);
  } catch {
    // Then the newest run of the place is found.
  }
}
