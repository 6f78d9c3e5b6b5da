/** Connects the runs of a lesson, an exercise or an incident to the learner's workshop. */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import { isProgramRun } from "../../core/spec.ts";
import { exerciseOf, type LabConfig } from "../config.ts";
import { ask } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import type { Keeper } from "../runs/keeper.ts";
import { strings } from "../strings.ts";
import { impatient } from "./api.ts";
import { enqueue } from "./outbox.ts";
import { isAssigned, runToResume } from "./room.ts";
import { itemOf, refreshStatus, status } from "./status.ts";
import { Work } from "./work.ts";

export class WorkshopLesson {
  readonly work: Work;
  /** The page is waiting to learn whether the server has a run to continue. */
  readonly restoring = signal(true);
  /** The items for which it knows. */
  private readonly checked = new Set<string>();

  constructor(
    private readonly config: LabConfig,
    private readonly lab: Lab,
    private readonly keeper: Keeper,
    private readonly show: (recording: Recording) => void,
    /** Returns false while the page shows a run that is only practice. */
    private readonly counts: () => boolean = () => true,
  ) {
    this.work = new Work(lab, (recording) => this.keyOf(recording));
    lab.onNews((event) => {
      // A failed incident is submitted too, because the server then deals a new one.
      if (event.type === "verdict" && (event.passed === true || (event.points ?? 0) > 0 || config.causes)) {
        this.submit();
      }
    });
  }

  /** Shows the server's run for the item in the address, if that is the one to continue. */
  async restore(): Promise<boolean> {
    if (status.value === null) {
      await impatient<unknown>(refreshStatus(), null); // to know whether the lesson itself is an item
    }
    const local = this.keeper.latest()?.kept.run.recording;
    const incident = this.config.causes && /^#exercise-(.+)/.exec(location.hash)?.[1];
    const key = exerciseOf(this.config)?.id ?? incident ?? this.itemKey(local);
    return (await this.resume(key, this.itemKey(local) === key ? local : undefined)) === true;
  }

  /** Reports whether to start an exercise afresh. The first time, it continues a saved run instead. */
  async mayStart(id: string): Promise<boolean> {
    if (this.config.causes) {
      history.replaceState(history.state, "", `#exercise-${id}`); // a reload continues this incident
    }
    if (this.checked.has(id) || this.lab.journal.recording()?.exercise?.id === id) {
      return true;
    }
    const resumed = await this.resume(id);
    if (resumed === "unknown" && itemOf(id)?.status !== "") {
      return ask({ title: strings.uncheckedTitle, text: strings.uncheckedText, yes: strings.uncheckedYes });
    }
    return resumed !== true;
  }

  private async resume(key: string, local?: Recording): Promise<boolean | "unknown"> {
    if (!isAssigned(key)) {
      return false;
    }
    this.restoring.value = true;
    const saved = await runToResume(key, local);
    this.restoring.value = false;
    if (saved === "unknown") {
      return saved;
    }
    this.checked.add(key);
    if (saved === null || saved.over || this.lab.labs.of(saved.recording.lab) === null) {
      return false;
    }
    this.work.adopt(key, saved);
    this.show(saved.recording);
    return true;
  }

  private itemKey(recording: Recording | undefined): string {
    return recording?.exercise?.id ?? `lesson:${this.config.lesson}`;
  }

  private keyOf(recording: Recording): string | null {
    const key = this.itemKey(recording);
    const madeHere = this.keeper.counts(recording) && !isProgramRun(recording);
    const isWork = madeHere && !this.keeper.isOnlyOpened(recording);
    return isAssigned(key) && this.counts() && isWork ? key : null;
  }

  private submit(): void {
    const recording = this.lab.journal.recording();
    const key = recording && this.keyOf(recording);
    if (recording && key && this.config.exercises.some(({ id, kind }) => id === key && kind !== "runbook")) {
      enqueue(key, { kind: "runs", body: recording });
    }
  }
}
