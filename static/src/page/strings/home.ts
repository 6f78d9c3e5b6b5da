/** The sentences beside the cluster of the home page: what is so now, and what it means. */

import { inLocale } from "./locale.ts";

const numbers = ["none", "one", "two", "three", "four", "five"];

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Two parts: what is seen, and what follows from it. */
type Words = readonly [string, string];

export const home = inLocale({
  leads: (name: string, term: number, gapSeconds: number | null): Words => [
    `${name} is the leader in term ${term}.`,
    gapSeconds === null ? "The followers receive its heartbeats." : `There was no leader for ${gapSeconds.toFixed(1)} seconds.`,
  ],
  asks: (name: string, majority: number): Words => [`${name} is requesting votes.`, `It needs ${numbers[majority]}, including its own.`],
  nobodyLeads: ["There is no leader.", "The first member to time out will start an election."] as Words,
  tooFew: (up: number, all: number, majority: number): Words => [
    `${capital(numbers[up] ?? "")} of ${numbers[all]} ${up === 1 ? "is" : "are"} left.`,
    `A leader needs ${numbers[majority]} votes. Select a stopped member to restart it.`,
  ],
  onItsWay: (progress: string): Words => ["Loading the lab.", `${progress === "" ? "" : `${progress}. `}Your click will take effect once the lab has loaded.`],
  forbidden: ["This site’s security policy blocks the lab.", "Its script-src needs 'wasm-unsafe-eval'."] as Words,
  missing: ["The lab could not load.", "Select a member to try again."] as Words,
} as const);
