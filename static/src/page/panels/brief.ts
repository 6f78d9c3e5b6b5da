/** Shortens an exercise's feedback to its cause and the next action. It reads only the text, so released labs fit too. */

import { plainText } from "./code.tsx";

/** About three lines of a phone, and two of a laptop. */
const MAX_CHARS = 150;
/** A cause that is cut shorter than this no longer says what is wrong. */
const MIN_CAUSE_CHARS = 60;

/** The verbs with which the exercises and the audit's repairs begin an instruction. */
const VERBS = `add|bring|change|check|correct|delete|find|fix|free|give|heal|identify|keep|make|move|partition|promote|put|\
remove|renew|repair|replace|restart|restore|resume|run|save|set|start|stop|switch|take|try|turn|undo|use|verify|wait|\
wipe|write`;
const INSTRUCTION = new RegExp(`^(?:if [^,]+, )?(?:${VERBS})\\b`, "i");

/** The end of a cause that quotes the learner's command, which is the first thing to go if it does not fit. */
const COMMAND = /, (?:when|after) you ran .*$/s;

const length = (...parts: string[]): number => plainText(parts.join(" ")).length;

/** Reports whether a text needs no shortening. */
export function isBrief(text: string): boolean {
  return length(text) <= MAX_CHARS && !text.includes("\n");
}

/**
 * Returns the first cause that has an instruction, with that instruction, which is never cut. Without one, it returns
 * the first sentences, and then `advice`. A paragraph is one finding or several, so a repair belongs to the sentence
 * before it, while starting over follows from the first.
 */
export function briefOf(paragraphs: readonly string[], advice = ""): string {
  const findings = paragraphs.map(sentencesOf);
  for (const sentences of findings) {
    const at = sentences.findIndex((one, i) => i > 0 && INSTRUCTION.test(one));
    const [action = "", next = ""] = sentences.slice(at);
    if (at > 0) {
      const cause = sentences[/^start over/i.test(action) ? 0 : at - 1] ?? "";
      return fill([cause, action, ...(INSTRUCTION.test(next) ? [next] : [])], 2);
    }
  }
  const sentences = findings.flat().map((one, i) => (i === 0 ? one : one.replace(COMMAND, ".")));
  return advice === "" ? fill(sentences, 1) : fill([sentences[0] ?? "", advice], 2);
}

/** Joins the `required` first sentences, cutting the very first if necessary, and as many more as fit. */
function fill([cause = "", ...rest]: readonly string[], required: number): string {
  const shown = rest.slice(0, required - 1);
  const room = Math.max(MIN_CAUSE_CHARS, MAX_CHARS - length("", ...shown));
  shown.unshift(length(cause) <= room ? cause : cut(cause.replace(COMMAND, "."), room));
  for (const next of rest.slice(required - 1)) {
    if (length(...shown, next) > MAX_CHARS) {
      break;
    }
    shown.push(next);
  }
  return shown.join(" ");
}

/** A period within code or a quoted value ends no sentence. */
function sentencesOf(paragraph: string): string[] {
  const text = paragraph.replaceAll(/\s*\n\s*/g, " ");
  return (text.match(/(?:`[^`]*`|"[^"]*"|[^.!?]|[.!?](?!\s|$))+[.!?]?/g) ?? []).map((one) => one.trim());
}

/** Cuts a sentence after a word if one ends nearby, and closes the code that it ends in. */
function cut(sentence: string, chars: number): string {
  if (length(sentence) <= chars) {
    return sentence;
  }
  const start = sentence.slice(0, chars - 1).replace(/\s+\S{0,20}$/, "");
  const endsInCode = start.split("`").length % 2 === 0;
  return endsInCode ? `${start}…\`` : `${start}…`;
}
