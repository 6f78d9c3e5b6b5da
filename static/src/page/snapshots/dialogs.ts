/** Asks before anything of a snapshot leaves the tab. */

import type { DownloadEvent } from "../../core/event.ts";
import { MAX_BYTES, type Recording } from "../../core/recording.ts";
import { element } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import { download } from "../share/files.ts";
import { text } from "../strings/snapshots.ts";
import { strings } from "../strings.ts";
import { fileOf, keysOnlyRun } from "./file.ts";

/** Says what a confidential run contains, and passes on the version that the learner chooses. */
export async function release(lab: Lab, then: (recording: Recording, whole: boolean) => void): Promise<void> {
  const whole = await lab.recording();
  const stripped = lab.archive.value === null ? keysOnlyRun(whole.lab, lab.journal.imported, whole.world.etcd) : null;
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

type Choice = [label: string, act: (() => void) | null];

/** Shows a dialog whose last button only closes it. A choice without an action is disabled. */
export function show(
  title: string,
  body: HTMLElement[],
  choices: Choice[],
  close: string = strings.cancel,
): HTMLDialogElement {
  const dialog = element("dialog", choices.length > 1 ? "dialog is-wide" : "dialog");
  const row = element("div", "button-row");
  for (const [label, act] of [...choices, [close, () => undefined] as const]) {
    const button = element("button", label === choices[0]?.[0] ? "button is-main" : "button", label);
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
