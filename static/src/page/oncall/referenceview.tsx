/** The transcript of the reference repair. */

import { withCode } from "../panels/code.tsx";
import { text } from "../strings/oncallpage.ts";
import { strings } from "../strings.ts";
import { Button, Problem } from "./parts.tsx";
import type { Reference } from "./reference.ts";
import type { Step } from "./transcript.ts";

export function ReferenceView({ reference }: { reference: Reference }) {
  if (reference.problem.value !== "") {
    return (
      <>
        <Problem message={reference.problem.value} />
        {reference.problem.value === text.referenceFailed && (
          <Button label={strings.retry} kind="is-small" act={() => reference.show()} />
        )}
      </>
    );
  }
  if (reference.report.value === null) {
    return (
      <label class="incident-note">
        {text.referenceRunning} <progress />
      </label>
    );
  }
  const steps = reference.transcript.value;
  return (
    <ol class="repair" aria-label={text.referenceTranscript}>
      {steps.map((step, i) => (
        <StepView key={i} step={step} showPrompt={step.prompt !== steps[i - 1]?.prompt} />
      ))}
    </ol>
  );
}

function StepView({ step: { comment, prompt, command, output }, showPrompt }: { step: Step; showPrompt: boolean }) {
  return (
    <li>
      {comment !== "" && <p>{withCode(comment)}</p>}
      <pre class="repair-command" dir="ltr">
        {showPrompt && <span class="repair-prompt">{prompt}</span>}
        {command.split(/(\s+)/).map((word, i) => (/\S/.test(word) ? <span key={i}>{word}</span> : word))}
      </pre>
      {output !== "" && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll wide output
        <pre class="repair-output" tabIndex={0} dir="ltr">
          {output}
        </pre>
      )}
    </li>
  );
}
