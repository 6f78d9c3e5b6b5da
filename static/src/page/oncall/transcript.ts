/** Pairs the lines of a script with the output of its run. */

import { CONTINUATION_PROMPT, SESSION } from "../../core/attempt.ts";
import type { Event } from "../../core/event.ts";
import { linesOf } from "../../core/runbook.ts";

const COLOR_CODE = /\p{Cc}\[[\d;]*m/gu;

export interface Step {
  /** The comment lines above the command, as one paragraph. */
  comment: string;
  prompt: string;
  command: string;
  output: string;
}

/** Each prompt took one line of the script. The shell's own events omit the comments that explain a repair. */
export function transcriptOf(script: string, events: readonly Event[]): Step[] {
  const lines = [...linesOf(script)];
  const steps: Step[] = [];
  let comments: string[] = [];
  for (const event of events) {
    const last = steps.at(-1);
    if (event.type === "output" && event.session === SESSION && last) {
      last.output += event.text ?? "";
    } else if (event.type === "prompt" && event.session === SESSION) {
      const line = lines.shift() ?? "";
      if (event.text === CONTINUATION_PROMPT && last) {
        last.command += `\n${line}`;
      } else if (/^\s*#/.test(line)) {
        comments.push(line.replace(/^\s*#\s*/, ""));
      } else if (line.trim() !== "") {
        steps.push({ comment: comments.join(" "), prompt: event.text ?? "", command: line, output: "" });
        comments = [];
      }
    }
  }
  return steps.map((step) => ({ ...step, output: step.output.replace(COLOR_CODE, "").trimEnd() }));
}
