/** Compares a block's output with the output that its lesson shows, by the rules of internal/course/content. */

const ANY = "…";
/** A lesson need not quote a notice about a known difference. */
const LAB_NOTICE = /^lab: .*the lab does not simulate.*\n/gm;

/** In `shown`, … stands for any text within a line, and a line with only … for any lines. */
export function matchesShown(output: string, shown: string): boolean {
  const patterns = linesOf(shown);
  return [output, output.replace(LAB_NOTICE, "")].some((text) => matchesLines(linesOf(text), patterns));
}

function linesOf(text: string): string[] {
  return text.trim().split("\n");
}

/** Avoids regular expressions, which could take minutes to reject a long output. */
function matchesLines(lines: readonly string[], patterns: readonly string[]): boolean {
  // Whether the patterns so far can match exactly the first i lines.
  let reached = [true, ...lines.map(() => false)];
  for (const pattern of patterns.map((line) => line.trimEnd())) {
    const before = reached;
    const first = before.indexOf(true);
    reached = before.map((_, i) =>
      pattern === ANY ? first >= 0 && i >= first : before[i - 1] === true && matchesLine(lines[i - 1] ?? "", pattern),
    );
  }
  return reached.at(-1) === true;
}

function matchesLine(line: string, pattern: string): boolean {
  const [head = "", ...parts] = pattern.split(ANY);
  const tail = parts.pop();
  const text = tail === "" ? line : line.trimEnd();
  if (tail === undefined || !text.startsWith(head)) {
    return text === pattern;
  }
  let at = head.length;
  for (const part of parts) {
    const found = text.indexOf(part, at);
    if (found < 0) {
      return false;
    }
    at = found + part.length;
  }
  return text.slice(at).endsWith(tail);
}
