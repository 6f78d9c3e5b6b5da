/**
 * A programming exercise on a page: its downloads, its solution, and the recordings that the learner opens.
 * Only a recording that comes through here earns progress or is submitted. panel.tsx shows it.
 */

import { effect, signal } from "@preact/signals";
import type { Json } from "../../core/json.ts";
import { type Recording, writeRecording } from "../../core/recording.ts";
import type { Verdict } from "../../core/state.ts";
import { enqueue } from "../class/outbox.ts";
import { type Assigned, allowed, assigned, isAssigned, viewSolution } from "../class/room.ts";
import type { ExerciseConfig, ProgramConfig } from "../config.ts";
import { ask, tell } from "../course/dialog.ts";
import { publicSolution, solutionProblem } from "../course/variants.ts";
import type { Lab } from "../lab.ts";
import type { Checklist } from "../panels/checklist.ts";
import { plainText } from "../panels/code.tsx";
import { tellVerdict } from "../share/embedding.ts";
import { download, isSnapshot, readRecording } from "../share/files.ts";
import { keepAttempt } from "../storage.ts";
import { program as text } from "../strings/program.ts";
import { strings } from "../strings.ts";
import { showTab } from "../tabs.ts";
import { assignmentFile, refusalOf } from "./assignment.ts";

/** What a programming exercise asks of the page. */
export interface ProgramActions {
  /** Replays a recording to its end, with its checklist. */
  show(recording: Recording): void;
  newSeed(): number;
}

export class Program {
  readonly problem = signal("");
  /** What became of the last recording that was accepted. */
  readonly result = signal("");
  /** Empty until the learner has asked for it. */
  readonly solution = signal("");

  constructor(
    readonly exercise: ExerciseConfig,
    readonly config: ProgramConfig,
    private readonly list: Checklist,
    private readonly actions: ProgramActions,
  ) {}

  /** Whether runs go to a workshop. */
  get assigned(): boolean {
    return this.list.workshop !== null && isAssigned(this.exercise.id);
  }

  /** The name of the assignment file, or null if the exercise's ID is enough for `quorumlab up`. */
  get assignmentName(): string | null {
    return this.assigned || this.config.custom ? `${this.exercise.id}.assignment.json` : null;
  }

  downloadStarter(): Promise<void> {
    return this.attempt(async () => save(this.config.starterName, await fetchText(this.config.starter)));
  }

  downloadAssignment(name: string): Promise<void> {
    return this.attempt(async () => {
      const { id, sha256, url } = this.exercise;
      const { labs } = this.list.lab;
      const own = (await this.own()) ?? {
        sha256,
        spec: JSON.parse(await fetchText(url)) as Json,
        lab: labs.today.sha256,
        seed: this.actions.newSeed(),
      };
      const lab = (labs.of(own.lab) ?? labs.today).sha256;
      save(name, writeRecording(assignmentFile({ ...own, id, lab })));
    });
  }

  openFile(file: Blob): Promise<void> {
    return this.attempt(async () => {
      if (await isSnapshot(file)) {
        throw new Error(text.snapshot);
      }
      await this.grade(await readRecording(file));
    });
  }

  /** Takes a recording that was dropped or opened in the share dialog. The panel may be out of sight. */
  async take(recording: Recording): Promise<void> {
    await this.attempt(() => this.grade(recording));
    if (this.problem.value !== "") {
      await tell(this.exercise.title ?? this.exercise.id, plainText(this.problem.value));
    }
  }

  async showSolution(): Promise<void> {
    const { id } = this.exercise;
    const cost = this.assigned ? ` ${strings.solutionCost(allowed(id).solutionCost)}` : "";
    if (await ask({ title: text.solutionTitle, text: text.solutionText + cost, yes: text.solutionYes })) {
      this.problem.value = "";
      try {
        this.solution.value = await (this.assigned ? viewSolution(id) : publicSolution(this.exercise));
      } catch (error) {
        this.problem.value = solutionProblem(error);
      }
    }
  }

  /** Runs an action, and shows the message of its error. */
  private async attempt(action: () => Promise<void>): Promise<void> {
    this.problem.value = "";
    this.result.value = "";
    try {
      await action();
    } catch (error) {
      this.result.value = "";
      this.problem.value = error instanceof Error ? error.message : String(error);
    }
  }

  /** Returns the workshop's version of the exercise, or null if runs do not go to a workshop. */
  private async own(): Promise<Assigned | null> {
    const own = this.assigned ? await assigned(this.exercise.id) : null;
    if (own === null && this.assigned) {
      throw new Error(text.noServer);
    }
    return own;
  }

  private async grade(recording: Recording): Promise<void> {
    const { id, sha256 } = this.exercise;
    const { list } = this;
    const own = await this.own();
    const refusal = refusalOf(recording, { sha256, ...own, id }, list.lab.labs);
    if (refusal !== null) {
      throw new Error(refusal);
    }
    if (own !== null) {
      enqueue(id, { kind: "runs", body: recording }); // before the replay, which a reload would end
    }
    this.result.value = text.replaying;
    this.actions.show(recording);
    showTab("text"); // a replay turns a narrow screen to the lab, away from the focus and the status
    const verdict = await verdictOfReplay(list.lab);
    if (verdict === "replaced") {
      this.result.value = "";
      return;
    }
    // Time and commands measure work at the shell, so they set no record here.
    keepAttempt(id, { ...verdict, seconds: 0, commands: 0 });
    tellVerdict(id, verdict);
    this.result.value = text.result(verdict.passed, verdict.points, verdict.of);
    list.refresh();
    // The result takes the lower part of the page, where the button that opened the file may be.
    requestAnimationFrame(() => document.querySelector("[data-program] :focus")?.scrollIntoView({ block: "center" }));
  }
}

/**
 * Waits for the verdict of the replay that has just been asked for, and rejects if there is none. It does not wait
 * for the end of the replay, which never comes if the learner selects Play meanwhile.
 */
function verdictOfReplay(lab: Lab): Promise<Verdict | "replaced"> {
  const run = lab.runs.shown.value;
  const previous = lab.journal.generation;
  return new Promise((resolve, reject) => {
    const stop = effect(() => {
      const { exercise } = lab.watched();
      const verdict = lab.journal.generation === previous ? null : exercise?.verdict;
      if (lab.runs.shown.value !== run) {
        resolve("replaced");
      } else if (verdict) {
        resolve(verdict);
      } else if (["failed", "crashed"].includes(lab.health.value.is)) {
        reject(new Error(text.replayFailed));
      } else if (!lab.arriving.value) {
        reject(new Error(text.noResult));
      } else {
        return;
      }
      queueMicrotask(() => stop());
    });
  });
}

async function fetchText(url: string): Promise<string> {
  const response = await fetch(url).catch(() => null);
  if (!response?.ok) {
    throw new Error(text.downloadFailed);
  }
  return response.text();
}

/** With a text type, some browsers would add ".txt" to the name. */
function save(name: string, content: string): void {
  download(name, new Blob([content], { type: "application/octet-stream" }));
}
