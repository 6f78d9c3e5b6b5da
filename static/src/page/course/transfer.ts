/** Progress as a file: saved, loaded and joined with what is here, forgotten. */

import { withCarried } from "../carried.ts";
import { merge, type Progress } from "../progress.ts";
import { FileError, openFile, type TakenRun, writeFile } from "../progressfile.ts";
import { eraseCheckpoints } from "../../download/database.ts";
import { eraseReview } from "../review/stored.ts";
import { eraseDrafts } from "../runs/drafts.ts";
import { entryOf, keep, writeRun } from "../runs/store.ts";
import { forgetProgress, readProgress, writeProgress } from "../storage.ts";
import { text as words } from "../strings/progress.ts";
import { ask } from "./dialog.ts";
import type { Outline } from "./outline.ts";
import { standingOf } from "./standing.ts";

/** bindTransfer makes the buttons below the course map work; changed is called after progress has been replaced. */
export function bindTransfer(outline: Outline, changed: () => void): void {
  const answer = document.getElementById("progress-answer");
  const say = (text: string, failed = false): void => {
    if (answer !== null) {
      answer.textContent = text;
      answer.classList.toggle("is-failure", failed);
    }
  };
  on("progress-export", () => {
    save(readProgress());
    say(words.exported);
  });
  on("progress-import", () => {
    void pick().then(async (file) => {
      if (file !== null) {
        await load(outline, file, say);
        changed();
      }
    });
  });
  on("progress-forget", () => {
    void ask({ title: words.forgetTitle, text: words.forgetText, yes: words.forgetYes, danger: true }).then((sure) => {
      if (sure) {
        eraseReview(); // first, because other tabs redraw when the progress changes
        forgetProgress();
        eraseDrafts();
        eraseCheckpoints();
        say(words.forgotten);
        changed();
      }
    });
  });
}

function on(id: string, act: () => void): void {
  document.getElementById(id)?.addEventListener("click", act);
}

function save(progress: Progress): void {
  const now = new Date();
  const url = URL.createObjectURL(new Blob([writeFile(progress, now)], { type: "application/json" }));
  const link = document.createElement("a");
  link.href = url;
  link.download = words.exportName(now.toISOString().slice(0, 10));
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** pick gives the chosen file, null if the learner thought better of it. */
function pick(): Promise<File | null> {
  const input = document.createElement("input");
  input.type = "file";
  input.accept = "application/json,.json";
  return new Promise((picked) => {
    input.addEventListener("change", () => picked(input.files?.[0] ?? null));
    input.addEventListener("cancel", () => picked(null));
    input.click();
  });
}

/** shelve puts a run where its lesson finds it. */
function shelve({ place, recording }: TakenRun): void {
  const saved = Date.now();
  keep(localStorage, entryOf(place, saved), writeRun({ saved, run: { id: 1, from: 0, recording }, branches: [], draft: "", over: true }));
}

async function load(outline: Outline, file: File, say: (text: string, failed?: boolean) => void): Promise<void> {
  try {
    const { progress, damaged, runs } = await openFile(file);
    writeProgress(merge(readProgress(), withCarried(progress)));
    runs.forEach(shelve);
    const { lessons, exercises, questions } = standingOf(outline, progress);
    const loaded = words.imported(lessons.done, exercises.done, questions.done);
    say(damaged.length === 0 ? loaded : `${loaded} ${words.damaged(damaged)}`);
  } catch (error) {
    if (!(error instanceof FileError)) {
      throw error;
    }
    const reason = words.importErrors[error.why];
    say(typeof reason === "function" ? reason(error.detail) : reason, true);
  }
}
