/**
 * Keeps the run of a page while it goes on, so that it is there again after a
 * reload, the Back button or a tab that died. What enters is kept at once,
 * time that passes once a second; where a run is so long that writing it can
 * be felt, less often.
 *
 * Every fresh start has an entry of its own. An entry is removed only when
 * another one has all of its inputs, or when the browser's storage is full.
 */

import { signal } from "@preact/signals";
import { isConfidential } from "../../core/confidential.ts";
import type { Recording } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";
import { type Address, anybody, chooseRun, covers, isEmpty, latestOwnRun, listedRuns, type Opening, type Visitor } from "./choose.ts";
import { type Drafts, lastErasure } from "./drafts.ts";
import { isUntouched } from "./places.ts";
import { type Edits, entryOf, type Found, keep, type KeptRun, type Received, storedRuns, writeRun } from "./store.ts";
import { dropLink, point, pointer } from "./tab.ts";

export type { Found };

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
  /** Whose runs the page opens. A page that sets it also lists them. */
  visitor: (() => Visitor) | null = null;
  /** The places at which earlier releases stored this page's runs. */
  formerPlaces: readonly string[] = [];
  /** The stored entries that the Runs list offers, other than that of the run which is shown. */
  readonly others = signal<readonly Found[]>([]);
  /** Set while the run is not the learner's own. An attempt at an exercise never becomes theirs. */
  readonly received = signal<Received | null>(null);
  /** The entry of the run that goes on; null until there is something to keep. */
  private entry: string | null = null;
  /** The entry that the run was read from, which goes once the run has its own. */
  private origin: Found | null = null;
  /** So many inputs has a run that is only looked at. It is stored as soon as it has others. */
  private guest: number | null = null;
  /** A reload finds a link's run in the address, but a file's run only if it is stored. */
  private storesGuest = false;
  /** The course ID under which the run began. Another tab may change it meanwhile. */
  private learner: string | undefined;
  /** The learner has left another run for this one, so it is stored even while it is empty. */
  private restarted = false;
  /** Entries that the browser could not store whole. They last as long as the page. */
  private readonly unstored = new Map<string, KeptRun>();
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
    lab.runs.onStart = () => this.begin();
    addEventListener("pagehide", () => this.save());
    addEventListener("visibilitychange", () => (document.hidden ? this.save() : this.list()));
    addEventListener("focus", () => this.list()); // another window may have added a run
  }

  /** Returns what the page begins with. */
  choose(address: Omit<Address, "tab">): Opening {
    return chooseRun({ ...address, tab: pointer(this.place) }, this.who(), this.stored());
  }

  /** Returns the learner's latest run at the page's place, of those that are accepted. */
  latest(accepts: (kept: KeptRun) => boolean = () => true): Found | null {
    return latestOwnRun(pointer(this.place), this.who(), this.stored().filter(({ kept }) => accepts(kept)));
  }

  /** find gives the newest run of a place; null if there is none. */
  find(place: string): Found | null {
    return readPlaces([place])[0] ?? null;
  }

  /** clear lets all runs of a place go. */
  clear(place: string): void {
    this.edits.delete(place);
    readPlaces([place]).forEach(({ name }) => store()?.removeItem(name));
  }

  /** A fresh world is about to start. The run so far stays stored. */
  private begin(): void {
    const hadRun = this.entry !== null || this.origin !== null || this.guest !== null || this.restarted;
    this.setAside();
    this.restarted = hadRun;
    point(this.place, "");
    if (hadRun) {
      this.edits.set(this.place, {});
    }
  }

  /** Call it before a stored run is replayed. The run so far stays stored. */
  goOn({ name, kept }: Found): void {
    const isSwitch = this.entry !== null || this.origin !== null;
    this.setAside();
    this.edits.set(this.place, { ...kept.edits, ...(!isSwitch && this.editsHere()) });
    this.origin = { name, kept };
    this.received.value = kept.received ?? null;
    point(this.place, name);
    this.list();
  }

  /** Call it before a run of so many inputs is shown that the learner may only want to look at. */
  look(inputs: number): void {
    this.setAside();
    this.guest = inputs;
  }

  /** Call it before a run from a link or a file is shown. It is `own` if the learner has made it. */
  receive({ inputs }: Recording, from: Received["from"], own: boolean): void {
    this.setAside(from === "link");
    this.guest = inputs.length;
    this.received.value = own ? null : { from, inputs: inputs.length };
    this.storesGuest = this.pending = from === "file";
  }

  /** Reports whether the page has started an exercise by itself, and the learner has done nothing in it. */
  isOnlyOpened(recording: Recording): boolean {
    return this.startsOnArrival && isUntouched(recording) && !this.restarted && this.lab.runs.left.value.length === 0;
  }

  /** Reports whether the page only shows a run that it opened, without any input from the learner. */
  isGuest(recording: Recording): boolean {
    const inputs = this.guest ?? this.received.peek()?.inputs;
    return inputs !== undefined && this.lab.runs.shown.value.id === 1 && recording.inputs.length <= inputs;
  }

  /** Reports whether a run is the learner's work, and so can earn credit. */
  counts(recording: Recording): boolean {
    const isOthersAttempt = this.received.peek() !== null && recording.exercise !== undefined;
    return !isOthersAttempt && !this.isGuest(recording);
  }

  /** Saves the run and leaves it stored. Unless a new link has caused this, the address no longer names a run. */
  setAside(forLink = false): void {
    if (this.entry !== null || this.pending) {
      this.save();
    }
    if (this.guest !== null && !forLink) {
      dropLink();
    }
    this.forget();
    this.list();
  }

  /** Stores nothing from now on. */
  stop(): void {
    this.stopped = true;
  }

  /** moveTo keeps what follows at another place. */
  moveTo(place: string): void {
    this.forget();
    this.unstored.clear();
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
    const edits = this.edits.get(this.place) ?? this.latest()?.kept.edits ?? {};
    this.edits.set(this.place, edits);
    return edits;
  }

  /** save keeps the run as it is at this moment, and reports whether it is stored with its drafts. */
  save(): boolean {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { lab } = this;
    const recording = lab.following.value === null ? lab.journal.recording() : null;
    if (this.stopped || recording === null || lab.arriving.value || lab.archive.value !== null || lab.health.value.is !== "running") {
      return false;
    }
    this.takeOver(recording);
    const draft = this.draft();
    const isBlank = draft === "" && (recording.inputs.length === 0 || this.isOnlyOpened(recording));
    const isWanted = this.guest === null ? !isBlank || this.restarted || this.received.peek() !== null : this.storesGuest;
    if (!isWanted) {
      return false;
    }
    const begun = performance.now();
    const received = this.received.peek();
    const withDrafts = this.write({
      saved: Date.now(),
      run: lab.runs.branchOf(recording),
      branches: lab.runs.left.value.filter((branch) => !isConfidential(branch.recording.inputs)),
      draft,
      over: lab.judged,
      edits: this.editsHere(),
      ...(this.learner !== undefined && { learner: this.learner }),
      ...(received && { received }),
    });
    this.pending = false;
    this.last = performance.now();
    this.cost = this.last - begun;
    return withDrafts;
  }

  /** Stores as much of an entry as fits, and reports whether that includes its drafts. */
  private write(kept: KeptRun): boolean {
    const isFirst = this.entry === null;
    const entry = (this.entry ??= entryOf(this.place, Date.now()));
    const shelf = store();
    const smaller = [{ ...kept, edits: {} }, { ...kept, branches: [] }, { ...kept, edits: {}, branches: [] }];
    // A file that is only looked at can be opened again, so it must not cost the learner's own runs their room.
    const mayEvict = this.guest === null;
    const written = [kept, ...smaller].find((run) => shelf !== null && keep(shelf, entry, writeRun(run), mayEvict));
    if (written === kept) {
      this.unstored.delete(entry);
    } else {
      this.unstored.set(entry, kept);
    }
    if (written !== undefined) {
      point(this.place, entry);
      this.onSaved(kept.run.recording);
    }
    if (isFirst) {
      this.removeRepeats(written, kept);
    }
    return written !== undefined && written.edits === kept.edits;
  }

  /** Removes the entries that this page's new one makes unnecessary. Another tab's drafts keep its entry. */
  private removeRepeats(written: KeptRun | undefined, whole: KeptRun): void {
    for (const { name, kept } of this.stored().filter((found) => found.name !== this.entry)) {
      const hasDrafts = kept.draft !== "" || Object.keys(kept.edits ?? {}).length > 0;
      const isRepeatOf = (run: KeptRun): boolean =>
        (isEmpty(kept) && kept.learner === run.learner) || (covers(run, kept) && (name === this.origin?.name || !hasDrafts));
      if (isRepeatOf(whole)) {
        this.unstored.delete(name);
      }
      if (written !== undefined && isRepeatOf(written)) {
        store()?.removeItem(name);
      }
    }
    this.list();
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

  /** A run that was only looked at becomes the learner's with their first input, unless it is somebody else's attempt. */
  private takeOver(recording: Recording): void {
    if (this.isGuest(recording)) {
      return;
    }
    if (this.guest !== null) {
      this.guest = null;
      dropLink();
    }
    if (recording.exercise === undefined) {
      this.received.value = null;
    }
  }

  private who(): Visitor {
    return this.visitor?.() ?? anybody;
  }

  private stored(): Found[] {
    const unstored = [...this.unstored].map(([name, kept]) => ({ name, kept })).reverse();
    const places = [this.place, ...this.formerPlaces];
    return [...unstored, ...readPlaces(places).filter(({ name }) => !this.unstored.has(name))];
  }

  /** Reads the page's runs again, and returns them with the one that is shown. */
  list(): Found[] {
    const listed = this.visitor === null ? [] : listedRuns(this.visitor(), this.stored());
    // Until the run has its own entry, the tab that wrote the origin may continue that one.
    const isShown = ({ name, kept }: Found): boolean =>
      name === this.entry || (this.entry === null && this.origin !== null && covers(this.origin.kept, kept));
    this.others.value = listed.filter((found) => !isShown(found));
    return listed;
  }

  private forget(): void {
    this.entry = null;
    this.origin = null;
    this.guest = null;
    this.storesGuest = false;
    this.pending = false;
    this.restarted = false;
    this.received.value = null;
    this.learner = this.visitor?.().learner;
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

function readPlaces(places: readonly string[]): Found[] {
  const shelf = store();
  return shelf === null ? [] : storedRuns(shelf, places);
}
