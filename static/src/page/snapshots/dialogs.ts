/** Takes a snapshot in, and asks before anything of it leaves the tab. */

import type { DownloadEvent } from "../../core/event.ts";
import { MAX_BYTES, type Recording } from "../../core/recording.ts";
import { ask, element, tell } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import { presentationPath } from "../live/presenting.ts";
import { download } from "../share/files.ts";
import { text } from "../strings/snapshots.ts";
import { strings } from "../strings.ts";
import { fileOf, inputsOf, keysOnlyRun, MAX_SNAPSHOT_BYTES, runOf } from "./file.ts";
import { tryImport } from "./trial.ts";

/** The progress dialog of the file that is being read. */
let reading: HTMLDialogElement | undefined;

/** Starts a new cluster with a file. A run with any inputs is replaced only if the lab can open the file. */
export async function openSnapshot(lab: Lab, file: Blob): Promise<void> {
  const { importer } = lab;
  if (importer === null) {
    return tell(text.refused, text.notHere);
  }
  if (presentationPath() !== "" || (lab.state.exercise !== null && !lab.judged)) {
    return tell(text.refused, presentationPath() === "" ? text.inExercise : text.presenting);
  }
  if (file.size === 0 || file.size > MAX_SNAPSHOT_BYTES) {
    return tell(text.refused, file.size === 0 ? text.empty : text.tooLarge(Math.ceil(file.size / 2 ** 20)));
  }
  reading?.close();
  const replacesWork = lab.journal.length > 0;
  if (replacesWork && !(await ask({ title: text.replaceTitle, text: text.replace, yes: text.replaceYes }))) {
    return;
  }
  const progress = element("progress", "");
  progress.setAttribute("aria-label", text.reading);
  const line = element("p", "dialog-text");
  line.append(progress);
  const dialog = show(text.reading, [line], []);
  reading = dialog;
  const closed = new AbortController();
  dialog.addEventListener("close", () => closed.abort());
  try {
    const inputs = await inputsOf(file, (done) => {
      progress.value = done;
      return dialog.open;
    });
    if (inputs === null) {
      return;
    }
    const { today } = lab.labs;
    const run = runOf(today.sha256, inputs);
    progress.removeAttribute("value");
    const problem = replacesWork ? await tryImport(importer.worker, today, run, closed.signal) : "";
    if (dialog.open) {
      dialog.close();
      await (problem === "" ? importer.open(run) : tell(text.refused, problem));
    }
  } catch (error) {
    dialog.close();
    await tell(text.refused, String(error));
  }
}

/** Says what a confidential run contains, and passes on the version that the learner chooses. */
export async function release(lab: Lab, then: (recording: Recording, whole: boolean) => void): Promise<void> {
  const whole = await lab.recording();
  const stripped = lab.archive.value === null ? keysOnlyRun(whole.lab, lab.journal.imported) : null;
  let room = MAX_BYTES - 4096;
  const fits = whole.inputs.every((input) => {
    room -= JSON.stringify(input).length + 1;
    return room >= 0;
  });
  const notes = [stripped === null ? text.noKeysOnly : text.keysOnlyMeans, ...(fits ? [] : [text.noValues])];
  show(
    text.leaveTitle,
    [warning(lab), element("p", "dialog-text", notes.join(" "))],
    [
      [text.keysOnly, stripped && (() => then(stripped, false))],
      [text.withValues, fits ? () => then(whole, true) : null],
    ],
  );
}

/** Gives the browser a file that has left the simulation. */
export function deliver(lab: Lab, pieces: readonly DownloadEvent[], { path, what }: DownloadEvent): void {
  const name = path.replace(/^.*\/|\.db$/g, "") + (what === "keys-only" ? "-keys-only.db" : ".db");
  const save = (): void => download(name, fileOf(pieces));
  if (lab.journal.confidential && what !== "keys-only") {
    show(
      text.leaveTitle,
      [warning(lab)],
      [
        [text.keysOnly, () => requestDownload(lab, path, "--keys-only ")],
        [text.withValues, save],
      ],
    );
  } else {
    save();
  }
}

export function requestDownload(lab: Lab, path: string, flags = ""): void {
  lab.toNow();
  lab.act(`download ${flags}'${path.replaceAll("'", `'\\''`)}'`);
  lab.play();
}

function warning({ journal: { imported } }: Lab): HTMLElement {
  const contents = imported?.rev ? `${text.contents(imported.keys ?? 0, imported.rev, imported.n ?? 0)} ` : "";
  return element("p", "dialog-text", contents + text.leave);
}

/** Shows a dialog with a Cancel button. A choice without an action is disabled. */
function show(title: string, body: HTMLElement[], choices: [string, (() => void) | null][]): HTMLDialogElement {
  const dialog = element("dialog", choices.length > 1 ? "dialog is-wide" : "dialog");
  const row = element("div", "button-row");
  for (const [label, act] of [...choices, [strings.cancel, () => undefined] as const]) {
    const button = element("button", label === text.keysOnly ? "button is-main" : "button", label);
    button.disabled = act === null;
    button.addEventListener("click", () => {
      dialog.close();
      act?.();
    });
    row.append(button);
  }
  dialog.setAttribute("aria-label", title);
  dialog.append(element("h2", "dialog-title", title), ...body, row);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}
