/**
 * Lets code wrap only between words, and a long path or name only after a separator. CSS alone cannot: browsers also
 * break after hyphens, as in `--prefix`. The text itself does not change, so copying and running it are unaffected.
 */

/** Inline code and words of up to this length stay on one line. */
const SHORT = 24;
/** This many characters fit on a line of a small phone. Inline code cannot scroll, so a longer part has to break. */
const LONGEST_PART = 30;

/** Splits a text at the places where it may wrap. */
export function wrappableParts(text: string): string[] {
  const split = (part: string, limit: number, pieces: RegExp): string[] =>
    part.trim().length > limit ? (part.match(pieces) ?? []).filter(Boolean) : [part];
  return split(text, -1, /\S*\s*/g)
    .flatMap((word) => split(word, SHORT, /\W*[^/=,]*[/=,]*\s*/g))
    .flatMap((part) => split(part, LONGEST_PART, /\W*[^_.-]*[_.-]*\s*/g));
}

/** Applies to the code in a text, including what is added later, such as an exam's tasks. */
export function bindCodeWrapping(text: HTMLElement): void {
  const apply = (): void => {
    for (const code of text.querySelectorAll(".prose :is(:not(pre) > code, .run code):not(.keeps-words)")) {
      const source = code.textContent ?? "";
      const inline = code.parentElement?.tagName !== "PRE";
      const parts = inline && source.length <= SHORT ? [source] : wrappableParts(source);
      if (!inline || parts.every((part) => part.trim().length <= LONGEST_PART)) {
        code.classList.add("keeps-words");
        insertBreaks(code, parts);
      }
    }
  };
  apply();
  new MutationObserver(apply).observe(text, { childList: true, subtree: true });
}

/** Highlighting divides code into several text nodes, at other places than the parts. */
function insertBreaks(code: Element, parts: readonly string[]): void {
  const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
  let node = walker.nextNode() as Text | null;
  let offset = 0;
  for (const part of parts.slice(0, -1)) {
    offset += part.length;
    while (node !== null && offset > node.length) {
      offset -= node.length;
      node = walker.nextNode() as Text | null;
    }
    if (node !== null && !part.includes("\n")) {
      // Some browsers ignore a wbr element unless its parent wraps.
      const gap = document.createElement("span");
      gap.className = "gap";
      gap.append(document.createElement("wbr"));
      node = node.splitText(offset);
      node.before(gap);
      walker.currentNode = node;
      offset = 0;
    }
  }
}
