/** Loads the site's marked questions, which server/site/build/questions.go collects. */

import type { BankEntry } from "../../core/question.ts";
import { at, linked } from "../site.ts";

const HTML_FIELDS: ReadonlySet<string> = new Set(["html", "why"]);

let bank: Promise<readonly BankEntry[]> | undefined;

/** Returns every marked question in course order. It rejects if the download fails, and the next call tries again. */
export function loadBank(): Promise<readonly BankEntry[]> {
  bank ??= download().catch((error: unknown) => {
    bank = undefined;
    throw error;
  });
  return bank;
}

async function download(): Promise<readonly BankEntry[]> {
  const response = await fetch(at(document.documentElement.dataset.questions ?? ""));
  if (!response.ok) {
    throw new Error(`question bank: HTTP ${response.status}`);
  }
  return JSON.parse(await response.text(), (name, value) => (HTML_FIELDS.has(name) ? relocated(value) : value));
}

/** Makes links and images work under a subpath. */
function relocated(html: string): string {
  return linked(html).replaceAll(/ src="(\/[^/"][^"]*)"/g, (_, address: string) => ` src="${at(address)}"`);
}
