/** Writes a debrief as Markdown. */

import { text } from "../strings/oncallpage.ts";
import { clockTime, compare, type Report } from "./report.ts";

export interface Postmortem {
  readonly number: number;
  readonly link: string;
  readonly hints: number;
  readonly report: Report;
  readonly reference: Report | null;
  /** The explanation as plain paragraphs, and the pages that it cites. */
  readonly paragraphs: readonly string[];
  readonly sources: readonly { readonly text: string; readonly href: string }[];
}

/** Findings quote commands and log lines, which must not become markup. */
function escaped(source: string): string {
  // Code spans stay code, unless a bar in one would end its table cell or it would merge with another.
  const codeOrMarkup = /``+|(`[^`|]+`)(?!`)|[\\`*_[\]<>|&~$]/g;
  const oneLine = source.replace(/\s+/g, " ");
  return oneLine.replace(codeOrMarkup, (markup, code?: string) => code ?? markup.replace(/./g, "\\$&"));
}

function table([head = [], ...rows]: readonly (readonly string[])[]): string {
  return [head, head.map(() => "---"), ...rows].map((row) => `| ${row.map(escaped).join(" | ")} |`).join("\n");
}

const list = (items: readonly string[]): string => items.map((item) => `- ${item}`).join("\n");

function section(title: string, ...blocks: string[]): string[] {
  const filled = blocks.filter((block) => block !== "");
  return filled.length === 0 ? [] : [`## ${title}`, ...filled];
}

export function writePostmortem({ number, link, hints, report, reference, paragraphs, sources }: Postmortem): string {
  const words = text.postmortem;
  const impact = compare([
    [text.columns.yours, report],
    [text.reference, reference],
  ]);
  const lines = [...report.timeline.filter(({ what }) => what !== "command"), ...report.all("distraction")];
  const timeline = lines.map((line) => [clockTime(line.at), text.findings[line.what], line.text]);
  const commands = report.commands.map((line) => `${clockTime(line.t)}  ${line.text.trimEnd()}`.replace(/^/gm, "    "));
  const cited = sources.map((source) => `[${escaped(source.text)}](<${source.href}>)`);
  const blocks = [
    `# ${words.title(number)}`,
    list([
      `${words.result}: ${report.headline}, ${report.total}`,
      ...(["repair", "diagnosis", "safety"] as const).map((part) => `${text.score[part]}: ${report.score[part]}`),
      `${words.hints}: ${hints}`,
      `${words.link}: <${link}>`,
    ]),
    ...section(words.cause, ...report.all("cause").map((cause) => escaped(cause.text))),
    ...section(text.whatHappened, escaped(report.explanation.map((sentence) => sentence.text).join(" "))),
    ...section(words.impact, table(impact)),
    ...section(text.timeline, words.times, table([words.columns, ...timeline])),
    ...section(text.figures.commands, commands.join("\n")),
    ...section(text.explanation, ...paragraphs.map(escaped), list(cited)),
    ...section(words.actions, list(words.prompts.map((prompt) => `[ ] ${prompt}`))),
  ];
  return `${blocks.join("\n\n")}\n`;
}
