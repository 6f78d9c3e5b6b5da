import { at } from "../site.ts";
import { withCode } from "./code.tsx";

const LINK = /(\[[^\]`]+\]\(\/\w[\w/#-]*\))/;

/** Shows a hint's code, and its links to pages of this site. They open in a new tab, so that the run continues. */
export function withLinks(hint: string): preact.ComponentChildren {
  return hint.split(LINK).map((part, i) => {
    if (i % 2 === 0) {
      return withCode(part);
    }
    const [label, address = ""] = part.slice(1, -1).split("](");
    return (
      <a key={i} href={at(address)} target="_blank" rel="noopener">
        {label}
      </a>
    );
  });
}
