/** The one line that says whether a choice was correct, under a question or a prediction. */

import type { HTMLAttributes, Ref } from "preact";
import { text } from "../strings/questions.ts";

interface Props extends Pick<HTMLAttributes, "aria-describedby"> {
  readonly right: boolean;
  readonly line?: Ref<HTMLParagraphElement>;
}

export function ResultLine({ right, line = null, ...attributes }: Props) {
  return (
    <p class={`question-result ${right ? "is-right" : "is-wrong"}`} ref={line} tabIndex={-1} {...attributes}>
      {right ? text.right : text.wrong}
    </p>
  );
}
