/** Finds the routine logs of etcdctl and etcdutl, so that a page can fold them. Errors are never folded. */

import { strings } from "../strings.ts";

/** Consecutive log lines with the same summary, as they were printed and without the last newline. */
export interface Fold {
  readonly summary: string;
  lines: string;
}

/** Splits output into folds and the text between them. A fold stands for whole lines, with their newlines. */
export function splitLogs(output: string): (string | Fold)[] {
  const parts: (string | Fold)[] = [];
  for (const line of output.match(/[^\n]*\n|[^\n]+/g) ?? []) {
    const summary = summarizeEtcdctl(line) ?? summarizeEtcdutl(line);
    const last = parts.at(-1);
    if (summary === null) {
      parts.push(typeof last === "string" ? `${parts.pop()}${line}` : line);
    } else if (typeof last === "object" && last.summary === summary) {
      last.lines += `\n${line.trimEnd()}`;
    } else {
      parts.push({ summary, lines: line.trimEnd() });
    }
  }
  return parts;
}

/** Returns the end of the output. A fold counts as one line, so that a log does not push out the results before it. */
export function lastLines(output: string, count: number): string {
  const lines = splitLogs(output.trimEnd()).flatMap((part) =>
    typeof part === "string" ? part.replace(/\n$/, "").split("\n") : [part.lines],
  );
  return (lines.length > count ? ["…", ...lines.slice(-count)] : lines).join("\n");
}

/** A member's log has the same format, and stays as it is: whoever prints it wants to read it. */
function summarizeEtcdctl(line: string): string | null {
  if (!line.startsWith('{"level":')) {
    return null;
  }
  try {
    const { level, logger, caller, error } = JSON.parse(line) as Record<string, unknown>;
    if (level === "warn" && logger === "etcd-client" && typeof error === "string") {
      return strings.warning(innermost(error));
    }
    const savesSnapshot = logger === "client" || String(caller).startsWith("snapshot/");
    return level === "info" && savesSnapshot ? strings.logProgress : null;
  } catch {
    return null;
  }
}

/** etcdutl reports success only in its log, so that message is its own summary. */
function summarizeEtcdutl(line: string): string | null {
  if (!/^\d{4}-\S+\tinfo\t/.test(line)) {
    return null;
  }
  const result = /\t(restored snapshot|finished defragmenting directory)\t/.exec(line)?.[1];
  return result === undefined ? strings.logProgress : strings.logResult(result);
}

/** gRPC wraps an error in several layers, and only the last one tells failures apart. */
function innermost(error: string): string {
  return error
    .replace(/\p{Cc}+/gu, " ")
    .replace(/^.*desc = (?:"(.*)"$)?/, "$1")
    .replace(/^.*dial tcp (\S+): (?:connect: )?(.*)/, "$2 ($1)")
    .replace(/^.*(?=x509: )|^transport: /, "");
}
