const CODE = /`([^`]+)`/g;

/** Removes the code markup, for tooltips and screen readers. */
export function plainText(text: string): string {
  return text.replace(CODE, "$1");
}

/** `code` in an exercise's text is shown as code; nothing else is marked up there. */
export function withCode(text: string): preact.ComponentChildren {
  return text.split(CODE).map((part, i) => (i % 2 === 1 ? <code key={i}>{part.split(" ").map(whole)}</code> : part));
}

/** Browsers break lines behind hyphens, and a flag that is cut there is not one any more (internal/course/content/whole.go does the same to texts). */
function whole(word: string, i: number): preact.ComponentChildren {
  const space = i > 0 ? " " : "";
  return /-./.test(word) && word.length <= 32 ? [space, <span class="whole">{word}</span>] : space + word;
}
