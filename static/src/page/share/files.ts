/** A run as a file: saved, chosen, or dropped onto the page. */

import { MAX_BYTES, parseRecording, type Recording, writeRecording } from "../../core/recording.ts";
import { isBinary, readText } from "../savedtext.ts";
import { strings } from "../strings.ts";

/** saveRecording gives the recording to the browser as a download. */
export function saveRecording(recording: Recording): void {
  save(new Blob([writeRecording(recording)], { type: "application/json" }), recording, ".quorumlab.json");
}

/** save gives a file about a run to the browser as a download. */
export function save(file: Blob, { exercise, seed }: Recording, ending: string): void {
  download(`${exercise?.id ?? "run"}-${seed}${ending}`, file);
}

export function download(name: string, file: Blob): void {
  const link = document.createElement("a");
  const url = URL.createObjectURL(file);
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** readRecording reads a file; throws with words for people. */
export async function readRecording(file: Blob): Promise<Recording> {
  if (file.size > MAX_BYTES) {
    throw new Error(strings.openedTooLong);
  }
  try {
    return parseRecording(await readText(file));
  } catch (error) {
    throw new Error(strings.openedUnknown(error instanceof Error ? error.message : String(error)));
  }
}

/**
 * Tells a snapshot or its archive from a recording; either may be compressed with gzip. The headers of bbolt, tar and zip
 * have control bytes, as does compressed data, and JSON has none. The name decides only for a file whose start is damaged.
 */
export async function isSnapshot(file: Blob): Promise<boolean> {
  const start = file.slice(0, 4096); // bounds what a decompression bomb can produce
  const name = file instanceof File ? file.name : "";
  let head: Uint8Array | undefined = new Uint8Array(await start.arrayBuffer());
  if (head[0] === 0x1f && head[1] === 0x8b) {
    const reader = start.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
    head = (await reader.read().catch(() => undefined))?.value;
  }
  if (head === undefined) {
    return !name.includes(".json");
  }
  return isBinary(head) || /(^|\.)db$/.test(name);
}

/** chooseFile asks for a file; nothing happens if none is chosen. Backups can have any name, so it offers every file. */
export function chooseFile(opened: (file: Blob) => void, accept = ""): void {
  const input = document.createElement("input");
  input.type = "file";
  input.accept = accept;
  input.addEventListener("change", () => {
    const file = input.files?.[0];
    if (file !== undefined) {
      opened(file);
    }
  });
  input.click();
}

/** takeDrops hears of a file that is dropped anywhere on the page; while one is held over it the page says so. */
export function takeDrops(opened: (file: Blob) => void): void {
  const holds = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") === true;
  addEventListener("dragover", (event) => {
    if (holds(event)) {
      event.preventDefault();
      document.documentElement.classList.add("is-dropping");
    }
  });
  addEventListener("dragleave", (event) => {
    if (event.relatedTarget === null) {
      document.documentElement.classList.remove("is-dropping");
    }
  });
  addEventListener("drop", (event) => {
    document.documentElement.classList.remove("is-dropping");
    const file = event.dataTransfer?.files[0];
    if (file !== undefined) {
      event.preventDefault();
      // A question or an error about an earlier file would seem to be about this one.
      for (const dialog of document.querySelectorAll<HTMLDialogElement>("dialog.dialog[open]")) {
        dialog.close();
      }
      opened(file);
    }
  });
}
