/** The texts of tasks that staff have corrected. corrections.ts fills them in, and only on a workshop's pages. */

import { signal } from "@preact/signals";

/** HTML by the SHA-256 of a variant's spec. */
export const correctedTexts = signal<ReadonlyMap<string, string>>(new Map());

/** Returns the HTML to show for a variant. A view that calls it is redrawn when staff correct the task. */
export function currentText(variant: { readonly sha256: string; readonly task: string }): string {
  return correctedTexts.value.get(variant.sha256) ?? variant.task;
}
