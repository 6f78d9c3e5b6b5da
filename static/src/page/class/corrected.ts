/** What staff have corrected in tasks. corrections.ts fills it in, and only on a workshop's pages. */

import { signal } from "@preact/signals";

/** HTML by the SHA-256 of a variant's spec. */
export const correctedTexts = signal<ReadonlyMap<string, string>>(new Map());

/** Returns the HTML to show for a variant. A view that calls it is redrawn when staff correct the task. */
export function currentText(variant: { readonly sha256: string; readonly task: string }): string {
  return correctedTexts.value.get(variant.sha256) ?? variant.task;
}

/** The SHA-256 of each spec whose runs the server grades differently than the page does. */
export const regradedSpecs = signal<ReadonlySet<string>>(new Set());

interface Versions {
  /** Of every version, the oldest first. Those after the current one were withdrawn, and their runs keep their results. */
  readonly specs: readonly string[];
  readonly spec: string;
  readonly notices: readonly { readonly kind: string }[];
}

/** Returns a task's part of `regradedSpecs`. No version's checks know of credit or of an omission. */
export function regradedIn({ specs, spec, notices }: Versions): readonly string[] {
  if (notices.some(({ kind }) => kind === "credit" || kind === "omit")) {
    return specs;
  }
  return specs.slice(0, specs.lastIndexOf(spec)).filter((earlier) => earlier !== spec);
}
