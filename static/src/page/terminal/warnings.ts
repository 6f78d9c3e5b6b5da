/** Finds the JSON warnings that etcdctl logs for each failed attempt, so that a page can show only their cause. */

/** Consecutive warnings with the same cause, as they were printed and without the last newline. */
export interface Warning {
  readonly cause: string;
  lines: string;
}

/** Splits output into warnings and the text between them. A warning stands for whole lines, with their newlines. */
export function splitWarnings(output: string): (string | Warning)[] {
  const parts: (string | Warning)[] = [];
  for (const line of output.match(/[^\n]*\n|[^\n]+/g) ?? []) {
    const cause = causeOf(line);
    const last = parts.at(-1);
    if (cause === null) {
      parts.push(typeof last === "string" ? `${parts.pop()}${line}` : line);
    } else if (typeof last === "object" && last.cause === cause) {
      last.lines += `\n${line.trimEnd()}`;
    } else {
      parts.push({ cause, lines: line.trimEnd() });
    }
  }
  return parts;
}

/** Returns null unless the line is a complete warning of the etcd client. */
function causeOf(line: string): string | null {
  if (!line.startsWith('{"level":"warn"')) {
    return null;
  }
  try {
    const { logger, error } = JSON.parse(line) as Record<string, unknown>;
    return logger === "etcd-client" && typeof error === "string" ? innermost(error) : null;
  } catch {
    return null;
  }
}

/** gRPC wraps an error in several layers, and only the last one tells failures apart. */
function innermost(error: string): string {
  return error
    .replace(/\p{Cc}+/gu, " ")
    .replace(/^.*desc = (?:"(.*)"$)?/, "$1")
    .replace(/^.*dial tcp (\S+): (?:connect: )?(.*)/, "$2 ($1)")
    .replace(/^.*(?=x509: )|^transport: /, "");
}
