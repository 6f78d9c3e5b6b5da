/** The words that the diagram writes at a member, and how much room text takes. */

import { hasStarted, type MemberView, roleOf } from "../../core/state.ts";
import { strings } from "../strings.ts";

/** Widths in IBM Plex Sans, as parts of the font size and rounded up. To measure text would lay out the page. */
const LETTERS: readonly (readonly [RegExp, number])[] = [
  [/[ijl.,: ]/, 0.28],
  [/[frt·-]/, 0.4],
  [/[mw%…]/, 0.9],
  [/[a-z]/, 0.56],
];
const OTHER_LETTER = 0.61;
const BOLD = 1.06;

/** Estimates the width of a text, in the unit of its font size. */
export function textWidth(text: string, size: number, bold = false): number {
  let width = 0;
  for (const letter of text) {
    width += LETTERS.find(([pattern]) => pattern.test(letter))?.[1] ?? OTHER_LETTER;
  }
  return width * size * (bold ? BOLD : 1);
}

/** Returns a text, or as much of its beginning as fits. The member's menu and the table have all of it. */
export function truncated(text: string, fits: (text: string) => boolean): string {
  let shown = text;
  for (let length = text.length - 1; length > 0 && !fits(shown); length--) {
    shown = `${text.slice(0, length).trimEnd()}…`;
  }
  return shown;
}

/** Returns a member's role or, unless it is a running member of its cluster, its state. */
export function memberLabel(member: MemberView): string {
  if (member.removed) {
    return member.state === "down" ? strings.removed : strings.stateOf(member);
  }
  return member.state === "up" ? strings.roles[roleOf(member)] : strings.states[member.state];
}

/** Returns the ways to label a member, longest first. */
export function labelChoices(member: MemberView): string[] {
  const { state, why, removed } = member;
  const label = memberLabel(member);
  if (removed) {
    return [label, strings.removed];
  }
  return state === "down" && why !== "" && why !== state ? [`${label} · ${why}`, label] : [label];
}

/** Returns the ways to write a member's log indexes, longest first. */
export function figureChoices(member: MemberView): string[] {
  const { last, committed, applied } = member.log;
  const more = [strings.logText(last, committed, applied), strings.logText(last, committed, committed)];
  return [...(hasStarted(member) ? more : []), strings.logDown(last)];
}
