/** A line's colour says how grave it is, whatever stream it came by: etcd's tools log their success to stderr, too. */

export const faint = (text: string): string => `\x1b[90m${text}\x1b[39m`;
const amber = (text: string): string => `\x1b[33m${text}\x1b[39m`;
const red = (text: string): string => `\x1b[31m${text}\x1b[39m`;

const levels: Readonly<Record<string, (text: string) => string>> = {
  debug: faint,
  info: faint,
  warn: amber,
  error: red,
  dpanic: red,
  panic: red,
  fatal: red,
};

/** A line of etcd's log: a JSON object that tells its level. */
const logged = /^\s*\{.*?"level"\s*:\s*"(\w+)"/;
/** What people's tools say on stderr when something went wrong. */
const complaint = /\b(?:error|fail(?:ed|ure)?|fatal|panic|cannot|can't|could not|unable|denied|refused|invalid|unknown|unhealthy|not found|no such|missing|usage(?=:))\b/i;

/** coloured marks each line of a command's output by its level. */
export function coloured(text: string, stream: "out" | "err"): string {
  return text
    .split("\n")
    .map((line) => (line === "" ? "" : (styleOf(line, stream)?.(line) ?? line)))
    .join("\n");
}

function styleOf(line: string, stream: "out" | "err"): ((text: string) => string) | undefined {
  const level = logged.exec(line)?.[1];
  if (level !== undefined) {
    return levels[level];
  }
  return stream === "err" && complaint.test(line) ? red : undefined;
}
